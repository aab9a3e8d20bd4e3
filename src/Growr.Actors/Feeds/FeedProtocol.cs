using Growr.Hypercore;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Feeds;

/// <summary>Messages to <see cref="FeedCatalogActor"/>; it passes those about one core on to that core's actor.</summary>
public static class FeedCommands
{
    /// <summary>
    /// Opens the core this node writes under a name, creating it the first time; <paramref name="IsShared"/> lets peers find
    /// it until it is withdrawn. With <paramref name="IsEncrypted"/> the answer brings what its blocks are to be hidden with: a
    /// name is used either way for ever, never both. Answer: Opened or OpenRefused.
    /// </summary>
    public sealed record OpenOwn(string Name, bool IsShared, bool IsEncrypted = false);

    /// <summary>Opens a core by key, as a copy of somebody else's when it is not ours. Answer: Opened or OpenRefused.</summary>
    public sealed record OpenReplica(CoreKey CoreKey, bool IsShared);

    /// <summary>Closes the core of a name and removes it from the disk. Answer: Deleted or WriteFailed.</summary>
    public sealed record DeleteOwn(string Name);

    /// <summary>About one open core; answered with <see cref="FeedReplies.NotOpen"/> when it is not.</summary>
    public abstract record ForCore(CoreKey CoreKey);

    /// <summary>Hides a core from peers that ask from now on. No answer.</summary>
    public sealed record Withdraw(CoreKey CoreKey) : ForCore(CoreKey);

    /// <summary>
    /// Appends blocks under one signature and stores user data with them, all or nothing. Answer: Appended or AppendRefused
    /// or WriteFailed. Without blocks only the user data is stored. <paramref name="Expected"/> is the head the blocks were
    /// made for; when another one stands, the append is refused.
    /// </summary>
    public sealed record Append(
        CoreKey CoreKey,
        IReadOnlyList<ReadOnlyMemory<byte>> Blocks,
        IReadOnlyDictionary<string, ReadOnlyMemory<byte>> UserData,
        LogHead Expected) : ForCore(CoreKey);

    /// <summary>
    /// Stores what one peer sent, after checking every proof: one commit for all answers. They are the core's to dispose. Answer: one
    /// DataRejected for each answer that is refused, then Stored, or WriteFailed.
    /// </summary>
    public sealed record StoreData(CoreKey CoreKey, IReadOnlyList<ReceivedAnswers> Answers) : ForCore(CoreKey);

    /// <summary>
    /// Makes the changes of a book here that other members of the cluster have made; nothing happens to other cores.
    /// Answer: <see cref="FeedReplies.CaughtUp"/> or WriteFailed.
    /// </summary>
    public sealed record CatchUp(CoreKey CoreKey) : ForCore(CoreKey);

    /// <summary>The sender hears <see cref="FeedEvents.FeedGrew"/>: at once with the head as it is, then when it grew.</summary>
    public sealed record Subscribe(CoreKey CoreKey) : ForCore(CoreKey);

    /// <summary>Ends the sender's subscription; so does its end. No answer.</summary>
    public sealed record Unsubscribe(CoreKey CoreKey) : ForCore(CoreKey);

    /// <summary>
    /// Something on the way from a tree node of a core to its root looked damaged. The feed looks again; when it is, the core
    /// goes into quarantine and subscribers hear <see cref="FeedEvents.FeedQuarantined"/>. No answer.
    /// </summary>
    public sealed record Suspect(CoreKey CoreKey, ulong NodeIndex) : ForCore(CoreKey);

    /// <summary>
    /// Somebody showed a head of a core. When its signature is ours and it is not one we hold, the core is not appended to
    /// any more, also after a restart: whoever goes on from an old copy forks the book. No answer.
    /// </summary>
    public sealed record HeadSeen(CoreKey CoreKey, LogHead Head) : ForCore(CoreKey);

    /// <summary>
    /// Somebody showed a signed log that contradicts ours. Once verified and stored, the core is hidden from peers and takes
    /// nothing more, also after a restart; subscribers hear <see cref="FeedEvents.FeedInConflict"/>. No answer; a conflict that proves
    /// nothing changes nothing.
    /// </summary>
    public sealed record StoreConflict(CoreKey CoreKey, CoreConflict Conflict) : ForCore(CoreKey);

    /// <summary>
    /// Drops the bytes of some blocks of a copy; hashes stay, so that the rest can still be proven and these can be fetched again. Not of a core
    /// this node writes: its books are read from their blocks. Answer: <see cref="FeedReplies.Cleared"/>, <see cref="FeedReplies.ClearRefused"/>
    /// or WriteFailed.
    /// </summary>
    public sealed record Clear(CoreKey CoreKey, ClearedBlocks Blocks) : ForCore(CoreKey);

    /// <summary>
    /// A peer has proven that the log was cut and written anew. Once verified again, the core moves to the new fork in one commit, and
    /// subscribers hear <see cref="FeedEvents.FeedForked"/>. A core this node writes is never moved: its books only grow. No answer.
    /// </summary>
    public sealed record Reorganize(CoreKey CoreKey, ReorgPlan Plan) : ForCore(CoreKey);
}

/// <summary>Answers; each comes after what it says is durable.</summary>
public static class FeedReplies
{
    /// <summary>
    /// <paramref name="Core"/> is committed state, to be read from any thread as long as the node runs. Of an encrypted core it
    /// gives and takes stored blocks: <paramref name="Encryption"/>, which stays the feeds', is for whoever asked to apply.
    /// </summary>
    public sealed record Opened(CoreKey CoreKey, ICoreReader Core, BlockEncryption? Encryption = null);

    /// <summary>
    /// The disk refuses, or this core alone is out of service: in quarantine, in conflict, or our own and older than what our key
    /// signed. <paramref name="Message"/> says how to mend it.
    /// </summary>
    public sealed record OpenRefused(CoreKey CoreKey, string Message, bool IsOutOfService = false);

    public sealed record NotOpen(CoreKey CoreKey);

    public sealed record Deleted(CoreKey CoreKey);

    /// <summary>
    /// Nothing was done: the core's stored bytes failed verification. <paramref name="Message"/> says what was found and how to
    /// mend it.
    /// </summary>
    public sealed record InQuarantine(CoreKey CoreKey, string Message);

    public sealed record Appended(CoreKey CoreKey, LogHead Head);

    /// <summary>The core is as the cluster has it.</summary>
    public sealed record CaughtUp(CoreKey CoreKey, LogHead Head);

    /// <summary>Nothing was written; <paramref name="Head"/> is the one that stands.</summary>
    public sealed record AppendRefused(CoreKey CoreKey, AppendRefusal Reason, LogHead Head);

    /// <summary>The blocks are gone.</summary>
    public sealed record Cleared(CoreKey CoreKey, ClearedBlocks Blocks);

    /// <summary>Nothing was dropped: the core is our own or in conflict, or the blocks are none of its.</summary>
    public sealed record ClearRefused(CoreKey CoreKey);

    /// <summary>The data of the requests named is stored now, under <paramref name="Head"/>.</summary>
    public sealed record Stored(CoreKey CoreKey, LogHead Head, IReadOnlyList<ulong> RequestIds);

    /// <summary>Data that was not stored. <see cref="Violation.StaleUpgrade"/> is nobody's fault: ask again.</summary>
    public sealed record DataRejected(CoreKey CoreKey, ulong RequestId, Violation Violation);

    /// <summary>The disk refused. Read the core's head again before trying anew: the write may be found stored later.</summary>
    public sealed record WriteFailed(CoreKey CoreKey, string Message);
}

public static class FeedEvents
{
    /// <summary>The core has this head, durably. Several growths may be told as one.</summary>
    public sealed record FeedGrew(CoreKey CoreKey, LogHead Head);

    /// <summary>The core's stored bytes failed verification: from now on it is neither served nor written.</summary>
    public sealed record FeedQuarantined(CoreKey CoreKey, string Message);

    /// <summary>Blocks of the core are held no more.</summary>
    public sealed record BlocksCleared(CoreKey CoreKey, ClearedBlocks Blocks);

    /// <summary>
    /// The core is on another fork, durably: of the <paramref name="LeftBlocks"/> blocks it had, only those below
    /// <paramref name="AncestorBlocks"/> still count.
    /// </summary>
    public sealed record FeedForked(CoreKey CoreKey, LogHead Head, ulong AncestorBlocks, ulong LeftBlocks);

    /// <summary>The core is in conflict, durably: nothing it says can be relied on, and it changes no more.</summary>
    public sealed record FeedInConflict(CoreKey CoreKey, CoreConflict Conflict);
}

/// <summary>Why an append was refused; nothing was written.</summary>
public enum AppendRefusal
{
    /// <summary>The blocks were made for another head: read, plan and ask again.</summary>
    HeadMoved = 1,

    /// <summary>This node holds no key that signs the core.</summary>
    NotTheWriter,

    /// <summary>A head signed by our key exists that is not in this storage: it is older than what was once published.</summary>
    AnotherHeadExists,

    /// <summary>Two contradicting logs of the core are signed; it is not written any more.</summary>
    InConflict,
}
