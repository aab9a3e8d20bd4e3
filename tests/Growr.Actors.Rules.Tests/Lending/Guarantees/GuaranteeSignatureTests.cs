using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Which signatures an admin can confirm, and what a signature leaves as it is.</summary>
public sealed class GuaranteeSignatureTests
{
    private const int Chebet = 3;
    private const string NothingWaits = "no signature that waits";

    [Fact]
    public void A_signature_by_card_cannot_be_confirmed_after_a_longer_offer()
    {
        var loan = new GuaranteedLoan();
        loan.Do(loan.Name("30000")).Do(loan.Sign(Amina, isByCard: true)).Do(loan.Approval with { Duration = 18 });
        Assert.Contains(NothingWaits, loan.Refusal(Confirm(loan, Amina)));
    }

    [Fact]
    public void A_signature_by_card_cannot_be_confirmed_once_the_payout_is_ordered()
    {
        var loan = Signed();
        loan.Do(loan.Name("10000")).Do(loan.Sign(Chebet, isByCard: true)).Agreed().Do(loan.Order);
        Assert.Contains("only until the payout", loan.Refusal(Confirm(loan, Chebet)));
    }

    [Fact]
    public void A_reversed_payout_leaves_nothing_to_confirm()
    {
        var loan = Running();
        loan.Do(new ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "wrong"));
        Assert.Contains(NothingWaits, loan.Refusal(Confirm(loan, Amina)));
    }

    [Fact]
    public void The_card_of_a_replacement_can_be_confirmed_while_a_new_plan_is_offered()
    {
        var loan = Running();
        loan.Do(loan.Name("30000") with { Replaces = Amina }).Do(loan.Sign(Chebet, isByCard: true));
        loan.Agree(loan.Story.Plan(Declining, 24)).Do(Confirm(loan, Chebet));
        Assert.Equal(GuaranteeStatus.Signed, loan[Chebet].Status);
    }

    [Fact]
    public void Her_confirmed_signature_under_a_new_plan_keeps_her_demand_and_leaves_nothing_to_tell()
    {
        var loan = Running().Until(new(2026, 3, 17));
        loan.Agree(loan.Demand).Tell().Agree(loan.Story.Plan(Declining, 24));
        loan.Do(loan.Sign(Amina, isByCard: true)).Do(Confirm(loan, Amina));
        Assert.Equal((Kesh("5501"), null), (loan[Amina].Figures.Due, loan[Amina].Untold));
    }

    [Fact]
    public void Withdrawing_again_changes_nothing()
    {
        var loan = Signed();
        loan.Story.Unchanged(loan.Do(loan.Withdraw(Beth)).Loan, loan.Withdraw(Beth));
    }

    [Fact]
    public void The_end_that_she_sees_moves_with_the_planned_payout()
    {
        var loan = Signed().Agreed();
        Assert.Equal(new DateOnly(2027, 1, 15), loan[Amina].PlannedEnd);
        var renewed = loan.Story.Stored(
            loan.Loan, meta => new LoanEvents.AgreementRenewed(meta, loan.Loan.Key, new(2026, 1, 20)));
        Assert.Equal(new DateOnly(2027, 1, 20), GuaranteeViews.Of(renewed, null).Guarantees[0].PlannedEnd);
    }

    private static ConfirmGuarantee Confirm(GuaranteedLoan loan, int number) => new(Id, loan.NextId, Admin, number);
}
