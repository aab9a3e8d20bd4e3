using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Actors.Tests.Books;

/// <summary>Cases that the worlds of <c>LostMessageTests</c> do not have.</summary>
public sealed class MoneyComparisonTests
{
    private readonly Coop _coop = new();
    private readonly LoanKey _loan;

    public MoneyComparisonTests()
    {
        _loan = _coop.Import(1, Coop.Shillings(1_000_000));
        _coop.RepayMobile(_loan, Coop.Shillings(50_000));
    }

    [Fact]
    public void An_imported_loan_agrees_without_a_payout() => Assert.Empty(Without(_ => false));

    [Fact]
    public void An_import_that_the_funding_account_has_lost_is_named() => Assert.Equal(
        [
            $"The imported principal of loan {_loan} in project goats is 5000.00 KES in the loan and 0.00 KES in the "
                + "funding account.",
        ],
        Without(@event => @event is FundingEvents.LentNoted));

    [Fact]
    public void A_loan_that_is_missing_is_named_for_its_repayment_and_its_import()
    {
        var found = Without(@event => @event is ILoanEvent);
        Assert.Equal(2, found.Count);
        Assert.All(found, text => Assert.EndsWith("The journal has no such loan.", text, StringComparison.Ordinal));
    }

    private List<string> Without(Func<IDomainEvent, bool> isLost)
    {
        var events = _coop.Ledger.Entries.Where(one => !isLost(one.Event))
            .Select(one => new StoredEvent(one.Offset, one.EntityId, one.Seq, one.Event));
        return [.. new MoneyComparison(Coop.Public, _loan, [.. events]).Differences.Select(one => one.Text)];
    }
}
