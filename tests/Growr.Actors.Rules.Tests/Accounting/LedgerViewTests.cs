using Growr.Actors.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

public sealed class LedgerViewTests
{
    [Fact]
    public void The_cash_basis_has_no_valuation_and_no_income_from_that_of_an_import()
    {
        var valuation = new Valuation(Kesh("50"), Kesh("7"), Kesh("20"), Kesh("900"));
        Assert.All(valuation.Postings(default, "project").Append(Posting.Of(default, "", "", valuation.AsOpening())),
            posting => Assert.Empty(new LedgerView { IsCashBasis = true }.Of(posting).Lines));
    }
}
