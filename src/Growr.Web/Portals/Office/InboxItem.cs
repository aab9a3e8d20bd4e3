using Growr.Features.Accounts;

namespace Growr.Web.Portals.Office;

/// <summary>Something that one person has asked for, and that a second one must confirm.</summary>
/// <param name="Title">What it is, and whom it is about.</param>
/// <param name="Path">The page on which it is decided.</param>
/// <param name="By">Who has asked.</param>
/// <param name="IsForMe">False if the admin who looks cannot be the second person.</param>
internal sealed record InboxItem(string Title, string Path, ActorId By, bool IsForMe) : WorkItem(Title, Path)
{
    /// <summary>Names somebody whom the office cannot look up.</summary>
    public string? Asker { get; init; }

    /// <summary>Loads what only the inbox shows.</summary>
    public required Func<Task<InboxDetails>> Details { get; init; }
}

/// <param name="What">What would happen, in our words.</param>
/// <param name="Reason">As it was typed; null where none is asked for, and after an erasure.</param>
/// <param name="Changes">The amounts that it changes.</param>
internal sealed record InboxDetails(string What, string? Reason, params IReadOnlyList<AmountChange> Changes)
{
    /// <summary>Set for a proposal that is confirmed or rejected in the inbox itself.</summary>
    public string? ProposalId { get; init; }

    /// <summary>Of an asker whom the office cannot look up.</summary>
    public AccessReset? Reset { get; init; }
}

internal sealed record AmountChange(string Label, Money? Before, Money? After)
{
    public static AmountChange Less(string label, Money before, Money amount) =>
        new(label, before, before - Money.Min(before, amount));
}
