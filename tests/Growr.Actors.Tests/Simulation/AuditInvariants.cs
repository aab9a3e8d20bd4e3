using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Tests.Simulation;

/// <summary>What <see cref="MoneyComparison"/> must report of a simulated node.</summary>
internal sealed class AuditInvariants(SimulatedNode node)
{
    /// <summary>Holds at any moment, also while messages are on their way.</summary>
    public void NothingDiffers() => Assert.Empty(Loans().SelectMany(loan => Differences(loan.Key, loan)));

    /// <summary>Holds at rest. Returns the kinds of events that it has lost and doubled.</summary>
    public IEnumerable<string> EachLossAndDoublingIsFound()
    {
        foreach (var loan in Loans())
        {
            Assert.Empty(new MoneyComparison(loan.Key.Project, loan.Key.Loan, [.. loan]).Open);
            foreach (var stored in loan.Where(one => MovesMoney(one.Event)))
            {
                Finds(loan.Where(one => !ReferenceEquals(one, stored)), $"the loss of {stored}");
                Finds(loan.SelectMany(one => Enumerable.Repeat(one, ReferenceEquals(one, stored) ? 2 : 1)),
                    $"the repeat of {stored}");
                yield return $"{stored.Entity.Kind} {stored.Event.GetType().Name}";
            }
            foreach (var payment in loan.GroupBy(one => one.Entity)
                .Where(all => node.State<Payment>(all.Key) is { Status: PaymentStatus.Confirmed }))
            {
                Finds(loan.Where(one => one.Entity != payment.Key), $"the loss of {payment.Key}");
                Finds(loan.Concat(payment.Select(one => one with { Entity = one.Entity with { Key = "copy" } })),
                    $"a copy of {payment.Key}");
            }

            void Finds(IEnumerable<StoredEvent> events, string what)
            {
                if (Differences(loan.Key, events) is []) Assert.Fail($"The audit overlooks {what}.");
            }
        }
    }

    private static bool MovesMoney(IDomainEvent @event) => @event switch
    {
        FundingEvents.CollectionRegistered e => Total(e.Parts).IsPositive,
        FundingEvents.CollectionReversed e => Total(e.Parts).IsPositive,
        FundingEvents.CollectionReallocated e =>
            Total(e.From) != Total(e.Parts) || e.From.Principal != e.Parts.Principal,
        FundingEvents.ReservationReleased e => e.Amount.IsPositive,
        FundingEvents.OverdrawnNoted e => e.From != e.Amount,
        _ => @event is IFundingEvent or LoanEvents.LoanDisbursed or LoanEvents.DisbursementReversed
            or LoanEvents.RepaymentRegistered or LoanEvents.RecoveryReceived or LoanEvents.RepaymentReversed
            or LoanEvents.MoneyReturned or LoanEvents.ReturnReversed,
    };

    private static Money Total(CollectedParts parts) => parts.Principal + parts.Interest + parts.Fee + parts.Penalty;

    private static List<string> Differences((ProjectKey Project, LoanKey Loan) key, IEnumerable<StoredEvent> events) =>
        [.. new MoneyComparison(key.Project, key.Loan, [.. events]).Differences.Select(one => one.Text)];

    private IEnumerable<IGrouping<(ProjectKey Project, LoanKey Loan), StoredEvent>> Loans() =>
        from entity in node.Entities
        from one in entity.Value.Events.Index()
        let loan = MoneyComparison.LoanOf(one.Item is IFundingEvent ? one.Item : entity.Value.Events[0])
        where loan is not null
        group new StoredEvent(0, entity.Key, one.Index + 1, one.Item) by loan.Value;
}
