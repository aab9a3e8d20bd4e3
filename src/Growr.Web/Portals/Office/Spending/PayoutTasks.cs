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
    private const string List = "office/money/payouts";

    public static string PathOf(SentMoney sent) => $"{List}/{sent.Key}";

    public static bool IsOpen(SentMoney sent) => sent.Status is not (PayoutStatus.Paid or PayoutStatus.Failed);

    public static bool NeedsAdmin(SentMoney sent) => sent.FromWallet!.IsListed && sent is { Doubt: not null }
        or { Advice: not null } or { Why: not null, Proof: null }
            or { Status: PayoutStatus.ToSign or PayoutStatus.Failed };

    public static string StateOf(Words T, SentMoney sent) => sent switch
    {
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
        var count = (await AllAsync(visit))
                .Count(one => NeedsAdmin(one) || (IsOpen(one) && one.OrderedAt.AddDays(1) <= visit.Now))
            + (await visit.AskAsync(new ListUnknownSpends { First = 1 })).TotalCount;
        return count == 0 ? [] :
        [
            (List, visit.Words.Count(
                count, "{0} payment from a wallet needs review", "{0} payments from wallets need review")),
        ];
    }

    public static async Task<List<InboxItem>> ForInboxAsync(Visit visit)
    {
        var (T, items) = (visit.Words, new List<InboxItem>());
        foreach (var sent in await AllAsync(visit))
            if (sent.FromWallet!.Proposal is { } said)
                Add(T["A payout of {0} is to be settled", sent.Amount], PathOf(sent), said.By, Said(T, said));
            else if (sent.Status == PayoutStatus.ToApprove)
                Add(T["A refund of {0} is to be sent", sent.Amount], PathOf(sent), sent.FromWallet.OrderedBy,
                    StateOf(T, sent));
        foreach (var spend in (await visit.AskAsync(new ListUnknownSpends { First = 100 })).Items())
            if (spend.DismissedBy is { } by)
                Add(T["Money that left without a payout"], List, by,
                    T["One admin says that nothing is missing from our accounts. A second one must say the same."]);
        return items;

        void Add(string title, string path, ActorId by, string what) =>
            items.Add(new(title, path, by, by != visit.Caller.User)
            {
                Details = () => Task.FromResult(new InboxDetails(what, null)),
            });
    }
}
