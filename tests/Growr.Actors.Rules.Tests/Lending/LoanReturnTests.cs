using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Cash-back, credit and deposit on their way back to the borrower.</summary>
public sealed class LoanReturnTests
{
    private readonly LoanStories _stories = new();

    [Fact]
    public void Cash_back_goes_back_once_and_whole()
    {
        var loan = _stories.Repaid;
        Assert.Equal(Codes.AmountMismatch, _stories.Refused(loan, _stories.Return("b1", PaymentDirection.CashBack, "11.99")).Code);
        loan = _stories.Do(loan, _stories.Return("b1", PaymentDirection.CashBack, "12.00"));
        Assert.Equal(("12.00", "0.00"), (View(loan).CashBack.ToDecimalString(), View(loan).CashBackDue.ToDecimalString()));
        Assert.Equal(Codes.AmountMismatch, _stories.Refused(loan, _stories.Return("b2", PaymentDirection.CashBack, "12.00")).Code);
    }

    [Fact]
    public void A_loan_that_is_not_repaid_has_earned_no_cash_back() =>
        Assert.Equal(Codes.AmountMismatch, _stories.Refused(_stories.Disbursed, _stories.Return("b1", PaymentDirection.CashBack, "12.00")).Code);

    [Fact]
    public void Credit_goes_back_as_far_as_there_is()
    {
        var loan = _stories.Do(_stories.Repaid, _stories.Repay("more", "3.00", new DateOnly(2026, 3, 1)));
        Assert.Equal(Codes.LimitExceeded, _stories.Refused(loan, _stories.Return("r1", PaymentDirection.Refund, "3.01")).Code);
        loan = _stories.Do(loan, _stories.Return("r1", PaymentDirection.Refund, "2.00"));
        Assert.Equal("1.00", View(loan).CreditBalance.ToDecimalString());
        Assert.Equal(LoanStatus.Repaid, loan.Status);
    }

    [Fact]
    public void A_community_loan_deposits_with_its_instalments_and_gets_it_back()
    {
        var loan = _stories.Do(Community(), _stories.Repay("p1", "114.00", new DateOnly(2026, 2, 15)));
        Assert.Equal(("5.00", "109.00"), (View(loan).RiskDeposit.ToDecimalString(), View(loan).RepaidAmount.ToDecimalString()));
        Assert.Equal("5.00", loan.Account!.Allocations[PaymentKey.From("p1")].Deposited!.Value.ToDecimalString());
        loan = _stories.Do(loan, _stories.Repay("p2", "570.00", new DateOnly(2026, 3, 1)));
        Assert.Equal((LoanStatus.Repaid, "30.00", "0.00"), (loan.Status, View(loan).RiskDeposit.ToDecimalString(), View(loan).CreditBalance.ToDecimalString()));
        Assert.Equal(Codes.LimitExceeded, _stories.Refused(loan, _stories.Return("d1", PaymentDirection.DepositReturn, "30.01")).Code);
        loan = _stories.Do(loan, _stories.Return("d1", PaymentDirection.DepositReturn, "30.00"));
        Assert.Equal("0.00", View(loan).RiskDeposit.ToDecimalString());
    }

    [Fact]
    public void The_amount_due_has_the_deposit_and_what_is_owed_again()
    {
        var community = _stories.Do(Community(), _stories.End(new DateOnly(2026, 2, 16)));
        Assert.Equal(Kesh("114.00"), View(community).AmountDue);
        var bounced = _stories.Do(Overdrawn(_stories.Repaid, "more"), _stories.End(new DateOnly(2026, 3, 1)));
        Assert.Equal(Kesh("3.00"), View(bounced).AmountDue);
    }

    [Fact]
    public void The_payoff_of_a_community_loan_completes_its_deposit()
    {
        var loan = Community();
        Assert.Equal("684.00", loan.Account!.PayoffOn(new DateOnly(2026, 2, 1)).ToDecimalString());
        // Who pays less settles the loan first.
        var settled = _stories.Do(loan, _stories.Repay("all", "654.00", new DateOnly(2026, 2, 16)));
        Assert.Equal((LoanStatus.Repaid, "0.00"), (settled.Status, View(settled).RiskDeposit.ToDecimalString()));
    }

    [Fact]
    public void Credit_that_went_back_is_owed_again_when_its_payment_bounces()
    {
        var loan = _stories.Do(_stories.Repaid, _stories.Repay("more", "3.00", new DateOnly(2026, 3, 1)));
        loan = _stories.Do(loan, _stories.Return("r1", PaymentDirection.Refund, "3.00"));
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("more"), "bounced"));
        Assert.Equal((LoanStatus.Disbursed, "3.00"), (loan.Status, View(loan).OutstandingAmount.ToDecimalString()));
        var back = _stories.Do(loan, new ReverseReturn(Id, _stories.NextId, Admin, PaymentKey.From("r1"), "number unknown"));
        Assert.Equal((LoanStatus.Repaid, "0.00"), (back.Status, View(back).OutstandingAmount.ToDecimalString()));
        var paid = _stories.Do(loan, _stories.Repay("again", "3.00", new DateOnly(2026, 3, 5)));
        Assert.Equal((LoanStatus.Repaid, "0.00"), (paid.Status, View(paid).CreditBalance.ToDecimalString()));
    }

    [Fact]
    public void What_is_owed_again_ages_and_is_given_up_at_last()
    {
        var loan = _stories.Do(Overdrawn(_stories.Repaid, "more"), _stories.End(new DateOnly(2026, 3, 1)));
        Assert.Equal(0, _stories.Do(loan, _stories.Repay("again", "3.00", new DateOnly(2026, 3, 31))).DaysPastDue);
        Assert.Equal((LoanStatus.Disbursed, 90), Standing(_stories.Do(loan, _stories.End(new DateOnly(2026, 5, 30)))));
        loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 5, 31)));
        Assert.Equal((LoanStatus.Defaulted, 91), Standing(loan));
        var on = new DateOnly(2026, 8, 29);
        loan = _stories.Do(_stories.Do(loan, new ProposeWriteOff(Id, _stories.NextId, Admin, on, "moved away")), new ConfirmProposal(Id, _stories.NextId, Other, on));
        Assert.Equal(LoanStatus.WrittenOff, loan.Status);
    }

    [Fact]
    public void What_is_owed_again_is_not_late_for_the_days_before_its_payment_bounced()
    {
        var loan = Overdrawn(_stories.Repaid, "more");
        // Only the end of a day says that it is due, so journals in which none says so give the books they gave.
        Assert.Equal(0, _stories.Do(loan, _stories.Repay("early", "1.00", new DateOnly(2026, 6, 10))).DaysPastDue);
        loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 6, 10)));
        Assert.Equal((LoanStatus.Disbursed, 0), Standing(loan));
        _stories.Unchanged(loan, _stories.End(new DateOnly(2026, 6, 10)));
        // Part of it changes nothing.
        loan = _stories.Do(_stories.Do(loan, _stories.Repay("part", "1.00", new DateOnly(2026, 6, 12))), _stories.End(new DateOnly(2026, 6, 15)));
        Assert.Equal((LoanStatus.Disbursed, 5), Standing(loan));
    }

    [Theory]
    [InlineData("part")]
    [InlineData("rest")]
    public void A_payment_that_is_reversed_does_not_restart_the_days_for_what_is_owed_again(string bounced)
    {
        var loan = _stories.Do(Overdrawn(_stories.Repaid, "more"), _stories.End(new DateOnly(2026, 6, 10)));
        loan = _stories.Do(loan, _stories.Repay("part", "1.00", new DateOnly(2026, 6, 12)));
        loan = _stories.Do(loan, _stories.Repay("rest", "2.00", new DateOnly(2026, 6, 16)));
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From(bounced), "bounced"));
        Assert.Equal(0, loan.DaysPastDue);
        loan = _stories.Do(loan, _stories.Repay("typo", "30.00", new DateOnly(2026, 6, 16)));
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("typo"), "typed"));
        loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 6, 20)));
        Assert.Equal((LoanStatus.Disbursed, 10), Standing(loan));
    }

    [Fact]
    public void A_write_off_on_the_day_of_a_corrected_payment_keeps_the_days_for_what_is_owed_again()
    {
        var on = new DateOnly(2026, 6, 16);
        var loan = _stories.Do(Overdrawn(_stories.Repaid, "more"), _stories.End(new DateOnly(2026, 6, 10)));
        loan = _stories.Do(loan, _stories.Repay("typo", "3.00", on));
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("typo"), "typed"));
        loan = _stories.Do(loan, new ProposeWriteOff(Id, _stories.NextId, Admin, on, "gone") { IsEarly = true });
        loan = _stories.Do(loan, new ConfirmProposal(Id, _stories.NextId, Other, on));
        Assert.Equal((LoanStatus.WrittenOff, 6), Standing(loan));
    }

    [Fact]
    public void What_is_owed_again_is_due_after_the_instalments_as_money_reaches_it_last()
    {
        var loan = Overdrawn(_stories.Repaid, "all");
        for (var month = 3; month <= 7; month++) loan = _stories.Do(loan, _stories.Repay($"m{month}", month == 3 ? "220.00" : "109.00", new DateOnly(2026, month, 15)));
        Assert.Equal((LoanStatus.Disbursed, 0, "3.00"), (loan.Status, loan.DaysPastDue, View(loan).OutstandingAmount.ToDecimalString()));
        loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 7, 15)));
        Assert.Equal(5, _stories.Do(loan, _stories.End(new DateOnly(2026, 7, 20))).DaysPastDue);
    }

    [Fact]
    public void What_is_owed_again_is_due_beside_a_rest_within_the_tolerance()
    {
        var loan = _stories.Do(_stories.ShortOfARest, _stories.Repay("more", "3.40", new DateOnly(2026, 3, 1)));
        loan = _stories.Do(loan, _stories.Return("r1", PaymentDirection.Refund, "3.00"));
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("more"), "bounced"));
        foreach (var day in new[] { 15, 16, 21 }) loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 7, day)));
        Assert.Equal((LoanStatus.Disbursed, 5, "3.00"), (loan.Status, loan.DaysPastDue, View(loan).OutstandingAmount.ToDecimalString()));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(8)]
    public void What_is_owed_again_is_asked_for_no_more_within_the_tolerance(int returnedIn)
    {
        var repaid = _stories.Do(_stories.DisbursedUnder(Terms with { ToleranceMinorUnits = 50 }), _stories.Repay("all", "654.00", new DateOnly(2026, 2, 1)));
        var loan = _stories.Do(repaid, _stories.Repay("more", "3.00", new DateOnly(2026, 2, 2)));
        loan = _stories.Do(loan, _stories.Return("r1", PaymentDirection.Refund, "3.00") with { On = new DateOnly(2026, returnedIn, 1) });
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("more"), "bounced"));
        loan = _stories.Do(loan, _stories.Repay("part", "2.60", new DateOnly(2026, 3, 5)));
        _stories.Unchanged(loan, _stories.End(new DateOnly(2026, 7, 14)));
        loan = _stories.Do(loan, _stories.End(new DateOnly(2026, 8, 1)));
        Assert.Equal((LoanStatus.Repaid, "0.00"), (loan.Status, View(loan).OutstandingAmount.ToDecimalString()));
        Assert.Equal(Kesh("0.40"), Assert.Single(_stories.Events.OfType<LoanEvents.RestWaived>()).Amount);
        // The funds do not get it, and what bounces later is owed whole.
        Assert.Equal(Kesh("0.40"), loan.Notices.Last(notice => notice.Kind == NoticeKind.Overdrawn).Overdrawn);
        loan = _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From("part"), "bounced"));
        Assert.Equal((LoanStatus.Disbursed, "3.00"), (loan.Status, View(loan).OutstandingAmount.ToDecimalString()));
    }

    [Fact]
    public void The_funds_hear_what_is_owed_again_and_other_notices_keep_their_numbers()
    {
        var loan = _stories.Do(Overdrawn(_stories.Repaid, "more"), _stories.Repay("again", "3.00", new DateOnly(2026, 3, 5)));
        Assert.Equal([(-1, Kesh("3.00")), (-2, Kesh("0.00"))], loan.Notices.Where(notice => notice.Kind == NoticeKind.Overdrawn).Select(notice => (notice.Number, notice.Overdrawn!.Value)));
        Assert.Equal([0, 1, 2, 3], loan.Notices.Where(notice => notice.Kind != NoticeKind.Overdrawn).Select(notice => notice.Number));
    }

    [Fact]
    public void A_return_counts_once_and_with_other_content_is_a_conflict()
    {
        var register = _stories.Return("b1", PaymentDirection.CashBack, "12.00");
        var loan = _stories.Do(_stories.Repaid, register);
        _stories.Unchanged(loan, register);
        Assert.Equal(Codes.Conflict, _stories.Refused(loan, register with { On = register.On.AddDays(1) }).Code);
        var reverse = new ReverseReturn(Id, _stories.NextId, Admin, PaymentKey.From("b1"), "number unknown");
        loan = _stories.Do(loan, reverse);
        Assert.Equal("12.00", View(loan).CashBackDue.ToDecimalString());
        _stories.Unchanged(loan, reverse);
        Assert.Equal(Codes.Conflict, _stories.Refused(loan, register).Code);
        Assert.Equal(Codes.NotFound, _stories.Refused(loan, reverse with { PaymentKey = PaymentKey.From("x") }).Code);
    }

    [Fact]
    public void A_return_of_nothing_of_other_money_too_early_or_in_no_such_direction_is_refused()
    {
        var register = _stories.Return("b1", PaymentDirection.CashBack, "12.00");
        foreach (var wrong in new[]
        {
            register with { Amount = Kesh("0.00") }, register with { Amount = Kesh("-1.00") }, register with { On = PaidOutOn.AddDays(-1) },
            register with { Amount = Money.Parse("12.00", Currency.Parse("USD")) }, register with { Direction = PaymentDirection.Repayment },
        })
            Assert.Equal(Codes.Validation, _stories.Refused(_stories.Repaid, wrong).Code);
        Assert.Equal(Codes.IllegalState, _stories.Refused(_stories.Signed, register).Code);
    }

    /// <summary>3.00 beyond what was owed went back, and then a payment bounced.</summary>
    private Loan Overdrawn(Loan repaid, string bounced)
    {
        var loan = _stories.Do(repaid, _stories.Repay("more", "3.00", new DateOnly(2026, 3, 1)));
        loan = _stories.Do(loan, _stories.Return("r1", PaymentDirection.Refund, "3.00"));
        return _stories.Do(loan, new ReverseRepayment(Id, _stories.NextId, Admin, PaymentKey.From(bounced), "bounced"));
    }

    private static (LoanStatus?, int) Standing(Loan loan) => (loan.Status, loan.DaysPastDue);

    /// <summary>5 % of 600.00 in six parts.</summary>
    private Loan Community() => _stories.DisbursedUnder(Terms with { RiskDepositRate = RateE4.FromPercent(5) });

    private static LoanView View(Loan loan) => LoanViews.Of(loan);
}
