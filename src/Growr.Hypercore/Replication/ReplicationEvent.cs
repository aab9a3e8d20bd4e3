using Growr.Hypercore.Log;

namespace Growr.Hypercore.Replication;

/// <summary>News of a replication channel for its owner.</summary>
public abstract record ReplicationEvent
{
    private ReplicationEvent()
    {
    }

    /// <summary>
    /// Answers to requests of ours, not yet verified. The owner verifies and stores them with <see cref="ReplicaBatch"/>, then
    /// tells the session: that the core changed (also when the answers brought nothing new), or which were rejected.
    /// </summary>
    /// <param name="Answers">What came since the owner last polled; its to dispose.</param>
    public sealed record DataReceived(ReceivedAnswers Answers) : ReplicationEvent;

    /// <summary>The peer told the state of its log.</summary>
    /// <param name="Fork">Its fork.</param>
    /// <param name="LengthBlocks">Its length; a claim until an upgrade proves it.</param>
    /// <param name="IsUploading">It answers requests.</param>
    /// <param name="IsDownloading">It may still ask.</param>
    public sealed record RemoteChanged(ulong Fork, ulong LengthBlocks, bool IsUploading, bool IsDownloading) : ReplicationEvent;

    /// <summary>The peer claims a higher fork than ours. Once it has proven it, <see cref="ReorgFound"/> follows.</summary>
    /// <param name="Fork">The fork claimed.</param>
    public sealed record ForkAhead(ulong Fork) : ReplicationEvent;

    /// <summary>
    /// The log was cut and written anew: the peer has proven a higher fork, and the common start is known. The owner commits the plan, unless
    /// the core moved on, and tells every session that the core changed.
    /// </summary>
    /// <param name="Plan">What to commit.</param>
    public sealed record ReorgFound(ReorgPlan Plan) : ReplicationEvent;

    /// <summary>
    /// The peer showed a signed log that contradicts the one held; both signatures are checked. The owner stores it, whereupon
    /// nothing of the core is served or asked for any more, and tells every session that the core changed.
    /// </summary>
    /// <param name="Conflict">The evidence.</param>
    public sealed record ConflictFound(CoreConflict Conflict) : ReplicationEvent;

    /// <summary>
    /// The peer showed a signed log that goes on where ours ends, or, to one who only serves, one of a higher fork; nobody means to download it.
    /// </summary>
    /// <param name="Head">Its end; the signature is checked.</param>
    public sealed record LongerLogSeen(LogHead Head) : ReplicationEvent;

    /// <summary>
    /// With <see cref="ReplicationOptions.OnlyGrows"/>, once: the copy has reached the length that the peer told first,
    /// and the peer has shown nothing that contradicts it.
    /// </summary>
    public sealed record Compared : ReplicationEvent;

    /// <summary>The peer broke the protocol; its connection is to be closed.</summary>
    /// <param name="Reason">How.</param>
    public sealed record PeerGuilty(Violation Reason) : ReplicationEvent;

    /// <summary>Every block of the peer's log is held. Once for each length reached.</summary>
    /// <param name="LengthBlocks">The peer's length.</param>
    public sealed record Downloaded(ulong LengthBlocks) : ReplicationEvent;

    /// <summary>The peer sent a message of an extension that is known here.</summary>
    /// <param name="Name">Its name.</param>
    /// <param name="Body">Its bytes; their form belongs to the extension.</param>
    public sealed record ExtensionReceived(string Name, ReadOnlyMemory<byte> Body) : ReplicationEvent;

    /// <summary>
    /// Something asked of this peer may now be asked of others: the owner tells the core's other sessions that it changed. Only
    /// when there are others.
    /// </summary>
    public sealed record WorkReleased : ReplicationEvent;

    /// <summary>The channel has no more use; the owner closes it.</summary>
    /// <param name="Reason">Why.</param>
    public sealed record CloseWanted(CloseReason Reason) : ReplicationEvent;
}

/// <summary>Why a replication channel should be closed.</summary>
public enum CloseReason
{
    /// <summary>Neither side downloads.</summary>
    Idle = 1,

    /// <summary>The peer let several requests time out in a row.</summary>
    Unanswered,

    /// <summary>The core is in conflict.</summary>
    InConflict,
}
