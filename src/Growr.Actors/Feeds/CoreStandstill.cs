using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>Why a core takes nothing more although its bytes are sound, for a person: what happened and how to mend it.</summary>
public static class CoreStandstill
{
    /// <summary>Null for a core that is in service as far as it knows itself.</summary>
    /// <param name="core">The core.</param>
    /// <param name="isOwn">Whether this node writes it.</param>
    public static string? Of(ICoreReader core, bool isOwn)
    {
        if (core.Conflict is { } conflict) return Explain(core, conflict, isOwn);
        return isOwn && FeedContinuity.Stored(core) is { } another ? Explain(core, another) : null;
    }

    /// <summary>Whether a core has gone through a signed head, so that it can go on without a conflict.</summary>
    public static bool IsPast(ICoreReader core, LogHead seen) =>
        FeedContinuity.IsPast(SharedCores.ForPeers(core), seen);

    /// <summary>Two logs of a core are signed.</summary>
    internal static string Explain(ICoreReader core, CoreConflict conflict, bool isOwn) =>
        $"Core {core.Key} is in conflict: {conflict}. "
        + (isOwn ? "This node's key signed both. That happens when a node continues from an old copy of its data "
        + "folder, or when two nodes use the same key file. "
                 : "The owner of its key signed both, so neither can be trusted. ")
        + "It is no longer served or followed, and the evidence is stored with it."
        + (isOwn ? $" The rest of the node keeps running. Stop the node and run \"growr book audit {core.Key}\" to "
        + "see both logs. Then begin new books: run \"growr book recover\" with a witness, or else "
        + "\"growr book accept-loss\". Readers that have seen both logs will not follow this one again." : "");

    /// <summary>Our key signed more than the storage holds.</summary>
    internal static string Explain(ICoreReader core, LogHead another) =>
        $"Core {core.Key}: a peer has {another.LengthBlocks} "
            + $"blocks{(another.Fork == core.Head.Fork ? "" : $" on fork {another.Fork}")} that this node's key "
            + $"signed, but this node has only {core.Head.LengthBlocks}. Nothing is appended, because that would make "
            + "two logs. The rest of the node keeps running. Stop the node and restore the newest copy of the data "
            + "folder, or the newest backup. If only its cores are old, and its journal is not, run "
            + $"\"growr book rebuild {core.Key}\" instead. If the newest backup is restored already, run "
            + "\"growr book recover\" with a witness, or else \"growr book accept-loss\".";
}
