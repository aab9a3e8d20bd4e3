using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Tests.Accounting.AccrualTests;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

/// <summary>On which day the accounts show what was entered late, or corrected.</summary>
public sealed class BookingDayTests
{
    [Fact]
    public void A_reversal_books_all_its_differences_on_its_own_day()
    {
        var loan = ThreeMonths();
        loan.On(Day(2, 15)).Pay("first", "4120");
        loan.Loan = loan.Story.WriteOff(loan.On(Day(9, 15)).Loan, loan.Today);
        var october = loan.On(Day(11, 10)).Journal(Day(10, 31));
        Assert.True(loan.Try(loan.Reversal("first")));
        Assert.Equal(october, loan.Journal(Day(10, 31)));
        Assert.Equal((8000m, 0), (loan.Of(Losses, Day(10, 31)), loan.Of(Loans, Day(10, 31))));
        Assert.Equal((4000m, 120m, 0),
            (loan.Of(Losses, from: loan.Today), loan.Of(Interest, from: loan.Today), loan.Of(Loans)));
    }

    [Theory]
    [InlineData(false, 2, 15)]
    [InlineData(true, 3, 5)]
    public void A_late_entry_counts_from_its_value_date_unless_that_is_closed(bool isClosed, int month, int day)
    {
        var loan = ThreeMonths().On(Day(3, 5));
        loan.Pay("newer", "100");
        if (isClosed)
            loan.Close(Day(2, 28));
        loan.Pay("late", "4120", Day(2, 15));
        Assert.Equal(Day(month, day), loan.Postings(default, loan.Today).Single(one => one.Document == "late").On);
        Assert.Equal(8000, loan.Of(Loans));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_payment_that_is_taken_back_and_entered_again_never_counts_twice(bool isDated)
    {
        var loan = ThreeMonths();
        loan.On(Day(2, 15)).Pay("wrong", "4120");
        Assert.True(loan.On(Day(3, 5)).Try(loan.Reversal("wrong") with { On = isDated ? loan.Today : null }));
        loan.Pay("right", "4120", Day(2, 15));
        Assert.Equal((8000m, 8000m), (loan.Of(Loans, Day(2, 28)), loan.Of(Loans)));
    }

    [Theory]
    [InlineData(false, 4_120)]
    [InlineData(true, 41_200)]
    public void A_wrong_entry_is_corrected_on_its_own_day_unless_that_is_closed(bool isClosed, int inFebruary)
    {
        var loan = ThreeMonths().On(Day(2, 15));
        Assert.True(loan.Try(loan.Story.Repay("wrong", "41200", loan.Today) with { AllowCredit = true }));
        loan.On(Day(3, 2));
        if (isClosed)
            loan.Close(Day(2, 28));
        Assert.True(loan.Try(loan.Reversal("wrong") with { On = Day(2, 15) }));
        loan.Pay("right", "4120", Day(2, 14));
        Assert.Equal((inFebruary, 4_120), (loan.Of(Bank, Day(2, 28), Day(2, 1)), loan.Of(Bank, from: Day(2, 1))));
        Agrees(loan);
    }

    [Fact]
    public void An_early_write_off_that_is_undone_within_its_month_leaves_no_default()
    {
        var loan = ThreeMonths().On(Day(2, 2));
        Assert.True(loan.Try(new LoanCommands.ProposeWriteOff(
            loan.Loan.Id, loan.Story.NextId, Admin, loan.Today, "gone")
        { IsEarly = true }));
        Assert.True(loan.Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));
        Assert.Equal(LoanStatus.Disbursed, loan.Past().GoTo(loan.Today).State.Status);
    }

    [Theory]
    [InlineData(9, 14, 0)]
    [InlineData(9, 15, 0)]
    [InlineData(10, 25, 4_400)]
    public void A_payment_is_posted_alike_whether_it_is_entered_before_or_after_a_write_off_is_undone(
        int month, int day, int recovered)
    {
        var (punctual, late) = (ThreeMonths().On(Day(9, 15)), ThreeMonths().On(Day(9, 15)));
        foreach (var loan in (BookedLoan[])[punctual, late])
            loan.Loan = loan.Story.WriteOff(loan.Loan, loan.Today);
        punctual.On(Day(10, 25)).Pay("found", "4400", Day(month, day));
        // While September is open, the write-off would leave no trace.
        foreach (var loan in month == 10 ? (BookedLoan[])[punctual, late.On(Day(10, 25))] : [])
            loan.Close(Day(9, 30));
        foreach (var loan in (BookedLoan[])[punctual, late])
            Assert.True(loan.On(Day(11, 2)).Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));

        late.Pay("found", "4400", Day(month, day));

        Assert.Equal(punctual.Journal(late.Today), late.Journal(late.Today));
        Assert.Equal(-recovered, late.Of(Recoveries, Day(10, 31)));
        Agrees(late);
    }

    [Fact]
    public void A_write_off_that_an_earlier_release_has_undone_keeps_its_postings()
    {
        var loan = ThreeMonths().On(Day(9, 15));
        loan.Loan = loan.Story.WriteOff(loan.Loan, loan.Today);
        loan.Story.Storing<LoanEvents.WriteOffUndone>(undone => undone with { KeepsRecoveries = false });
        loan.On(Day(10, 2)).Close(Day(9, 30));
        Assert.True(loan.On(Day(11, 2)).Try(loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today)));
        loan.Pay("found", "4400", Day(10, 25));
        Assert.Equal(0, loan.Of(Recoveries, Day(10, 31)));
    }

    [Fact]
    public void A_bounce_that_is_entered_late_frees_the_cash_back_on_the_day_of_the_default()
    {
        var loan = BookedLoan.Lent(Terms with { CashBackRate = RateE4.FromPercent(1) }, "12000", 12, Day(1, 15));
        loan.On(Day(2, 15)).Pay("first", "5000");
        Assert.True(loan.On(Day(6, 2)).Try(loan.Reversal("first") with { On = Day(5, 25) }));
        Assert.Equal([12_000, 0],
            LoanFunds.On([Day(5, 24), Day(5, 31)], loan.Past(), loan.Calendar).Select(funds => funds.SetAside));
    }

    [Theory]
    [InlineData(3, LoanStatus.Disbursed)]
    [InlineData(6, LoanStatus.Defaulted)]
    public void A_mistyped_payoff_that_is_reversed_does_not_end_the_default_before_a_new_plan(
        int month, LoanStatus status)
    {
        var loan = ThreeMonths().On(Day(month, 1));
        loan.Loan = loan.Story.Replanned(loan.Loan, Terms, 6, loan.Today);
        loan.On(Day(month, 9));
        Assert.True(loan.Try(loan.Story.Repay("wrong", "99000", loan.Today) with { AllowCredit = true }));
        Assert.True(loan.Try(loan.Reversal("wrong") with { On = loan.Today }));
        loan.Pay("right", "990");
        Assert.Equal(status, loan.On(Day(month, 10)).Loan.Status);
        Agrees(loan);
    }

    [Fact]
    public void A_mistyped_payoff_that_is_reversed_does_not_end_a_default_while_something_is_overdue()
    {
        var loan = ThreeMonths().On(Day(6, 1));
        Assert.True(loan.Try(loan.Story.Repay("wrong", "42000", loan.Today) with { AllowCredit = true }));
        Assert.True(loan.Try(loan.Reversal("wrong") with { On = loan.Today }));
        loan.Pay("right", "4200");
        Assert.Equal(LoanStatus.Defaulted, loan.On(Day(6, 2)).Loan.Status);
        Agrees(loan);
    }

    [Fact]
    public void A_forgotten_waiver_of_a_loan_that_is_repaid_since_becomes_credit()
    {
        var loan = ThreeMonths().On(Day(2, 15));
        loan.Pay("all", "12360");
        var waiver = new LoanCorrection(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("200") };
        Assert.False(loan.On(Day(2, 20)).Try(loan.Story.Correct(waiver, loan.Today)));
        Assert.True(loan.Try(loan.Story.Correct(waiver with { ValueDate = Day(2, 10) }, loan.Today)));
        Assert.Equal((LoanStatus.Repaid, -200, 200), (loan.Loan.Status, loan.Of(Credit), loan.Of(Losses)));
        Agrees(loan);
    }

    [Fact]
    public void A_default_that_a_mistyped_payment_hid_frees_the_cash_back_after_the_correction()
    {
        var loan = BookedLoan.Lent(Terms with { CashBackRate = RateE4.FromPercent(1) }, "12000", 12, Day(1, 15));
        loan.On(Day(5, 2)).Pay("mistyped", "5000");
        loan.On(Day(5, 20)).Pay("next", "2500");
        Assert.True(loan.On(Day(5, 21)).Try(loan.Reversal("mistyped")));
        var position = LoanPosition.Of(LoanViews.Of(loan.On(Day(5, 22)).Loan));
        Assert.Equal((LoanStatus.Defaulted, 0), (position.Status, position.CashBack.MinorUnits));
        Assert.Equal([12_000, 0],
            LoanFunds.On([Day(5, 1), Day(5, 31)], loan.Past(), loan.Calendar).Select(funds => funds.SetAside));
    }

    [Fact]
    public void Payments_that_are_entered_after_a_false_default_earn_the_cash_back_on_the_day_of_the_last()
    {
        var loan = BookedLoan.Lent(Flat with { CashBackRate = RateE4.FromPercent(1) }, "12000", 3, Day(1, 15));
        loan.On(Day(5, 25));
        foreach (var month in (int[])[2, 3, 4])
            loan.Pay($"in-{month}", "4120", Day(month, 15));
        Assert.Equal((LoanStatus.Repaid, 12_000), (loan.Loan.Status, loan.Loan.CashBack?.MinorUnits));
        Assert.Equal([12_000, 12_000, 12_000],
            LoanFunds.On([Day(4, 14), Day(4, 20), Day(5, 25)], loan.Past(), loan.Calendar).Select(one => one.SetAside));
    }

    [Fact]
    public void A_bounce_takes_the_day_of_the_bank_and_holds_no_other_payment_back()
    {
        var loan = ThreeMonths();
        loan.On(Day(2, 15)).Pay("cheque", "4120");
        Assert.True(loan.On(Day(3, 2)).Try(loan.Reversal("cheque") with { On = Day(2, 20) }));
        loan.Pay("forgotten", "100", Day(2, 17));
        Assert.Equal((4_220m, 100m), (loan.Of(Bank, Day(2, 19), Day(2, 1)), loan.Of(Bank, Day(2, 20), Day(2, 1))));
    }

    [Fact]
    public void A_wrong_payout_leaves_nothing_in_its_open_months()
    {
        var loan = ThreeMonths().On(Day(3, 2));
        var payout = loan.Loan.Disbursement!;
        Assert.True(loan.Try(
            new LoanCommands.ReverseDisbursement(Id, loan.Story.NextId, Admin, payout.PaymentKey, "wrong")
            {
                On = payout.On,
            }));
        Assert.Equal((0m, 0m), (loan.Of(Bank, Day(1, 31)), loan.Of(Allowance, Day(2, 28))));
        Assert.Equal(LoanStatus.Approved, loan.Past().GoTo(loan.Today).State.Status);
    }

    [Theory]
    [InlineData(false, 4_120)]
    [InlineData(true, 0)]
    public void After_a_pause_a_forgotten_payment_reaches_its_month_unless_the_earlier_rules_closed_it(
        bool hasEarlierRules, int inFebruary)
    {
        var loan = ThreeMonths().On(Day(3, 2));
        Assert.True(loan.Try(loan.Story.Correct(
            new(CorrectionKind.Pause) { FromOn = Day(2, 20), UntilOn = loan.Today }, loan.Today)));
        loan.Pay("forgotten", "4120", Day(2, 15));
        loan.Close(Day(2, 28));
        loan.Calendar = loan.Calendar with
        {
            Closings = [loan.Calendar.Closings[0] with { HasEarlierRules = hasEarlierRules }],
        };
        Assert.Equal(inFebruary, loan.Of(Bank, Day(2, 28), Day(2, 1)));
    }

    [Fact, Slow]
    public void Any_loan_agrees_with_its_accounts_and_leaves_closed_months_alone()
    {
        var random = new Random((int)Depth.SeedOfThisTest);
        for (var count = Depth.Pick(15, 60, 1500); count > 0; count--)
        {
            var loan = BookedLoan.Lent(AnyTerms(random), "12000", random.Next(4, 13), Day(1, random.Next(1, 32)));
            var (closedUntil, closed, steps) = (Day(1, 1).AddDays(-1), "", 0);
            while (loan.On(loan.Today.AddDays(random.Next(1, 70))).Today < new DateOnly(2028, 6, 1))
            {
                if (loan.Today.AddDays(-loan.Today.Day) is var end && end > closedUntil && random.Next(2) == 0)
                {
                    closed = loan.Journal(closedUntil = end);
                    loan.Close(end);
                    loan.Calendar = loan.Calendar with
                    {
                        Table = ProvisionTable.Kenya with { SuspendFromDays = random.Next(1, 99) },
                    };
                }
                loan.Try(AnyStep(loan, random, ++steps));
                Assert.Equal(closed, loan.Journal(closedUntil));
                Agrees(loan);
            }
        }
    }

    private static void Agrees(BookedLoan loan)
    {
        var (account, past) = (loan.Loan.Account!.AdvanceTo(loan.Today), loan.Past().GoTo(loan.Today).State);
        Assert.Equal(account.Instalments.ToArray(), past.Account!.AdvanceTo(loan.Today).Instalments.ToArray());
        Assert.Equal(loan.Loan.Status, past.Status);
        var postings = loan.Postings(default, loan.Today);
        var lines = postings.SelectMany(one => one.Lines).ToList();
        // The borrower owed capitalised interest as principal, but the lender gives it up as income.
        var unearned = postings
            .Where(one => one.Text.EndsWith("Capitalised interest written off", StringComparison.Ordinal))
            .Aggregate(account.Zero, (sum, one) => sum + one.Lines.Single(line => line.Account == Interest).Amount);
        Assert.InRange(unearned.MinorUnits, 0, account.IsStopped ? account.Capitalised.MinorUnits : 0);
        Assert.Equal(LoanViews.Of(loan.Loan).WrittenOffPrincipal ?? account.Zero, Sum(Losses) + unearned);
        Assert.Equal(account.IsStopped ? account.Zero : account.PrincipalOn(loan.Today), Sum(Loans));
        var worth = Sum(Loans) + Sum(Accrued) + Sum(Ahead);
        var charges = account.Sum(one => one.UnpaidFee + one.UnpaidPenalty);
        if (account.IsRecalculating)
            Assert.Equal(account.PayoffOn(loan.Today) - charges, worth);
        else if (!account.IsStopped && loan.Today >= account.EndsOn)
            Assert.Equal(account.Outstanding - charges, worth);

        Money Sum(LedgerAccount of) =>
            lines.Where(line => line.Account == of).Aggregate(account.Zero, (sum, line) => sum + line.Amount);
    }

    private static ILoanCommand AnyStep(BookedLoan loan, Random random, int step) => random.Next(12) switch
    {
        0 => loan.Reversal($"p{random.Next(step)}"),
        1 => loan.Reversal($"p{step - random.Next(1, 4)}") with { On = loan.Today.AddDays(-random.Next(200)) },
        2 => loan.Story.Plan(AnyTerms(random), 6),
        3 or 4 => new LoanCommands.ProposeWriteOff(Id, loan.Story.NextId, Admin, loan.Today, "gone"),
        5 => loan.Story.Correct(new(CorrectionKind.UndoWriteOff), loan.Today),
        6 => loan.Story.Correct(
            new(CorrectionKind.Waive) { Charge = (WaivedCharge)random.Next(3), Amount = Kesh("5") }, loan.Today),
        7 => loan.Story.Correct(
            new(CorrectionKind.Pause) { FromOn = loan.Today.AddDays(-50), UntilOn = loan.Today }, loan.Today),
        var kind => loan.Story.Repay($"p{step}", $"{random.Next(1, kind == 8 ? 14_000 : 2500)}",
            loan.Today.AddDays(-random.Next(2) * random.Next(90))) with
        { AllowCredit = true },
    };

    private static LoanTerms AnyTerms(Random random) => Terms with
    {
        Type = (LoanType)random.Next(3),
        GracePeriod = random.Next(3),
        GraceMode = (GraceMode)random.Next(4),
        FeeMode = (FeeMode)random.Next(3),
        PrepaymentMode = (PrepaymentMode)random.Next(3),
        EarlySettlementRebate = (EarlySettlementRebate)random.Next(3),
    };
}
