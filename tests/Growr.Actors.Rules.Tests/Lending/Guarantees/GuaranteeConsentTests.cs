using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A guarantee from its naming to the payout, and under a new plan.</summary>
public sealed class GuaranteeConsentTests
{
    [Fact]
    public void A_loan_that_needs_security_is_never_approved_automatically() =>
        Assert.Equal(LoanStatus.Draft, new GuaranteedLoan().Loan.Status);

    [Fact]
    public void Approval_needs_the_number_of_guarantors_and_the_cover()
    {
        var loan = new GuaranteedLoan().By("30000");
        loan.Do(loan.Name("30000"));
        Assert.Contains("1 of 2 have signed", loan.Refusal(loan.Approval));
        Assert.Contains("needs 0.01 KES more", loan.By("17999.99").Refusal(loan.Approval));
        Assert.Equal(LoanStatus.Approved, loan.By("0.01").Agreed().Loan.Status);
    }

    [Fact]
    public void A_lower_offer_lowers_her_amount_in_proportion()
    {
        var loan = GuaranteedLoan.Signed();
        loan.Do(loan.Approval with { Amount = Kesh("40000") });
        Assert.Equal([Kesh("20000"), Kesh("12000")], loan.Security.Guarantees.Select(given => given.Figures.Amount));
        Assert.Contains(loan.Story.Events, @event => @event is LoanEvents.ApprovalBegun);
    }

    [Fact]
    public void A_longer_offer_is_approved_only_once_she_has_signed_again()
    {
        var loan = GuaranteedLoan.Signed();
        loan.Do(loan.Approval with { Duration = 18 });
        Assert.DoesNotContain(loan.Story.Events, @event => @event is LoanEvents.ApprovalBegun);
        Assert.Equal(18, loan[Amina].ToSign!.Duration);
        Assert.Contains("0 of 2 have signed", loan.Refusal(loan.Approval));
        loan.Do(loan.Sign(Amina)).Do(loan.Sign(Beth)).Agreed();
    }

    [Fact]
    public void An_offer_that_rises_again_raises_no_guarantee()
    {
        var loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(50)));
        loan.Do(loan.Approval with { Amount = Kesh("40000") }).By("20000");
        loan.Do(loan.Approval with { Amount = Kesh("60000") }).Do(loan.Sign(Amina));
        Assert.Contains("10000.00 KES more", loan.Refusal(loan.Approval));
    }

    [Fact]
    public void A_guarantor_who_withdraws_after_the_approval_stops_the_payout()
    {
        var loan = Signed().Agreed();
        loan.Do(loan.Withdraw(Beth));
        Assert.Contains("1 of 2 have signed", loan.Refusal(loan.Order));
        Assert.Null(loan[Beth].Untold);
        loan.By("18000").Do(loan.Order);
    }

    [Fact]
    public void Nobody_withdraws_once_the_payout_is_ordered_unless_it_fails()
    {
        var loan = Signed().Agreed();
        Assert.True(loan[Beth].CanBeWithdrawn);
        Assert.False(loan.Do(loan.Order)[Beth].CanBeWithdrawn);
        Assert.Contains("only until the payout", loan.Refusal(loan.Withdraw(Beth)));
        Assert.Contains("only until the payout", loan.Refusal(loan.Name("100")));
        loan.Do(loan.Story.GiveUp("out")).Do(loan.Withdraw(Beth));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_a_reversed_payout_she_can_withdraw_unless_the_borrower_has_the_money(bool isMisentered)
    {
        var loan = Running();
        loan.Do(new ReverseDisbursement(Id, loan.NextId, Admin, new("out"), "wrong") { EnteredWrongly = isMisentered });
        Assert.Equal(GuaranteeStatus.Signed, loan[Beth].Status);
        Assert.Equal(!isMisentered, loan.Try(loan.Withdraw(Beth)));
        Assert.Equal(GuaranteeStatus.Running, loan.PaidOut("again")[Amina].Status);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("60000.01")]
    public void A_guarantee_is_above_zero_and_at_most_the_loan(string amount)
    {
        var loan = new GuaranteedLoan();
        Assert.Contains("up to 60000.00 KES", loan.Refusal(loan.Name(amount)));
    }

    [Fact]
    public void A_loan_without_required_security_takes_no_guarantor()
    {
        var story = new LoanStories();
        Assert.Contains("does not ask", story.Refused(story.Draft, new GuaranteedLoan().Name("100")).Message);
    }

    [Fact]
    public void At_most_thirty_people_are_named()
    {
        var loan = new GuaranteedLoan();
        for (var count = 0; count < 30; count++)
            loan.Do(loan.Name("100"));
        Assert.Contains("More are not possible", loan.Refusal(loan.Name("100")));
    }

    [Fact]
    public void A_signature_counts_only_for_the_plan_that_was_read()
    {
        var loan = new GuaranteedLoan();
        var sign = loan.Do(loan.Name("30000")).Sign(Amina);
        Assert.Equal(new(Kesh("60000"), 12, new(2027, 1, 15), null), sign.Plan);
        Assert.Contains("has changed", loan.Refusal(sign with { Plan = sign.Plan! with { Duration = 6 } }));
    }

    [Fact]
    public void A_signature_by_card_counts_once_an_admin_has_confirmed_it()
    {
        var loan = new GuaranteedLoan().By("30000");
        loan.Do(loan.Name("18000")).Do(loan.Sign(Beth, isByCard: true));
        Assert.Contains("1 of 2", loan.Refusal(loan.Approval));
        loan.Do(new ConfirmGuarantee(Id, loan.NextId, Admin, Beth)).Agreed();
    }

    [Fact]
    public void Whoever_has_not_signed_by_the_payout_is_never_liable()
    {
        var loan = Signed();
        loan.Do(loan.Name("60000")).Agreed().PaidOut();
        Assert.Equal(GuaranteeStatus.Withdrawn, loan[3].Status);
        Assert.Equal((Kesh("0"), null), (loan[3].Figures.Exposure, loan[3].Untold));
    }

    [Fact]
    public void A_cancelled_loan_ends_its_guarantees_and_tells_those_who_signed()
    {
        var loan = Signed();
        loan.Do(new Cancel(Id, loan.NextId, Borrower, "not needed"));
        Assert.Equal((GuaranteeStatus.Withdrawn, GuarantorNews.Ended), (loan[Beth].Status, loan[Beth].Untold!.News));
    }

    [Fact]
    public void A_longer_plan_starts_once_each_guarantor_and_then_the_borrower_has_signed()
    {
        var loan = Late();
        loan.Agree(loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 24));
        Assert.Equal(GuarantorNews.NewPlan, loan[Amina].Untold!.News);
        Assert.Equal(new DateOnly(2028, 9, 19), loan[Amina].ToSign!.EndsOn);

        loan.Do(loan.Sign(Amina)).Do(loan.Sign(Beth, isByCard: true));
        Assert.True(loan.View.PlanOffer!.AwaitsGuarantors);
        Assert.Contains("guarantors must sign", loan.Refusal(loan.Story.SignPlan(loan.Loan, loan.Today)));

        loan.Do(new ConfirmGuarantee(Id, loan.NextId, Admin, Beth)).Do(loan.Story.SignPlan(loan.Loan, loan.Today));
        Assert.Equal(2, loan.View.ScheduleVersion);
    }

    [Fact]
    public void A_signature_under_one_plan_does_not_count_for_the_next()
    {
        var loan = Late();
        loan.Agree(loan.Story.Plan(Declining, 12)).Do(loan.Sign(Amina)).Do(loan.Sign(Beth));
        loan.Do(new RejectProposal(Id, loan.NextId, Admin)).Agree(loan.Story.Plan(Declining, 36));
        Assert.True(loan.View.PlanOffer!.AwaitsGuarantors);
    }

    [Fact]
    public void A_guarantor_whom_a_plan_releases_need_not_sign_and_is_bound_until_it_starts()
    {
        var loan = Late();
        loan.Agree(loan.Story.Plan(Declining, 24) with { Released = [Beth] }).Do(loan.Sign(Amina));
        Assert.Equal((GuaranteeStatus.Running, null), (loan[Beth].Status, loan[Beth].ToSign));
        loan.Do(loan.Story.SignPlan(loan.Loan, loan.Today));
        Assert.Equal((GuaranteeStatus.Running, GuaranteeStatus.Released), (loan[Amina].Status, loan[Beth].Status));
    }

    [Fact]
    public void Waivers_pauses_and_a_cheaper_plan_that_ends_no_later_need_no_consent()
    {
        var loan = Running().After(10);
        var waiver = new LoanCorrection(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("40") };
        loan.Agree(loan.Story.Pause(loan.Today, loan.Today.AddDays(5)));
        loan.Agree(loan.Story.Plan(Declining with { InterestRate = RateE4.Zero }, 11) with
        {
            DueDates = new() { FirstOn = new(2026, 3, 15) },
        });
        loan.Agree(loan.Story.Correct(waiver, loan.Today));
        Assert.Equal((2, null), (loan.View.ScheduleVersion, loan[Amina].ToSign));
    }
}
