using Growr.Actors.Rails;
using Growr.Features.Core.Wording;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;

namespace Growr.Web.Portals.Office.Spending;

/// <summary>What Today, the inbox and other pages say of payouts from wallets.</summary>
internal static class PayoutTasks
{
    public const string List = "office/money/payouts";

    public static string PathOf(SentMoney sent) => $"{List}/{sent.Key}";

    public static bool IsOpen(SentMoney sent) => sent.Status is not (PayoutStatus.Paid or PayoutStatus.Failed);

    public static bool NeedsAdmin(SentMoney sent) => sent.FromWallet!.IsListed && sent is { Doubt: not null }
        or { Advice: not null } or { Why: not null, Proof: null }
            or { Status: PayoutStatus.ToSign or PayoutStatus.Failed };

    public static string StateOf(Words T, SentMoney sent) => sent switch
    {
        { FromWallet.IsRefused: true } => T["The wallet has not paid it"],
        { Doubt: null, Status: PayoutStatus.Sending or PayoutStatus.Accepted } => T["Sent, and not confirmed yet"],
        _ => T.Name(sent.Doubt ?? (object)$"Payout{sent.Status}"),
    };

    public static string Said(Words T, PayoutProposal said) => said.Proof is null
        ? T["One admin says that no money has moved. A second one must say the same."]
        : T["One admin says that the money has moved. A second one must say the same."];

    public static Task<List<SentMoney>> AllAsync(Visit visit) => Lists.AllAsync<SentMoney>(async after =>
        await visit.AskAsync(new ListWalletPayouts { First = 100, After = after }));

    /// <summary>Of the borrower or the investor.</summary>
    public static async Task<string> NameAsync(OfficePage page, SentMoney sent) =>
        sent.FromWallet is { IntentId: { } intent, ProjectKey: var project }
            ? (await page.Visit.AllAsync(new ListIntents(project))).Find(one => one.Id == intent)?.Investor
                ?? page.T["Name erased"]
            : (await page.RowsAsync([(await page.Visit.AskAsync(new GetLoan(sent.LoanKey)))!]))[0].Borrower;

    public static async Task<List<(string Path, string Text)>> ForTodayAsync(Visit visit)
    {
        var payouts = await AllAsync(visit);
        var count = payouts.Count(one => NeedsAdmin(one) || (IsOpen(one) && one.OrderedAt.AddDays(1) <= visit.Now))
            + (await visit.AskAsync(new ListUnknownSpends { First = 1 })).TotalCount;
        return count == 0 ? [] :
        [
            (List, visit.Words.Count(
                count, "{0} payment from a wallet needs review", "{0} payments from wallets need review")),
            .. payouts.Where(one => one is { Advice: not null, FromWallet.IsHeld: false }).DistinctBy(one => one.Advice)
                .Select(one => (PathOf(one), visit.Words.Say(one.Advice!))),
        ];
    }
}
