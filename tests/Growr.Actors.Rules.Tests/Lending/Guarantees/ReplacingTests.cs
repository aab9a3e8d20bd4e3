using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Chebet takes Amina's place after the payout.</summary>
public sealed class ReplacingTests
{
    private const int Chebet = 3;

    [Fact]
    public void She_is_liable_once_she_has_signed_and_the_other_is_released_and_no_share_rises()
    {
        var loan = Running();
        loan.Do(Name(loan)).Do(loan.Sign(Chebet));
        Assert.Equal((GuaranteeStatus.Running, GuaranteeStatus.Signed), (loan[Amina].Status, loan[Chebet].Status));
        Assert.Equal(Kesh("30000"), loan[Chebet].Figures.Exposure);

        loan.Agree(loan.Release(Amina)).Until(new(2026, 3, 17)).Agree(loan.Demand);
        Assert.Equal([Kesh("0"), Kesh("3300"), Kesh("5501")], loan.Security.Guarantees.Select(its => its.Figures.Due));
        Assert.Contains("until the payout", loan.Refusal(loan.Withdraw(Chebet)));
    }

    [Fact]
    public void A_released_guarantor_is_replaced_at_the_signature_and_by_card_at_its_confirmation()
    {
        var loan = Running();
        loan.Agree(loan.Release(Amina)).Do(Name(loan)).Do(loan.Sign(Chebet, isByCard: true));
        Assert.Equal(GuaranteeStatus.Unconfirmed, loan[Chebet].Status);
        loan.Do(new ConfirmGuarantee(Id, loan.NextId, Admin, Chebet));
        Assert.Equal(GuaranteeStatus.Running, loan[Chebet].Status);
    }

    [Fact]
    public void A_place_is_taken_once_and_for_no_more_and_she_can_withdraw_until_the_release()
    {
        var loan = Running();
        Assert.Contains("up to 30000.00 KES", loan.Refusal(Name(loan, "30001")));
        Assert.Contains("until the payout", loan.Refusal(loan.Name("100")));
        Assert.Contains("only once", loan.Do(Name(loan)).Refusal(Name(loan)));
        loan.Do(loan.Sign(Chebet)).Do(loan.Withdraw(Chebet)).Do(Name(loan));
    }

    [Fact]
    public void Nobody_signs_for_arrears_that_she_has_not_read()
    {
        var loan = Running();
        var read = loan.Do(Name(loan)).Sign(Chebet);
        Assert.Contains("has changed", loan.Until(new(2026, 2, 17)).Refusal(read));
        Assert.Equal(GuaranteeStatus.Signed, loan.Do(loan.Sign(Chebet))[Chebet].Status);
    }

    [Fact]
    public void The_share_that_was_paid_in_her_place_is_not_asked_for_again()
    {
        var loan = Demanded();
        loan.Pay("8251", Amina);
        loan.Pay("4950", Beth);
        loan.Pay("3302");
        loan.Agree(loan.Release(Amina)).Do(Name(loan)).Do(loan.Sign(Chebet)).Until(new(2026, 9, 16));
        Assert.Equal(Kesh("1100"), loan[Chebet].Figures.Overdue);
    }

    [Fact]
    public void A_new_plan_needs_her_signature_again_and_the_payoff_ends_her_wait()
    {
        var loan = Running();
        loan.Do(Name(loan)).Do(loan.Sign(Chebet)).Agree(loan.Story.Plan(Declining, 24) with { Released = [Amina] });
        loan.Do(loan.Sign(Beth)).Do(loan.Story.SignPlan(loan.Loan, loan.Today));
        Assert.Equal((GuaranteeStatus.Asked, loan.View.EndDate), (loan[Chebet].Status, loan[Chebet].ToSign!.EndsOn));
        loan.Pay(loan.Payoff);
        Assert.Equal(GuaranteeStatus.Withdrawn, loan[Chebet].Status);
    }

    private static NameGuarantor Name(GuaranteedLoan loan, string amount = "30000") =>
        loan.Name(amount) with { Replaces = Amina };
}
