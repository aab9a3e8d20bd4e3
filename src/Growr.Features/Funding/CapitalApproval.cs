using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Says which entries of capital need approval.</summary>
internal static class CapitalApproval
{
    public static ApprovalRule Rule(this ProposedEntry entry) => entry.Row switch
    {
        { Reverts: not null } => ApprovalRule.ReversingCapital,
        { PaymentType: FundingDirection.Outgoing } => ApprovalRule.WithdrawingCapital,
        _ => ApprovalRule.BackdatingCapital,
    };

    public static ProposedEntry Opened(this Call call, ProposedEntry entry) => entry.Note.Reason is { } box
        ? entry with { Note = entry.Note with { Reason = call.Get<AccountKeys>().OpenReason(call.Tenant, box) } }
        : entry;

    /// <summary>An office that works from monthly statements enters nothing later than this.</summary>
    public static async Task<bool> IsFarBackAsync(this Call call, DateOnly valueDate) =>
        (await call.TodayAsync()).DayNumber - valueDate.DayNumber > DaysBackMax;

    public static bool IsSenior(this FundingView account, string? source) =>
        account.Sources.Any(one => one.Source.Id == source && one.Source.Tranche == Tranche.Senior);

    /// <summary>Beside such a contract, the days of own capital change an investor's share.</summary>
    public static bool HasJuniorContract(this FundingView account) =>
        account.Rows.Any(one => one.Row is { SharesByTime: true, IntentId: not null });

    private const int DaysBackMax = 35;
}
