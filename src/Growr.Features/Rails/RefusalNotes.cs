using Growr.Actors.Rails;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>One refusal that stands.</summary>
/// <param name="Provider">Whose.</param>
/// <param name="Subject">An <see cref="OrderKind"/>, one of the constants below, or one payout.</param>
/// <param name="Cause">What it means.</param>
/// <param name="Code">The provider's; empty if it gave none.</param>
/// <param name="Since">When it was first heard.</param>
internal sealed record RefusalNote(
    string Provider, string Subject, RefusalCause Cause, string Code, DateTimeOffset Since)
{
    public const string Pull = "Pull", Report = "Report", Balance = "Balance";

    public bool IsOfAccount => !Subject.StartsWith('#');

    public static string SubjectOf(PaymentKey payout) => $"#{payout}";
}

/// <summary>What the providers of one organization refuse, as it was read at one moment.</summary>
/// <param name="All">Oldest first.</param>
/// <param name="ResumedAt">When an admin last fixed a refusal. Waiting for answers begins again then.</param>
internal sealed record RefusalNotes(List<RefusalNote> All, DateTimeOffset ResumedAt)
{
    public IEnumerable<RefusalNote> OfAccount(string provider) =>
        All.Where(note => note.Provider == provider && note.IsOfAccount);

    /// <summary>The last answer about an open payout, or the reason of a failed one until it is seen.</summary>
    public RefusalNote? Of(PayoutView payout) =>
        payout is { Status: PayoutStatus.Paid } or { Status: PayoutStatus.Failed, Why: null } ? null : Of(payout.Key);

    public RefusalNote? Of(PaymentKey payout) => All.FindLast(note => note.Subject == RefusalNote.SubjectOf(payout));

    /// <summary>Whether the password for such orders was refused. Further tries would lock the operator.</summary>
    public bool Stops(Rail rail, OrderKind kind) => OfAccount(rail.Kind.Name).Any(note =>
        note.Cause == RefusalCause.Password
        && rail.Provider.OperatorOf(Enum.Parse<OrderKind>(note.Subject)) == rail.Provider.OperatorOf(kind));
}
