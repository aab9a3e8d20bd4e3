using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>Hands what a payout has stored to its rail, if its rules allow that, and asks a hot wallet.</summary>
// Once the first of two admins has asked to stop a sent Lightning payout, it is not tried again.
internal sealed class PayoutSender(
    GrowrNode node, Wallets wallets, SpendingStore rows, Payees payees, SpendingHolds holds, RailReports reports,
    AccountsStore store, DollarPegs pegs)
{
    private static readonly TimeSpan FailedAskedFor = TimeSpan.FromDays(3);

    // A payee can hold a payment for 2,016 blocks, however soon its invoice expires.
    private static readonly TimeSpan HeldAtMost = TimeSpan.FromDays(15);

    /// <summary>Wallets turn failed payments into settled ones, and a replaced wallet is not watched.</summary>
    public static bool IsAsked(WalletPayoutView payout, DateTimeOffset now) => payout.Manner() == PayoutManner.Invoice
        ? payout.IsOpen() || (payout is { IsOut: true, PaidTokens: null } && now < payout.PreparedAt + FailedAskedFor)
        : payout.IsUnderWay() && payout is { Signed.IsEmpty: false, Doubt: not PayoutDoubt.OtherTransfer };

    /// <summary>The wallet of a payout, also if another has replaced it; null while it is not spoken to.</summary>
    public async Task<Wallet?> WalletAsync(SpendingRail rail, WalletPayoutView payout) =>
        (await wallets.OfAsync(rail.Tenant, rail.Kind))
            .Find(one => one.Number == payout.Drafts.LastOrDefault()?.Wallet && !one.IsPaused);

    /// <summary>Why an open payout must not be signed or sent now; null if it may.</summary>
    public async Task<Refusal?> ObstacleAsync(SpendingRail rail, KnownPayout payout)
    {
        if (await holds.OfAsync(rail) is { } hold)
            return hold;
        if (payout.View.IsOut && payout.View.Manner() != PayoutManner.Invoice)
            return null;
        return (await rows.PayoutsAsync(rail, one => one.IsListed && one.Debt == payout.Row.Debt))
            .Exists(one => one.View.Doubt == PayoutDoubt.PaidAfterAll)
            ? PayoutDrafts.MayBePaid
            : await payees.ObstacleAsync(payout.Id, payout.View.Order, payout.View.OrderedBy.By)
                ?? await LostPegAsync(payout.View);
    }

    // The office may send the tokens days after it was told their amount.
    private async Task<Refusal?> LostPegAsync(WalletPayoutView payout) =>
        payout.Drafts is [.., { Manner: PayoutManner.Transfer } draft]
            ? await pegs.RefusalAsync(draft.Tokens.Token, payout.Order.Amount.Currency)
            : null;

    public async Task RunAsync(SpendingRail rail, KnownPayout payout, CancellationToken stop)
    {
        if (await WalletAsync(rail, payout.View) is not { } wallet)
            return;
        var why = wallets.Open(wallet) switch
        {
            IPayingByInvoice hot => await PayAsync(rail, hot, payout, wallet.IsCurrent, stop),
            IPayingBySignature when node.Get<SendingHold>().IsOn
                || await LaterHostHold.OfAsync(store, rail.Tenant) is not null => payout.Row.Why,
            IPayingBySignature cold => await BroadcastAsync(cold, payout, stop),
            _ => null,
        };
        if (why != payout.Row.Why)
            await rows.NoteWhyAsync(payout.Row, why);
    }

    private async Task<string?> BroadcastAsync(IPayingBySignature wallet, KnownPayout payout, CancellationToken stop)
    {
        string? why = null;
        // An older version is still good if a coin that only the newer one spends is gone.
        foreach (var box in payout.View.Signed.Reverse())
            if (await payees.OpenAsync(payout.Id.Tenant, box) is { } signed
                && await wallet.BroadcastAsync(signed, stop) is { } refused)
                why ??= refused;
            else
                break;
        return why;
    }

    private async Task<string?> PayAsync(
        SpendingRail rail, IPayingByInvoice wallet, KnownPayout payout, bool isConnected, CancellationToken stop)
    {
        var (id, view, draft, askedAt) = (payout.Id, payout.View, payout.View.Drafts[0], node.Now);
        if (await payees.OpenAsync(rail.Tenant, draft.Box!) is not { } invoice)
            return null;
        // Release 1.2.0 noted a success without a proof only in the row.
        if (payout.Row.Why == InvoiceNews.WrongPreimage)
            await HearAsync(id, view.Request, new(InvoiceState.PaidWithoutProof, Why: payout.Row.Why));
        var late = view.Request is { } box && await payees.OpenAsync(rail.Tenant, box) is { } request
            ? await wallet.LateAnswerAsync(invoice, request, stop)
            : null;
        if (late is not null)
        {
            await HearAsync(id, view.Request, late);
            view = (await rows.OfAsync([payout.Row]))[0].View;
        }
        var maySend = isConnected && view.MaySendInvoice(askedAt) && await ObstacleAsync(rail, payout) is null;
        var news = late?.State == InvoiceState.Paid ? late
            : view.IsOut || !maySend ? await wallet.LookUpAsync(invoice, stop)
            : new(InvoiceState.Unknown);
        await HearAsync(id, view.Request, news);
        // The reason of a refused payment says more than a look-up that finds nothing.
        var (why, found) = (late?.Why ?? payout.Row.Why ?? news.Why, news.State);
        if (maySend && found is InvoiceState.Unknown or InvoiceState.Failed
            && await RequestAsync(wallet, payout, invoice, stop) is { } answer)
            (news, why) = (answer, answer.Why);
        else if (news.State == InvoiceState.Failed)
            await reports.SendAsync((command, by) => new WalletPayoutCommands.HearOfFailure(id, command, by, askedAt));
        var seen = new Sighting(draft.Proof!, "", draft.Tokens.Token, draft.Tokens.Units, 1, IsOut: true);
        var isOver = view.HasFailedBy(news.State) || askedAt > view.PreparedAt + HeldAtMost
            || (news.State == InvoiceState.Expired && view.SeenProof is not null && await IsBackAsync(rail, draft));
        if (news.State == InvoiceState.Paid)
            await rows.NoteAsync(rail, [seen with { FeeSat = news.FeeSat, At = news.At, Origin = SpendOrigin.Answer }]);
        else if (found == InvoiceState.PaidWithoutProof)
            await rows.NoteAsync(rail, [seen with { Confirmations = 0, Origin = SpendOrigin.Answer }]);
        else if (found == InvoiceState.Pending && !isOver && view.IsOpen())
            await rows.NoteAsync(rail, [seen with { Confirmations = 0 }]);
        else if (isOver && view.SeenProof is not null)
            await rows.NoteAsync(rail, [seen with { IsGone = true }]);
        return news.State == InvoiceState.Paid ? null : why;
    }

    // Without its answer, only the balance shows whether a payment that Alby Hub calls expired has failed.
    private Task<bool> IsBackAsync(SpendingRail rail, PayoutDraft draft) => store.DoAsync(db =>
        db.BalancesOf(rail.Tenant, rail.Kind.Name).AnyAsync(row => row.HasPayoutsBack && row.ReadAt > draft.Until));

    /// <summary>Stores a request, sends it, and stores its answer.</summary>
    /// <returns>Null if none may leave.</returns>
    private async Task<InvoiceNews?> RequestAsync(
        IPayingByInvoice wallet, KnownPayout payout, string invoice, CancellationToken stop)
    {
        var (id, view) = (payout.Id, (await rows.OfAsync([payout.Row]))[0].View);
        var box = view.MayMakeRequest()
            ? await payees.SealAsync(id.Tenant, view.Order, wallet.RequestFor(invoice, view.Drafts[0].FeeSat))
            : view.UnansweredRequest();
        if (box is null || await payees.OpenAsync(id.Tenant, box) is not { } request
            || await reports.SendAsync((command, by) => new WalletPayoutCommands.Request(id, command, by, box))
                is not Replies.Done)
            return null;
        var answer = await wallet.PayAsync(invoice, request, stop);
        await HearAsync(id, box, answer);
        // Relays refuse a repeat for its age, which says nothing of the first copy.
        return box == view.Request && answer.State is InvoiceState.Unknown or InvoiceState.NotSent
            ? answer with { Why = payout.Row.Why }
            : answer;
    }

    // An answer that cannot be stored counts as silence, which allows no new request.
    private async Task HearAsync(EntityId id, string? box, InvoiceNews news) => await reports.SendAsync(
        (command, by) => new WalletPayoutCommands.HearAnswer(id, command, by, box, news.State, news.Why));
}
