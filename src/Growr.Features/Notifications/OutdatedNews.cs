using Growr.Actors.Lending;
using Growr.Actors.Rails;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Notifications;

/// <summary>Finds the news of a loan that its later events have made untrue.</summary>
internal static class OutdatedNews
{
    public static bool IsOutdated(this StoredEvent news, GrowrNode node)
    {
        return news.Event switch
        {
            LoanRescheduled or PlanUndone =>
                Later<LoanRescheduled>(news.Entity).Any() || Later<PlanUndone>(news.Entity).Any(),
            ChargeWaived waiver => Later<WaiverUndone>(news.Entity).Any(undone => undone.Number == waiver.Number),
            BounceFeeCharged fee => Later<BounceFeeRemoved>(news.Entity).Any(removed => removed.Bounced == fee.Bounced),
            ExpectedEvents.Announced { Facts: var asked } => IsPaid(asked),
            _ => false,
        };

        bool IsPaid(ExpectedFacts asked)
        {
            var loan = LendingGateway.IdOf(news.Entity.Tenant, asked.LoanKey);
            var paid = Later<RepaymentRegistered>(loan).Select(one => (one.PaymentKey, one.Guarantee, one.Amount))
                .Concat(Later<RecoveryReceived>(loan).Select(one => (one.PaymentKey, one.Guarantee, one.Amount)))
                .ExceptBy(Later<RepaymentReversed>(loan).Select(one => one.PaymentKey), one => one.PaymentKey)
                .Where(one => one.Guarantee == asked.Guarantee).Sum(one => one.Amount.MinorUnits);
            return paid >= asked.Amount.MinorUnits || Later<LoanRepaid>(loan).Any();
        }

        IEnumerable<T> Later<T>(EntityId loan) =>
            node.Journal.ReadSome(loan, LoanWire.Types.Where(wire => wire.Type == typeof(T)))
                .Where(stored => stored.Offset > news.Offset).Select(stored => stored.Event).Cast<T>();
    }
}
