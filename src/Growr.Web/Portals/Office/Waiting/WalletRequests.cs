using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Node.Hosting;
using Growr.Web.Portals.Office.Spending;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Providers, wallets, their money and exchange rates that wait for approval.</summary>
internal sealed class WalletRequests : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindIncomingAsync, WorkKind.Money))
        .Add(new InboxSource(FindOutgoingAsync, WorkKind.Money))
        .Add(new InboxSource(FindRatesAsync, WorkKind.Money));

    private static async Task FindIncomingAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        var rails = visit.Caller.IsSuspended ? [] : await visit.AskAsync(new ListRails());
        foreach (var rail in rails)
            if (rail.Wallet?.Proposal is { } proposal)
                await inbox.AddAsync(proposal.ProposedBy,
                    T["A wallet for {0} is proposed", rail.Title], WalletTasks.Path,
                    new InboxDetails(WalletTasks.EffectOf(T, proposal), null), proposal.ProposedAt);
            else if (rail.Proposal is { } account)
                await inbox.AddAsync(account.ProposedBy,
                    T["A new account for {0} is proposed", rail.Title], "office/money/providers",
                    new InboxDetails(
                        T["Repayments and payouts will use this account. Confirm it only if it is ours."], null),
                    account.ProposedAt);
        foreach (var money in (await visit.AskAsync(new GetPayments(Unmatched: true))).Items())
            if (money.Wish is { } wish)
                await inbox.AddAsync(wish.By,
                    T["{0} now waits for a second person.", money.Amount], WalletTasks.Path,
                    new InboxDetails(WalletMoney.StateOf(T, money), null));
    }

    private static async Task FindOutgoingAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var sent in await PayoutTasks.AllAsync(visit))
            if (sent.FromWallet!.Proposal is { } said)
                await inbox.AddAsync(said.By,
                    T["A payout of {0} is to be settled", sent.Amount], PayoutTasks.PathOf(sent),
                    new InboxDetails(PayoutTasks.Said(T, said), null));
            else if (sent.Status == PayoutStatus.ToApprove)
                await inbox.AddAsync(sent.FromWallet.OrderedBy,
                    T["An investor repayment of {0} is to be sent", sent.Amount], PayoutTasks.PathOf(sent),
                    new InboxDetails(PayoutTasks.StateOf(T, sent), null));
        var claim = T["One admin says that nothing is missing from our accounts. A second one must say the same."];
        foreach (var spend in (await visit.AskAsync(new ListUnknownSpends { First = 100 })).Items())
            if (spend.DismissedBy is { } by)
                await inbox.AddAsync(by, T["Money that left without a payout"],
                    PayoutTasks.List, new InboxDetails(claim, null));
    }

    private static async Task FindRatesAsync(InboxItems inbox)
    {
        var (visit, T) = (inbox.Visit, inbox.Visit.Words);
        foreach (var (rate, by) in await visit.AskAsync(new ListRatesToConfirm()))
            await inbox.AddAsync(by, T["An exchange rate is proposed"], "office/money/rates",
                new InboxDetails($"{RateWords.Pair(T, rate.Token, rate.Currency)}: {RateWords.Price(T, rate)}", null),
                rate.At);
    }
}
