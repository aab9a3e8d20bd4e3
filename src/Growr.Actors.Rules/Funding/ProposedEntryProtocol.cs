using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>What an admin has said about an entry, beside the entry itself.</summary>
/// <param name="Reason">Why an earlier entry is to be reversed; null for other entries.</param>
/// <param name="EnteredWrongly">True if that entry was a mistake, and false if its money has bounced.</param>
/// <param name="IsSeparate">True if money that the node has seen in a wallet only looks like this payment.</param>
public sealed record EntryNote(string? Reason = null, bool EnteredWrongly = false, bool IsSeparate = false);

/// <summary>A reversal or a back-dated entry of capital, which counts only after `confirmFunding`.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Row">The entry as it will be stored.</param>
/// <param name="ProposedBy">ID of the admin who entered it.</param>
/// <param name="ProposedAt">When it was entered.</param>
/// <param name="Note">What that admin said about it.</param>
public sealed record ProposedEntry(
    ProjectKey ProjectKey, FundingRow Row, ActorId ProposedBy, DateTimeOffset ProposedAt, EntryNote Note);

public static class ProposedEntryCommands
{
    /// <summary>NOT_FOUND unless this entry waits for approval.</summary>
    public sealed record RejectEntry(EntityId EntityId, CommandId CommandId, ActorId By, FundingKey FundingKey)
        : IFundingCommand;
}

public static class ProposedEntryEvents
{
    public sealed record EntryProposed(EventMeta Meta, ProjectKey ProjectKey, FundingRow Row, EntryNote Note)
        : IFundingEvent;

    public sealed record EntryRejected(EventMeta Meta, ProjectKey ProjectKey, FundingKey FundingKey) : IFundingEvent;
}
