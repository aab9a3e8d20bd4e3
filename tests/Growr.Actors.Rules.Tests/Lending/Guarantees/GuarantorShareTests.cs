using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>What one guarantor stands for and can pay, whatever becomes of the others.</summary>
public sealed class GuarantorShareTests
{
    [Fact]
    public void She_who_signs_after_a_lower_offer_stands_only_for_the_lower_amount()
    {
        var loan = new GuaranteedLoan();
        loan.Do(loan.Name("30000")).Do(loan.Approval with { Amount = Kesh("30000") }).Do(loan.Sign(Amina));
        Assert.Equal(Kesh("15000"), loan[Amina].Figures.Exposure);
    }

    [Fact]
    public void She_who_withdraws_before_the_payout_stands_for_nothing()
    {
        var loan = Signed();
        loan.Do(loan.Withdraw(Beth));
        Assert.Equal((Kesh("30000"), Kesh("0")), (loan[Amina].Figures.Exposure, loan[Beth].Figures.Exposure));
    }

    [Fact]
    public void Beths_quarter_stays_after_Aminas_release_also_if_the_payout_is_entered_again()
    {
        var loan = new GuaranteedLoan().By("60000").By("20000").Agreed().PaidOut();
        Assert.Equal(Kesh("15000"), loan.Agree(loan.Release(Amina))[Beth].Figures.Exposure);

        loan.Do(new ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "wrong") { EnteredWrongly = true });
        loan.PaidOut("again");
        Assert.Equal((GuaranteeStatus.Released, Kesh("15000")), (loan[Amina].Status, loan[Beth].Figures.Exposure));
    }

    [Fact]
    public void What_Amina_has_paid_is_not_asked_for_again_after_two_replacements()
    {
        const int Chebet = 3, Dora = 4;
        var loan = Running().Until(new(2026, 2, 15));
        loan.Pay("5501", Amina);
        loan.Agree(loan.Release(Amina)).Do(loan.Name("30000") with { Replaces = Amina }).Do(loan.Sign(Chebet));
        loan.Agree(loan.Release(Chebet)).Do(loan.Name("30000") with { Replaces = Chebet }).Do(loan.Sign(Dora));
        Assert.Equal(Kesh("2750"), loan.Until(new(2026, 4, 16))[Dora].Figures.Overdue);
    }

    [Fact]
    public void Guarantors_who_have_paid_the_same_cents_are_left_with_equal_parts()
    {
        var half = new Stake(Amount: Kesh("30000"), Base: Kesh("60000"), Paid: Kesh("0.50"));
        Assert.Equal([Kesh("100.50"), Kesh("100.50")], Liability.PartsOf(Kesh("201"), [half, half]));
    }

    [Fact]
    public void She_secures_no_more_principal_than_is_left_of_her_amount()
    {
        var loan = Running();
        loan.Pay("20000", Amina);
        Assert.Equal(Kesh("10000") + Kesh("12000"), SecuredPrincipal.Of(loan.Loan)!.Guaranteed);
    }

    [Fact]
    public void After_a_write_off_she_can_pay_her_whole_amount_unasked_unless_she_is_released()
    {
        var loan = Running();
        loan.Agree(loan.Release(Beth));
        loan.Agree(new ProposeWriteOff(Id, loan.NextId, Admin, loan.Today, "gone") { IsEarly = true });
        Assert.Equal((Kesh("30000"), Kesh("0")), (loan[Amina].Figures.Payable, loan[Beth].Figures.Payable));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_odd_cent_of_a_lower_offer_goes_to_somebody_who_stands_for_the_loan(bool hasAminaWithdrawn)
    {
        var loan = new GuaranteedLoan();
        loan.Do(loan.Name("20000"));
        if (hasAminaWithdrawn)
            loan.Do(loan.Sign(Amina)).Do(loan.Withdraw(Amina));

        loan.By("20000").By("20000").By("20000").Do(loan.Approval with { Amount = Kesh("10000") });

        Assert.Equal([Kesh("3333.34"), Kesh("3333.33"), Kesh("3333.33")],
            loan.Security.Guarantees.Skip(1).Select(guarantee => guarantee.Figures.Amount));
        Assert.Equal(Kesh("20000"), loan[Beth].GivenFor);
    }

    [Fact]
    public void A_refund_that_the_borrower_owes_again_is_not_overdue_for_her()
    {
        var loan = Running().After(5);
        var cheque = loan.Payment(loan.Payoff + Kesh("500")) with { AllowCredit = true };
        loan.Do(cheque).Do(loan.Refund(Kesh("500"), guarantee: null)).Bounce(cheque.PaymentKey);
        Assert.Equal(Kesh("2750"), loan.Until(new(2026, 2, 20))[Amina].Figures.Overdue);
    }
}
