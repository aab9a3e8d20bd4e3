using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Who gets a loan's credit, and what a guarantor owes if the payment behind a refund bounces.</summary>
public sealed class GuarantorRefundTests
{
    [Fact]
    public void She_collects_her_part_of_the_credit_in_pieces_and_never_the_part_of_another()
    {
        var loan = Running();
        loan.Pay("8000", Amina);
        loan.Pay("4000", Beth);
        loan.Pay("51000");
        Assert.Contains("get back at most 2000.00 KES", loan.Refusal(loan.Refund(Kesh("2001"), Amina)));
        Assert.Equal(Kesh("1500"), loan.Do(loan.Refund(Kesh("500"), Amina))[Amina].Figures.Refund);
    }

    [Fact]
    public void The_borrower_can_collect_all_that_is_left_before_the_guarantor_has_collected()
    {
        var loan = Running();
        loan.Pay("8000", Amina);
        loan.Pay("60049");
        loan.Do(loan.Refund(Kesh("49"), guarantee: null));
        Assert.Equal((Kesh("8000"), Kesh("8000")), (loan.View.CreditBalance, loan[Amina].Figures.Refund));
    }

    [Theory]
    [InlineData("600", "700", "300")]
    [InlineData("5000", "1000", "600")]
    public void What_she_has_overpaid_comes_back_once_and_does_not_raise_her_share_of_the_rest(
        string borrower, string amina, string beth)
    {
        var loan = Running();
        loan.Pay("58800");
        loan.Pay("600", Beth);
        loan.Pay("1000", Amina);
        loan.Pay(borrower);
        Assert.Equal((Kesh(amina), Kesh(beth)), (loan[Amina].Figures.Refund, loan[Beth].Figures.Refund));
    }

    [Fact]
    public void A_refund_that_the_borrower_owes_again_is_not_guaranteed()
    {
        var loan = Running();
        loan.Pay("40000");
        var cheque = loan.Pay("21000");
        loan.Do(loan.Refund(Kesh("1000"), guarantee: null)).Bounce(cheque);
        Assert.Equal((Kesh("21000"), Kesh("10000")), (loan.Payoff, loan[Amina].Figures.Exposure));
    }

    [Fact]
    public void A_refund_that_she_owes_back_comes_on_top_of_her_share()
    {
        var amina = AminaOwesBack2000()[Amina].Figures;
        Assert.Equal((Kesh("5000"), Kesh("2000")), (amina.Exposure, amina.Payable));
    }

    [Fact]
    public void Giving_a_refund_back_uses_up_nothing_of_her_amount()
    {
        var loan = AminaOwesBack2000();
        Assert.Equal(Kesh("32000"), loan[Amina].Room);
        loan.Pay("2500", Amina);
        Assert.Equal(Kesh("29500"), loan[Amina].Room);
    }

    [Fact]
    public void Giving_a_refund_back_does_not_put_the_loan_at_risk()
    {
        var loan = AminaOwesBack2000();
        loan.Pay("2000", Amina);
        Assert.Equal((Kesh("6000"), false), (loan.Payoff, loan.View.IsRescheduledNotCured));
    }

    [Fact]
    public void A_write_off_of_her_refund_needs_an_amount_above_zero()
    {
        var loan = AminaOwesBack2000();
        Assert.Contains("owes back 2000.00 KES", loan.Refusal(loan.Release(Amina, Kesh("0"))));
    }

    [Fact]
    public void If_she_has_paid_unasked_she_owes_refunds_back_since_the_last_of_them()
    {
        var loan = Running();
        var cheque = loan.Pay("8000", Amina);
        loan.Pay("60000");
        loan.Do(loan.Refund(Kesh("3000"), Amina)).After(3).Do(loan.Refund(Kesh("5000"), Amina));
        var amina = loan.After(1).Bounce(cheque)[Amina].Figures;
        Assert.Equal((Kesh("8000"), new DateOnly(2026, 1, 18)), (amina.Due, amina.DueSince));
    }

    [Fact]
    public void If_she_was_asked_to_pay_she_owes_a_refund_back_since_that_demand()
    {
        var loan = Running().Until(new(2026, 3, 17));
        var cheque = loan.Agree(loan.Demand).Pay("5501", Amina);
        loan.Pay(loan.Payoff + Kesh("5501"));
        var amina = loan.After(3).Do(loan.Refund(Kesh("5501"), Amina)).Bounce(cheque)[Amina].Figures;
        Assert.Equal((Kesh("5501"), new DateOnly(2026, 3, 17)), (amina.Due, amina.DueSince));
    }

    /// <summary>The borrower has paid 54,000, so the loan lacks 6,000.</summary>
    private static GuaranteedLoan AminaOwesBack2000()
    {
        var loan = Running();
        var cheque = loan.Pay("8000", Amina);
        loan.Pay("54000");
        return loan.Do(loan.Refund(Kesh("2000"), Amina)).Bounce(cheque);
    }
}
