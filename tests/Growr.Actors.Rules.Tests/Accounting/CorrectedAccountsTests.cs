using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Accounting;

/// <summary>
/// A careless office corrects its mistake, and then has the journal of a careful one. Both lend 40,000 for six months.
/// </summary>
public sealed class CorrectedAccountsTests
{
    private static readonly LoanTerms Offer = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(18),
        DisbursementFeeFixed = Kesh("1360"),
        Penalty = new() { BounceFee = Kesh("500") },
    };

    private readonly BookedLoan _careful = Agreed(), _careless = Agreed();

    private BookedLoan[] Both => [_careful, _careless];

    [Theory]
    [InlineData("03-02", "02-26")]
    [InlineData("02-26", "03-01")]
    [InlineData("02-27", "02-24")]
    [InlineData("02-24", "02-27")]
    public void A_corrected_payout_counts_from_its_right_day(string wrong, string right)
    {
        PayOut(_careful, "right", Day(right));
        PayOut(_careless, "wrong", Day(wrong));
        foreach (var loan in Both)
            loan.On(Day("03-05")).Pay("paid", "1000");

        Correct(_careless.On(Day("04-07")), Day(right), "paid");
        _careless.Pay("again", "1000", Day("03-05"));

        AssertSameJournal();
        Assert.Equal(-38_640, _careless.Of(LedgerAccount.Bank, Day(right), from: Day(right)));
    }

    [Fact]
    public void A_payout_that_belonged_to_another_loan_leaves_no_posting()
    {
        PayOut(_careless, "wrong", Day("02-26"));
        ReversePayout(_careless.On(Day("03-05")));
        Assert.Empty(_careless.Journal(_careless.Today));
    }

    [Fact]
    public void A_bounce_its_fee_a_waiver_and_a_pause_outlast_the_correction_of_the_payout()
    {
        PayOut(_careful, "right", Day("02-26"));
        PayOut(_careless, "wrong", Day("03-02"));
        foreach (var loan in Both)
        {
            Bounce(loan);
            Decide(loan, new(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") });
            Decide(loan, new(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("200") });
            Decide(loan, new(CorrectionKind.Pause) { FromOn = Day("03-20"), UntilOn = Day("04-20") });
        }

        Correct(_careless.On(Day("04-07")), Day("02-26"));

        AssertSameJournal();
        var (careful, careless) = (_careful.Loan.Account!, _careless.Loan.Account!);
        Assert.Equal((Kesh("500"), Kesh("200")), (careless.Penalties, careless.WaivedPrincipal));
        Assert.Equal(careful.Outstanding, careless.Outstanding);
        Assert.Equal(careful.Pauses, careless.Pauses);
        Assert.Equal(careless.Outstanding, _careless.Past().GoTo(_careless.Today).State.Account!.Outstanding);
    }

    [Fact]
    public void What_a_release_before_has_closed_stays_and_the_first_open_month_gets_the_payout()
    {
        PayOut(_careless, "wrong", Day("03-02"));
        Correct(_careless.On(Day("03-05")), Day("02-26"));

        _careless.CloseBeforeUpgrade(Day("02-28"));

        Assert.Empty(_careless.Journal(Day("02-28")));
        Assert.Equal([(Day("03-01"), "right")], MoneyOf(_careless));
    }

    [Fact]
    public void A_month_that_a_release_before_has_closed_still_shows_the_mistakes()
    {
        PayOut(_careless, "wrong", Day("03-02"));
        Correct(_careless.On(Day("03-05")), Day("02-26"));
        _careless.Pay("typo", "9000");
        Reverse(_careless, "typo");

        _careless.On(Day("04-02")).CloseBeforeUpgrade(Day("03-31"));

        var (paidOut, paid) = (Day("03-02"), Day("03-05"));
        Assert.Equal([(paidOut, "wrong"), (paidOut, "wrong"), (paidOut, "right"), (paid, "typo"), (paid, "typo")],
            MoneyOf(_careless));
    }

    [Fact]
    public void A_payout_of_a_closed_month_is_corrected_in_the_first_open_one_and_holds_no_repayment_back()
    {
        PayOut(_careless, "wrong", Day("02-26"));
        _careless.On(Day("03-03")).Close(Day("02-28"));
        var february = _careless.Journal(Day("02-28"));
        _careless.On(Day("04-03")).Pay("first", "1000");
        _careless.On(Day("05-03")).Pay("second", "1000");

        Correct(_careless, Day("02-24"), "first", "second");
        _careless.Pay("again", "1000", Day("04-03"));

        var end = Day("03-31");
        Assert.Equal(february, _careless.Journal(Day("02-28")));
        Assert.Equal([(Day("02-26"), "wrong"), (end, "wrong"), (end, "right"), (Day("04-03"), "again")],
            MoneyOf(_careless));
    }

    [Theory]
    [InlineData("84250", "03-26")]
    [InlineData("7000", "04-02")]
    public void A_mistyped_repayment_leaves_no_posting(string amount, string day)
    {
        Lend();
        _careful.On(Day("04-02")).Pay("right", "7000", Day("03-26"));
        _careless.On(Day("04-02"));
        Assert.True(_careless.Try(_careless.Story.Repay("typo", amount, Day(day)) with { AllowCredit = true }));

        Reverse(_careless, "typo");
        _careless.Pay("right", "7000", Day("03-26"));

        AssertSameJournal();
    }

    [Fact]
    public void A_bounce_that_was_a_mistake_leaves_no_posting()
    {
        Lend();
        _careful.On(Day("03-11")).Pay("cheque", "6373");
        Bounce(_careless);

        _careless.On(Day("04-02")).Pay("again", "6373", Day("03-11"));

        AssertSameJournal();
    }

    [Fact]
    public void Nor_does_one_that_was_entered_for_the_day_of_its_payment()
    {
        Lend();
        _careless.On(Day("03-11")).Pay("cheque", "6373");
        Reverse(_careless, "cheque");
        _careless.Pay("again", "6373");

        var booked = BookedEvent.Of(
            _careless.Story.Events.Select(one => (1L, one)), _careless.Calendar, hasBounced: _ => true);

        Assert.Equal([new("right"), new("again")],
            booked.Select(one => BookedEvent.PaymentOf(one.Event)).OfType<PaymentKey>());
    }

    [Fact]
    public void A_bounce_stays_if_other_money_of_its_amount_is_entered_for_the_same_day()
    {
        Lend();
        Bounce(_careless);
        _careless.On(Day("04-02")).Pay("phone", "6373", Day("03-11"));

        var booked = BookedEvent.Of(_careless.Story.Events.Select(one => (1L, one)), _careless.Calendar,
            transferOf: payment => (PaymentRail.Bank, payment.Value));

        Assert.Single(booked, one => one.Event is LoanEvents.RepaymentReversed);
    }

    [Fact]
    public void A_mistyped_refund_leaves_no_posting()
    {
        Lend();
        foreach (var loan in Both)
            Assert.True(loan.On(Day("03-11")).Try(
                loan.Story.Repay("all", "50000", loan.Today) with { AllowCredit = true }));
        Assert.True(_careless.Try(
            _careless.Story.Return("typo", PaymentDirection.Refund, "900") with { On = Day("03-11") }));

        Assert.True(_careless.On(Day("04-02")).Try(
            new LoanCommands.ReverseReturn(Id, _careless.Story.NextId, Admin, new("typo"), "typo")
            {
                On = Day("03-11"),
            }));

        AssertSameJournal();
    }

    [Fact]
    public void A_waiver_that_is_undone_leaves_no_posting()
    {
        Lend();
        Decide(_careless.On(Day("03-11")),
            new(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("200") });

        Decide(_careless.On(Day("04-02")), new(CorrectionKind.UndoWaiver) { Waiver = 1 });

        AssertSameJournal();
    }

    [Fact]
    public void A_write_off_that_is_undone_in_a_later_month_was_never_a_loss_and_had_no_recoveries()
    {
        Lend();
        Assert.True(_careless.On(Day("03-11")).Try(
            new LoanCommands.ProposeWriteOff(Id, _careless.Story.NextId, Admin, _careless.Today, "gone")
            {
                IsEarly = true,
            }));
        foreach (var loan in Both)
            loan.On(Day("03-26")).Pay("paid", "7000");

        Decide(_careless.On(Day("04-02")), new(CorrectionKind.UndoWriteOff));

        AssertSameJournal();
        Assert.Equal(Kesh("0"), LoanViews.Of(_careless.Past().GoTo(Day("03-31")).State).RecoveredAfterWriteOff);
    }

    [Fact, Slow]
    public void No_correction_changes_a_closed_month_or_parts_the_accounts_from_the_loan()
    {
        var random = new Random((int)Depth.SeedOfThisTest);
        for (var count = Depth.Pick(30, 300, 3000); count > 0; count--)
        {
            var (loan, closedUntil, closed) = (Agreed(), Day("01-31"), "");
            var upgradeAt = random.Next(20);
            for (var step = 0; step < 30; step++)
            {
                loan.On(loan.Today.AddDays(random.Next(1, 12)));
                var end = BookingCalendar.EndOfMonth(closedUntil.AddDays(1));
                if (end < loan.Today && random.Next(4) == 0)
                {
                    var seen = loan.Journal(closedUntil = end);
                    if (step < upgradeAt)
                        loan.CloseBeforeUpgrade(end);
                    else
                        loan.Close(end);
                    closed = step < upgradeAt ? JournalBeforeUpgrade(loan, end) : seen;
                }
                AnyStep(loan, random, $"p{step}");
                Assert.Equal(closed, loan.Journal(closedUntil));
                var owed = loan.Loan.Account is { IsStopped: false } account
                    ? account.PrincipalOn(loan.Today)
                    : Kesh("0");
                Assert.Equal(owed.MinorUnits / 100m, loan.Of(LedgerAccount.Loans));
            }
        }
    }

    /// <summary>Earlier releases posted the open days as they did the closed ones.</summary>
    private static string JournalBeforeUpgrade(BookedLoan loan, DateOnly until)
    {
        var never = loan.Calendar.Closings[^1] with { Until = new(2099, 12, 31), Offset = long.MaxValue };
        var calendar = loan.Calendar with { Closings = loan.Calendar.Closings.Add(never) };
        return new BookedLoan(until) { Story = loan.Story, Loan = loan.Loan, Calendar = calendar }.Journal(until);
    }

    private static void AnyStep(BookedLoan loan, Random random, string key)
    {
        var day = loan.Today.AddDays(-random.Next(2) * random.Next(40));
        var standing = loan.Loan.Receipts.Values.Select(receipt => receipt.Payment).Where(paid => !paid.IsReversed)
            .OrderBy(paid => paid.PaymentKey.Value, StringComparer.Ordinal).ToList();
        var any = loan.Loan.Receipts.Values.Select(receipt => receipt.Payment)
            .MaxBy(paid => paid.PaymentKey.Value, StringComparer.Ordinal);
        switch (loan.Loan.Disbursement, random.Next(10))
        {
            case (null, _):
                loan.Try(new LoanCommands.Sign(Id, loan.Story.NextId, Borrower, Hash, SignatureMethod.Pin));
                loan.Try(loan.Story.PayOut(key) with { Amount = Kesh("38640"), On = day });
                break;
            case ({ } payout, 0 or 1):
                foreach (var paid in standing)
                    Reverse(loan, paid.PaymentKey.Value);
                loan.Try(new LoanCommands.ReverseDisbursement(Id, loan.Story.NextId, Admin, payout.PaymentKey, "Day")
                {
                    On = payout.On,
                    EnteredWrongly = true,
                });
                break;
            case (_, 2) when any is not null:
                loan.Try(loan.Reversal(any.PaymentKey.Value) with { On = random.Next(2) == 0 ? any.On : loan.Today });
                break;
            case (_, 3) when any is not null:
                loan.Try(loan.Story.Repay(key, any.Amount.ToDecimalString(), any.On));
                break;
            case (_, 4 or 5):
                LoanCorrection[] corrections =
                [
                    new(CorrectionKind.ChargeBounceFee) { Payment = any?.PaymentKey },
                    new(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("5"), ValueDate = day },
                    new(CorrectionKind.UndoWaiver) { Waiver = loan.Loan.Account!.Waivers.LastOrDefault()?.Number },
                    new(CorrectionKind.UndoWriteOff),
                ];
                foreach (var correction in corrections.Where(_ => random.Next(2) == 0))
                    loan.Try(loan.Story.Correct(correction, loan.Today));
                break;
            case (_, 6):
                loan.Try(new LoanCommands.ProposeWriteOff(Id, loan.Story.NextId, Admin, loan.Today, "gone")
                {
                    IsEarly = true,
                });
                break;
            default:
                loan.Try(loan.Story.Repay(key, $"{random.Next(1, 9000)}", day));
                break;
        }
    }

    private static DateOnly Day(string day) => DateOnly.ParseExact($"2026-{day}", "O");

    private static BookedLoan Agreed()
    {
        var loan = new BookedLoan(Day("02-23"));
        loan.Loan = loan.Story.Agreed(Offer, "40000", 6, loan.Today);
        return loan.Begin(Day("03-02"));
    }

    private void Lend()
    {
        foreach (var loan in Both)
            PayOut(loan, "right", Day("02-26"));
    }

    private static void PayOut(BookedLoan loan, string key, DateOnly on) =>
        Assert.True(loan.Try(loan.Story.PayOut(key) with { Amount = Kesh("38640"), On = on }));

    private static void Bounce(BookedLoan loan)
    {
        loan.On(Day("03-11")).Pay("cheque", "6373");
        Assert.True(loan.On(Day("03-16")).Try(loan.Reversal("cheque") with { On = loan.Today }));
    }

    private static void Decide(BookedLoan loan, LoanCorrection correction) =>
        Assert.True(loan.Try(loan.Story.Correct(correction, loan.Today)));

    private static void Reverse(BookedLoan loan, string key) =>
        Assert.True(loan.Try(loan.Reversal(key) with { On = loan.Loan.Receipts[new(key)].Payment.On }));

    private static void ReversePayout(BookedLoan loan) => Assert.True(loan.Try(
        new LoanCommands.ReverseDisbursement(Id, loan.Story.NextId, Admin, new("wrong"), "Another day")
        {
            On = loan.Loan.Disbursement!.On,
            EnteredWrongly = true,
        }));

    private static void Correct(BookedLoan loan, DateOnly paidOutOn, params string[] repayments)
    {
        foreach (var key in repayments)
            Reverse(loan, key);
        ReversePayout(loan);
        PayOut(loan, "right", paidOutOn);
    }

    private static IEnumerable<(DateOnly, string)> MoneyOf(BookedLoan loan) => loan.Postings(default, loan.Today)
        .Where(posting => posting.Lines.Any(line => line.Account == LedgerAccount.Bank))
        .Select(posting => (posting.On, posting.Document));

    private void AssertSameJournal()
    {
        var last = Day("04-30");
        Assert.Equal(_careful.On(last).Journal(last), _careless.On(last).Journal(last));
    }
}
