using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.CollateralCommands;
using static Growr.Actors.Lending.CollateralStatus;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A loan of 60,000 needs a cover of 80 %. A motorbike of 50,000 counts with 60 %.</summary>
public sealed class CollateralTests
{
    [Fact]
    public void Collateral_adds_its_share_to_the_cover_but_replaces_no_guarantor()
    {
        var loan = Draft();
        Assert.Contains("0 of 1 have signed", loan.Refusal(loan.Approval));
        Assert.Contains("needs 1.00 KES more", loan.By("17999").Refusal(loan.Approval));
        Assert.Null(loan.By("1").Security.Shortfall);

        Assert.Null(loan.Do(HandBack(loan)).View.Collateral);
        Assert.Contains("needs 30000.00 KES more", loan.Refusal(loan.Approval));
    }

    [Fact]
    public void What_was_approved_neither_gains_nor_loses_an_item()
    {
        var loan = Draft().By("18000").Agreed();
        Assert.Contains("only until the loan is approved", loan.Refusal(Motorbike(loan)));
        Assert.Contains("Cancel the loan", loan.Refusal(HandBack(loan)));
        Assert.Contains("Cancel the loan", loan.Refusal(Release(loan)));
        Assert.Equal(ToHandBack, StatusOf(loan.Do(new LoanCommands.Cancel(Id, loan.NextId, Admin, "No need"))));
    }

    [Fact]
    public void An_item_needs_a_value_in_the_loans_currency_and_a_share_up_to_the_whole()
    {
        var loan = Draft();
        Money[] values = [Kesh("0"), new(1, Currency.Parse("USD")), new(long.MaxValue, Currency.Parse("KES"))];
        foreach (var value in values)
            Assert.Contains("is worth in KES", loan.Refusal(Motorbike(loan) with { Value = value }));
        Assert.Contains("0 to 100", loan.Refusal(Motorbike(loan) with { Cover = RateE4.FromPercent(101) }));
        Assert.Contains("no such collateral", loan.Refusal(HandBack(loan) with { Number = 2 }));
        for (var count = 1; count < 20; count++)
            loan.Do(Motorbike(loan));
        Assert.Contains("20 items", loan.Refusal(Motorbike(loan)));
    }

    [Fact]
    public void A_paid_loan_frees_its_item_and_a_bounce_pledges_it_again_until_it_is_handed_back()
    {
        var loan = Running();
        var payoff = loan.Pay(loan.Payoff);
        Assert.Equal(ToHandBack, StatusOf(loan));
        Assert.Equal(Pledged, StatusOf(loan.Bounce(payoff)));

        payoff = loan.Pay(loan.Payoff);
        Assert.Equal(HandedBack, StatusOf(loan.Do(HandBack(loan)).Bounce(payoff)));
    }

    [Fact]
    public void An_item_stays_pledged_while_the_borrower_owes_a_guarantor_and_its_proceeds_are_hers()
    {
        var loan = Running().After(70);
        loan.Agree(loan.Demand).Pay("3300", 1);
        loan.Pay(loan.Payoff);
        Assert.Equal(Pledged, StatusOf(loan));
        Assert.Contains("owes money to a guarantor", loan.Refusal(HandBack(loan)));
        Assert.Contains("owes money to a guarantor", loan.Refusal(Release(loan)));

        var cheque = loan.Pay("3300");
        Assert.Equal(ToHandBack, StatusOf(loan));
        loan.Agree(Release(loan.Bounce(cheque), loan.Pay("40000")));
        Assert.Equal((Kesh("3300"), Kesh("36700")), (loan[1].Figures.Refund, loan.View.OwnCredit()));
    }

    [Fact]
    public void An_early_release_needs_a_second_admin()
    {
        var loan = Running();
        Assert.Equal(Pledged, StatusOf(loan.Do(Release(loan))));
        loan.Do(new LoanCommands.ConfirmProposal(Id, loan.NextId, Other, loan.Today));
        Assert.Equal((ToHandBack, null), (StatusOf(loan), loan.View.Proposal));
        Assert.Contains("no longer secures", loan.Refusal(Release(loan, loan.Pay("100"))));
    }

    [Fact]
    public void Proceeds_repay_the_loan_and_their_surplus_is_credit()
    {
        var loan = Running();
        var proceeds = loan.Payoff + Kesh("700");
        var payment = loan.Pay(proceeds);
        loan.Agree(Release(loan, payment));
        Assert.Equal((Sold, proceeds), (StatusOf(loan), loan.View.Collateral!.Value[0].Proceeds));
        Assert.Equal((LoanStatus.Repaid, Kesh("700")), (loan.View.Status, loan.View.CreditBalance));
        Assert.Contains("no longer secures", loan.Refusal(HandBack(loan)));

        Assert.Equal(Pledged, StatusOf(loan.Bounce(payment)));
        Assert.Contains("Enter the proceeds", loan.Refusal(Release(loan, payment)));
        Assert.Contains("Enter the proceeds", loan.Refusal(Release(loan, new("unknown"))));
    }

    [Fact]
    public void Secured_principal_leaves_out_a_late_guarantor_and_never_exceeds_the_principal()
    {
        var loan = Running();
        Assert.Equal(new(Kesh("18000"), Kesh("30000")), SecuredPrincipal.Of(loan.Loan));
        loan.Pay("40000");
        Assert.Equal(new(Kesh("6000"), Kesh("20000")), SecuredPrincipal.Of(loan.Loan));
        loan.Do(new GuaranteeCommands.NoteGuarantorLate(Id, loan.NextId, ActorId.System, 1, IsLate: true));
        Assert.Equal(new(Kesh("0"), Kesh("20000")), SecuredPrincipal.Of(loan.Loan));
        Assert.Null(SecuredPrincipal.Of(loan.Agree(Release(loan)).Loan));
    }

    [Fact]
    public void Security_changes_nothing_that_provisions_and_the_share_at_risk_are_made_of()
    {
        var bare = new GuaranteedLoan(security: new(0, RateE4.Zero)).Agreed().PaidOut().After(70);
        var secured = Running().After(70);
        Assert.Equal<Exposure>(Exposure.Of(bare.Loan.Account), Exposure.Of(secured.Loan.Account));
    }

    internal static List<ILoanEvent> EveryEvent()
    {
        var loan = Running();
        loan.Do(new GuaranteeCommands.NoteGuarantorLate(Id, loan.NextId, ActorId.System, 1, IsLate: true));
        return loan.Agree(Release(loan)).Do(HandBack(loan)).Story.Events;
    }

    private static GuaranteedLoan Draft()
    {
        var loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(80)));
        return loan.Do(Motorbike(loan));
    }

    private static GuaranteedLoan Running() => Draft().By("18000").Agreed().PaidOut();

    private static AddCollateral Motorbike(GuaranteedLoan loan) => new(
        Id, loan.NextId, Admin, CollateralKind.Vehicle, "sealed:it", Kesh("50000"), loan.Today, RateE4.FromPercent(60));

    private static HandBackCollateral HandBack(GuaranteedLoan loan) => new(Id, loan.NextId, Admin, 1);

    private static LoanCommands.ProposeCorrection Release(GuaranteedLoan loan, PaymentKey? proceeds = null) =>
        loan.Story.Correct(new(CorrectionKind.ReleaseCollateral) { Collateral = 1, Payment = proceeds }, loan.Today);

    private static CollateralStatus StatusOf(GuaranteedLoan loan) => loan.View.Collateral!.Value[0].Status;
}
