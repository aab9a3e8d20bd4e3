using Growr.Actors.Lending;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;

namespace Growr.Actors.Tests.Lending;

/// <summary>Amina pays February's instalment. The loan is at risk until the borrower has kept three in a row.</summary>
public sealed class RiskAfterGuarantorTests
{
    [Fact]
    public void An_instalment_that_is_due_on_the_day_of_her_payment_is_not_among_the_three()
    {
        var loan = Running().Until(new(2026, 3, 15));
        loan.Pay("5501", Amina);
        loan.Pay("5501");
        AssertAtRiskUntilJune(loan);
    }

    [Fact]
    public void An_instalment_that_is_paid_a_day_late_is_not_among_the_three()
    {
        var loan = Running().Until(new(2026, 2, 15));
        loan.Pay("5501", Amina);
        loan.Until(new(2026, 3, 16)).Pay("5501");
        AssertAtRiskUntilJune(loan);
    }

    private static void AssertAtRiskUntilJune(GuaranteedLoan loan)
    {
        for (var month = 4; month <= 6; month++)
        {
            loan.Until(new(2026, month, 15)).Pay("5501");
            Assert.Equal(month < 6, Lateness.Of(loan.Loan.Account!, loan.Today).IsAtRiskOn(loan.Today));
        }
    }
}
