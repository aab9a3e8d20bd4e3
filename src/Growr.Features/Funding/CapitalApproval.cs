using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Funding;

/// <summary>Says which entries of capital need approval, and tells investors of those that had none.</summary>
internal static class CapitalApproval
{
    public static ApprovalRule Rule(this ProposedEntry entry) =>
        entry.Row.Reverts is null ? ApprovalRule.BackdatingCapital : ApprovalRule.ReversingCapital;

    public static ProposedEntry Opened(this Call call, ProposedEntry entry) => entry.Note.Reason is { } box
        ? entry with { Note = entry.Note with { Reason = call.Get<AccountKeys>().OpenReason(call.Tenant, box) } }
        : entry;

    /// <summary>Under BASIC such an entry counts at once. Under the other policies it is proposed first.</summary>
    public static bool MustPropose(this Call call) => call.Organization.ApprovalPolicy != ApprovalPolicy.Basic;

    /// <summary>An office that works from monthly statements enters nothing later than this.</summary>
    public static async Task<bool> IsFarBackAsync(this Call call, DateOnly valueDate) =>
        (await call.TodayAsync()).DayNumber - valueDate.DayNumber > DaysBackMax;

    public static bool IsSenior(this FundingView account, string? source) =>
        account.Sources.Any(one => one.Source.Id == source && one.Source.Tranche == Tranche.Senior);

    /// <summary>Beside such a contract, the days of own capital change an investor's share.</summary>
    public static bool HasJuniorContract(this FundingView account) =>
        account.Rows.Any(one => one.Row is { SharesByTime: true, IntentId: not null });

    /// <summary>An entry that belongs to no investor concerns all of its project, whose cover it changes.</summary>
    public static Task TellAsync(this Call call, ApprovalRule rule, FundingView account, FundingRow row) =>
        call.Get<Approvals>().TellAsync(call, rule, InvestorEntries.PartsOf(account, row) is [_, ..] parts
            ? Affected.Only(parts.Where(one => Ids.IsValid(one.Investor)).Select(one => new ActorId(one.Investor)))
            : Affected.In(account.ProjectKey));

    private const int DaysBackMax = 35;
}
