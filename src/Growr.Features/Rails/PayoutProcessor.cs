using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>Sends a payout when it allows that, and asks about it until it is settled.</summary>
internal sealed class PayoutProcessor(
    GrowrNode node, PayoutTargets targets, PayoutObstacles obstacles, AccountsStore store, RailReports reports,
    RailRefusals refusals)
{
    private static readonly TimeSpan AskedFor = TimeSpan.FromDays(30);
    private static readonly TimeSpan FailedAskedFor = TimeSpan.FromDays(2);

    public async Task RunAsync(RailAttempt attempt, CancellationToken stop)
    {
        var id = attempt.Id;
        if (await node.Entities.Query<PayoutView>(new GetPayout(id)) is not { } payout)
            return;
        (attempt.IsKnown, attempt.Moved) = (true, MovedMoney.Of(payout));
        attempt.IsListed = IsOpen(payout) || payout.Doubt is not null || attempt.Notes.Of(payout) is not null;
        if (attempt.Notes.Of(payout) is null && attempt.Notes.Of(payout.Key) is not null)
            await refusals.ForgetAsync(id.Tenant, payout.Order.Provider, payout.Key);
        var (isOpen, waited) = (IsOpen(payout), attempt.Now - payout.OrderedAt);
        if (isOpen && payout.Doubt is null && waited >= Payout.LeftToPeopleAfter)
            await reports.SendAsync((command, by) => new PayoutCommands.GiveUpPayout(id, command, by));
        var isAsked = payout.IsAsked
            ? waited < AskedFor
            : waited < FailedAskedFor && MayBePaid(payout, RailOf(attempt, payout));
        var hasTurn = !isAsked ? attempt.IsHurried
            : isOpen ? attempt.TakeUrgentTurn(payout.OrderedAt)
            : attempt.TakeTurn(attempt.Resumed(payout.OrderedAt));
        if (!hasTurn || RailOf(attempt, payout) is not { } rail || attempt.Notes.Stops(rail, OrderKind.Payout))
            return;
        var order = rail.OrderOf(payout);
        if (payout.Status != PayoutStatus.Ready || waited >= Payout.SentWithin
            || node.Get<SendingHold>().IsOn || await new RestoreHolds(store).AreOnAsync(rail))
        {
            await reports.HearAsync(rail, id, OrderKind.Payout, await rail.Provider.AskAsync(order, stop));
            return;
        }
        if (!rail.Pace.TryTake(attempt.Now))
        {
            attempt.PutOff(PayoutPace.Gap);
            return;
        }
        var payment = (await node.Payments.Find(id.Tenant, payout.Key))!;
        var loan = (await node.Lending.Find(id.Tenant, payment.Facts.LoanKey, null))!;
        if (await obstacles.OfPaymentAsync(payment, loan) is null
            && await AreEarlierUnpaidAsync(attempt, payment, stop)
            && await targets.PhoneOfAsync(id.Tenant, payment) is { } phone
            && await reports.SendAsync((command, by) => new PayoutCommands.BeginSend(id, command, by))
                is Replies.Done granted)
            await reports.HearAsync(rail, id, OrderKind.Payout,
                await rail.Provider.SendAsync(order with { Phone = phone }, stop), granted.CommandId);
    }

    public static bool IsOpen(PayoutView payout) =>
        payout.Status is PayoutStatus.Ready or PayoutStatus.Sending or PayoutStatus.Accepted;

    // Asks once more about the loan's failed payouts. If one was paid after all, this one is withdrawn.
    private async Task<bool> AreEarlierUnpaidAsync(RailAttempt attempt, PaymentView payment, CancellationToken stop)
    {
        foreach (var earlier in await new PayoutAttempts(node).BeforeAsync(attempt.Id.Tenant, payment))
        {
            // Whoever pays again has seen the failure.
            await refusals.ForgetAsync(attempt.Id.Tenant, earlier.Order.Provider, earlier.Key);
            var isPaid = earlier.Doubt == PayoutDoubt.PaidAfterAll;
            if (RailOf(attempt, earlier) is { } rail && MayBePaid(earlier, rail))
            {
                var news = await rail.Provider.AskAsync(rail.OrderOf(earlier), stop);
                await reports.HearAsync(rail, Payout.IdOf(rail.Tenant, earlier.Key), OrderKind.Payout, news);
                // One that an admin has ended needs no answer after a day: the provider may stay silent for ever.
                if (news.Outcome is RailOutcome.Unknown or RailOutcome.Waiting
                    && (!earlier.IsAsked || attempt.Now < earlier.OrderedAt + Payout.LeftToPeopleAfter))
                    return false;
                isPaid = news.Outcome == RailOutcome.Done;
            }
            if (isPaid)
            {
                await reports.SendAsync((command, by) =>
                    new PayoutCommands.DecidePayout(attempt.Id, command, by, null));
                return false;
            }
        }
        return true;
    }

    // With a proof, it is known to be paid and was put before an admin.
    private static bool MayBePaid(PayoutView payout, Rail? rail) =>
        payout is { Status: PayoutStatus.Failed, IsUnsent: false, Doubt: null, Proof: null }
        && rail is { Provider.MayPayFailed: true };

    private static Rail? RailOf(RailAttempt attempt, PayoutView payout) =>
        attempt.RailOf(payout.Order.Provider) is { } rail && rail.Account == payout.Order.Account ? rail : null;
}
