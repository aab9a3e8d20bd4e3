using Growr.Actors.Books;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Books;

public sealed class LoanBookTests
{
    [Theory]
    [InlineData(true, "10000.00")]
    [InlineData(false, "11261.63")]
    public void Interest_to_come_is_no_principal_but_rows_of_earlier_loans_stay(bool hasPresentRules, string principal)
    {
        var coop = new Coop();
        var key = coop.Lend(1, Shillings(10_000_00));
        PublicRiskTests.Reschedule(coop, key);
        var entries = coop.Ledger.Entries.Where(entry => entry.Event is ILoanEvent).ToList();
        var loan = entries.Select(entry => (ILoanEvent)entry.Event)
            .Select(@event => @event is LoanEvents.ReservationGranted granted && !hasPresentRules
                ? granted with { HasPresentRules = false, IsByBalance = true, CapsCapitalised = true }
                : @event)
            .Aggregate(Loan.Empty(entries[0].EntityId), (before, @event) => before.Apply(@event));
        var planned = entries.Last(entry => entry.Event is LoanEvents.LoanRescheduled) with { State = loan };

        var row = new LoanBook().Project(planned).First();

        Assert.Equal(principal, $"{row.Value!["outstandingPrincipal"]}");
    }
}
