namespace Growr.Hypercore.Replication;

/// <summary>What a replication channel is for, and how patient it is.</summary>
public sealed record ReplicationOptions
{
    /// <summary>Fetch what the replica wants; without a <see cref="Replica"/>, the whole log, and follow it. False: only serve.</summary>
    public bool Download { get; init; } = true;

    /// <summary>Requests in flight, answers not yet stored included: 1 to <see cref="ProtocolLimits.RequestsInFlightMax"/>.
    /// How many there are below that follows the peer's pace.</summary>
    public int RequestsInFlightMax { get; init; } = ProtocolLimits.RequestsInFlightMax;

    /// <summary>
    /// Bytes of blocks asked for or waiting to be stored, by the log's average block; at least one request is always made.
    /// </summary>
    public long BytesInFlightMax { get; init; } = 16 * 1024 * 1024;

    /// <summary>Time without any answer after which what was asked is asked again.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Time without an answer after which another peer that has nothing else to do is asked for the same block, too. Shorter than
    /// <see cref="RequestTimeout"/>.
    /// </summary>
    public TimeSpan HedgeTime { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Blocks that were not asked for are welcome: they come as <see cref="ReplicationEvent.DataReceived"/> with request 0.</summary>
    public bool AllowPush { get; init; }

    /// <summary>Names of the extensions whose messages are reported; others are dropped.</summary>
    public IReadOnlySet<string> Extensions { get; init; } = System.Collections.Frozen.FrozenSet<string>.Empty;

    /// <summary>Timeouts in a row after which the peer is given up.</summary>
    public int TimeoutsMax { get; init; } = 3;

    /// <summary>
    /// Ask a peer to show its signed log, to see that it is ours: when it has the same length or less, and when we only serve. It
    /// costs one request now and then. Without it a contradiction is noticed only where it meets what is downloaded, and a higher fork only by
    /// who downloads.
    /// </summary>
    public bool ComparesLogs { get; init; }

    /// <summary>Time until a log that grew meanwhile is compared again.</summary>
    public TimeSpan CompareInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// For a copy that is evidence. A higher fork is proven and reported (<see cref="ReplicationEvent.LongerLogSeen"/>)
    /// but not followed. The peer's first log is always compared with ours: <see cref="ReplicationEvent.Compared"/>.
    /// </summary>
    public bool OnlyGrows { get; init; }
}
