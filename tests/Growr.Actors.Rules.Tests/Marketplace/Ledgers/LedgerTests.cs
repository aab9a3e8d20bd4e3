using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

public sealed class LedgerTests
{
    private static readonly LedgerFacts Refunded = Nothing.States(Refund("r", 4_000));

    [Fact]
    public void A_refund_is_only_stated_until_amount_tax_and_charges_add_up_to_it()
    {
        Assert.Equal(("UNCONFIRMED:r", Kes(4_000), Kes(0)),
            (Refunded.Warns(), Ledger.Of(Refunded).Stated, Ledger.Of(Refunded).Confirmed));
        var less = Refunded.Writes(Received("r", 3_300) with { Tax = Kes(600) });
        Assert.Equal(("DISPUTED:r", Kes(3_900)), (less.Warns(), Ledger.Of(less).Confirmed));

        var whole = less.Writes(Received("r", 3_300) with { Tax = Kes(600), Charges = Kes(100) });

        Assert.Equal(("", Kes(0), Kes(4_000)), (whole.Warns(), Ledger.Of(whole).Stated, Ledger.Of(whole).Confirmed));
    }

    [Theory]
    [InlineData(FundingKind.Yield, 600, 3_400)]
    [InlineData(FundingKind.Yield, -600, 4_000)]
    [InlineData(FundingKind.Yield, 4_000, 4_000)]
    [InlineData(FundingKind.Principal, 600, 4_000)]
    public void Stated_tax_lowers_the_transfer_unless_it_cannot_be_true(FundingKind kind, long tax, long transferred)
    {
        var taxed = Nothing.States(Refund("r", 4_000) with { Kind = kind, WithheldTax = Kes(tax) });
        Assert.Equal(Kes(transferred), Assert.Single(Ledger.Of(taxed).Items).Transferred());
    }

    [Fact]
    public void A_lender_who_begins_to_state_the_tax_has_changed_no_entry()
    {
        var paid = Refund("r", 4_000) with { Kind = FundingKind.Yield };
        var confirmed = Nothing.States(paid).Writes(Received("r", 3_400) with { Tax = Kes(600) });
        Assert.Equal("", confirmed.States(paid with { WithheldTax = Kes(600) }).Warns());
    }

    [Fact]
    public void A_dispute_lasts_until_the_entry_is_reverted_or_confirmed()
    {
        var disputed = Refunded.Writes(Dispute("r"));
        Assert.Equal(("DISPUTED:r", Kes(0)), (disputed.Warns(), Ledger.Of(disputed).Stated));
        Assert.Equal("", disputed.States(Reverted(Refund("r", 4_000))).Warns());
        Assert.Equal("", disputed.Writes(Received("r", 4_000)).Warns());
    }

    [Fact]
    public void A_payment_is_on_its_way_at_once_and_not_booked_after_seven_days()
    {
        var sent = Nothing.Writes(Paid(50_000, "FT 1"));
        Assert.Equal(Kes(50_000), Ledger.Of(sent).OnItsWay);
        Assert.Equal("", (sent with { Today = Day.AddDays(6) }).Warns());
        Assert.Equal("NOT_BOOKED:1", (sent with { Today = Day.AddDays(7) }).Warns());
        Assert.Empty(Ledger.Of(sent.Writes(Paid(0, "FT 1") with { Replaces = "1" })).Items);
    }

    [Theory]
    [InlineData("ft-1", 50_000, 5, "Booked")]
    [InlineData("ft-1", 50_000, 40, "Disputed")]
    [InlineData("the bank's own", 50_000, 3, "Booked")]
    [InlineData("FT 1", 49_950, 3, "Disputed")]
    [InlineData("an earlier one", 50_000, -2, "Booked OnItsWay")]
    [InlineData("another", 30_000, 3, "OnItsWay Booked")]
    public void A_payment_fits_an_entry_by_its_reference_or_by_amount_and_day(
        string proof, long amount, int days, string states)
    {
        var booked = Nothing.Writes(Paid(50_000, "FT 1"))
            .States(Payment("p", amount) with { Proof = proof, ValueDate = Day.AddDays(days) });
        Assert.Equal(states, string.Join(' ', Ledger.Of(booked).Items.Select(item => item.State)));
    }

    [Theory]
    [InlineData(-2, "DISPUTED:p DISPUTED:r")]
    [InlineData(-1, "")]
    [InlineData(5, "")]
    [InlineData(6, "DISPUTED:p DISPUTED:r")]
    public void Days_that_no_bank_explains_are_a_difference(int daysUnderWay, string told) => Assert.Equal(told, Nothing
        .States(Payment("p", 9_000), Refund("r", 4_000))
        .Writes(Paid(9_000, "REF p") with { On = Day.AddDays(-daysUnderWay) })
        .Writes(Received("r", 4_000) with { On = Day.AddDays(daysUnderWay) }).Warns());

    [Theory]
    [InlineData(-30, 50_000)]
    [InlineData(30, 50_000)]
    [InlineData(3, 49_950)]
    public void A_note_that_may_be_an_entry_under_another_reference_is_named_at_once(int days, long amount)
    {
        var (payment, refund) = (Payment("p", amount), Refund("r", amount));
        var (sent, came) = (Paid(50_000, "FT 1"), Received("", 50_000) with { FundingKey = null, Reference = "FT 2" });
        var facts = Nothing.Writes(sent).Writes(came)
            .States(payment with { ValueDate = Day.AddDays(days) }, refund with { ValueDate = Day.AddDays(days) });
        Assert.Equal("MAYBE_TWICE:1 MAYBE_TWICE:2 UNCONFIRMED:r", facts.Warns());

        var one = Ledger.Of(facts.Writes(sent with { Reference = payment.Proof, Replaces = "1" })
            .Writes(came with { Reference = refund.Proof, Replaces = "2" }));
        var two = facts.Writes(Paid(amount, "REF p") with { On = Day.AddDays(days) })
            .Writes(Received("r", amount) with { On = Day.AddDays(days) });

        Assert.Equal([Kes(50_000), Kes(-50_000)], one.Moves().Select(move => move.Change));
        Assert.Equal(("", 4), (two.Warns(), Ledger.Of(two).Moves().Count()));
    }

    [Fact]
    public void A_line_is_at_most_a_week_before_the_contract_or_the_first_entry()
    {
        var (signed, early) = (Nothing with { SignedOn = Day }, Paid(1, "FT 1") with { On = Day.AddDays(-8) });
        Assert.Equal("on", signed.RefusalOf(early)?.Field);
        Assert.Equal("on", signed.RefusalOf(early with { Kind = LineKind.Valued })?.Field);
        Assert.Null(signed.RefusalOf(early with { On = Day.AddDays(-7) }));
        Assert.Null(signed.States(Payment("p", 1) with { ValueDate = Day.AddDays(-1) }).RefusalOf(early));
    }

    [Fact]
    public void A_confirmation_is_at_most_a_tenth_above_its_entry_or_what_was_confirmed_before()
    {
        Assert.Equal("amount", Refunded.RefusalOf(Received("r", 4_000) with { Tax = Kes(401) })?.Field);
        Assert.Equal("DISPUTED:r", Refunded.Writes(Received("r", 4_400)).Warns());
        Assert.Null(Refunded.Writes(Received("r", 4_000)).States(Refund("r", 400)).RefusalOf(Received("r", 4_000)));
    }

    [Fact]
    public void A_year_in_which_more_was_noted_than_was_owed_closes_at_zero_and_adds_up()
    {
        var facts = Nothing.States(Payment("p", 5_000)).Writes(Received("", 40_000) with { FundingKey = null });

        var year = LedgerYear.Of(Ledger.Of(facts), 2026, null, null);

        Assert.Equal((Kes(5_000), Kes(40_000), Kes(35_000), Kes(0)),
            (year.PaidIn, year.Received, year.Valuation, year.Closing));
    }

    [Fact]
    public void A_refund_that_a_restore_has_lost_is_named_and_counts_until_it_is_made_again()
    {
        var lost = Nothing.States(Refund("big", 20_000)).Writes(Received("big", 20_000))
            .States(Refund("small", 1_000)).Writes(Received("small", 1_000));
        Assert.Equal(("ENTRY_CHANGED:big", Kes(21_000)), (lost.Warns(), Ledger.Of(lost).Confirmed));

        var again = lost.States(Refund("small", 1_000), Refund("big", 20_000) with { Key = new("new") });

        Assert.Equal(("", Kes(21_000)), (again.Warns(), Ledger.Of(again).Confirmed));
    }

    [Fact]
    public void A_reverted_refund_is_named_until_the_investor_says_whether_it_came()
    {
        var reverted = Refunded.States(Reverted(Refund("r", 4_000)));
        Assert.Equal("ENTRY_CHANGED:r", reverted.Warns());
        Assert.Equal("", reverted.Writes(Received("r", 0)).Warns());
        Assert.Equal("DISPUTED:r", reverted.Writes(Received("r", 4_000)).Warns());
    }

    [Fact]
    public void Another_day_or_kind_of_a_confirmed_entry_needs_a_new_line()
    {
        var agreed = Nothing.States(Payment("p", 9_000), Refund("r", 4_000)).Writes(Received("r", 4_000));
        var altered = agreed.States(
            Payment("p", 9_000) with { ValueDate = Day.AddDays(-9) },
            Refund("r", 4_000) with { Kind = FundingKind.Yield });
        Assert.Equal("ENTRY_CHANGED:p ENTRY_CHANGED:r", altered.Warns());
        Assert.Equal("", altered.Writes(Received("p", 0)).Writes(Received("r", 4_000)).Warns());
    }

    [Fact]
    public void Money_that_fits_no_contract_is_owed_back_until_its_return_is_confirmed()
    {
        var second = Payment("b", 50_000) with { Status = FundingRowStatus.Unmatched };
        var waiting = Nothing.States(Payment("a", 30_000), second);
        var sentBack = waiting.States(Payment("a", 30_000), Reverted(second));
        var back = sentBack.Writes(Received("b", 49_900) with { Charges = Kes(100) });

        Assert.Equal(("", Kes(50_000)), (waiting.Warns(), Ledger.Of(waiting).OwedBack));
        Assert.Equal(("TAKEN_BACK:b ENTRY_CHANGED:b", Kes(50_000)), (sentBack.Warns(), Ledger.Of(sentBack).OwedBack));
        Assert.Equal(("", Kes(0), Kes(0)), (back.Warns(), Ledger.Of(back).OwedBack, Ledger.Of(back).Confirmed));
    }

    [Fact]
    public void Money_that_came_and_has_no_entry_after_seven_days_is_not_stated()
    {
        var came = Nothing.Writes(Received("", 4_000) with { FundingKey = null });
        var on = came.Lines[0].On;
        Assert.Equal("", (came with { Today = on.AddDays(6) }).Warns());
        Assert.Equal("NOT_STATED:1", (came with { Today = on.AddDays(7) }).Warns());
        Assert.Equal("", (came.States(Refund("r", 4_000)) with { Today = on.AddDays(7) }).Warns());
    }

    [Fact]
    public void A_refund_without_an_entry_is_not_taken_for_the_return_of_a_payment_that_was_only_mistyped()
    {
        var corrected = Nothing.States(Reverted(Payment("typo", 13_000)), Payment("a", 13_000));
        var came = Received("", 13_000) with { FundingKey = null };
        Assert.Equal("TAKEN_BACK:typo ENTRY_CHANGED:typo NOT_STATED:2",
            (corrected.Writes(Paid(13_000, "REF a")).Writes(came) with { Today = Day.AddDays(7) }).Warns());
        Assert.Equal("", corrected.Writes(came).Warns());
    }

    [Fact]
    public void Money_that_came_before_its_entry_is_counted_once_also_when_it_is_confirmed_again()
    {
        var early = Nothing.Writes(Received("", 4_000) with { FundingKey = null });
        Assert.Equal(ItemState.NotStated, Assert.Single(Ledger.Of(early).Items).State);
        var stated = early.States(Refund("r", 4_000));
        Assert.Equal(("", Kes(4_000)), (stated.Warns(), Ledger.Of(stated).Confirmed));
        Assert.Equal(Kes(4_000), Ledger.Of(stated.Writes(Received("r", 4_000))).Confirmed);
    }

    [Theory]
    [InlineData(true, 167, "")]
    [InlineData(true, 168, "NOT_HEARD:")]
    [InlineData(false, 999, "")]
    public void Silence_counts_after_seven_days_while_capital_is_out(bool isFunded, int hours, string warning) =>
        Assert.Equal(warning, (Nothing with { IsFunded = isFunded, Silence = TimeSpan.FromHours(hours) }).Warns());

    [Fact]
    public void A_bad_line_is_refused_with_its_field()
    {
        var facts = Nothing.States(Payment("p", 9_000), Refund("r", 4_000)).Writes(Paid(700, "FT 1"));
        LedgerLine[] bad =
        [
            Paid(0, "FT 2"), Paid(-1, "FT 2"), Paid(1, "FT 2") with { Amount = new(100, Currency.Parse("UGX")) },
            Received("r", 1) with { Tax = Kes(-1) }, Paid(1, "FT 2") with { On = Day.AddYears(4) }, Paid(700, "ft1"),
            Dispute("unknown"), Received("p", 9_000), Paid(1, "FT 2") with { Replaces = "9" },
            new("", LineKind.Valued, Kes(1), Day) { Replaces = "1" },
        ];
        Assert.Equal("amount amount amount tax on reference fundingKey fundingKey replaces replaces",
            string.Join(' ', bad.Select(line => facts.RefusalOf(line)?.Field)));
    }

    [Fact]
    public void A_year_goes_from_its_opening_to_its_closing_value_and_a_write_off_ends_an_own_valuation()
    {
        var (next, none) = (Day.AddYears(1), Kes(0));
        var refund = Refund("r", 55_850) with { ValueDate = next };
        var facts = Nothing.States(Payment("p", 100_000), refund)
            .Writes(new("", LineKind.Valued, Kes(60_000), Day.AddMonths(9)))
            .Writes(Received("r", 55_000) with { On = next, Tax = Kes(800), Charges = Kes(50) });
        var first = Earned.Of([Payment("p", 100_000)], owed: Kes(104_000), lost: none);
        var second = Earned.Of(facts.Entries, owed: none, lost: Kes(50_983));

        var (one, two) = (LedgerYear.Of(Ledger.Of(facts), 2026, null, first),
            LedgerYear.Of(Ledger.Of(facts), 2027, first, second));

        Assert.Equal([0, 100_000, 0, 0, 0, 4_000, 0, -44_000, 60_000], FiguresOf(one));
        Assert.Equal([60_000, 0, 55_000, 800, 50, 2_833, 50_983, 44_000, 0], FiguresOf(two));

        static IEnumerable<long> FiguresOf(LedgerYear year) => new[]
        {
            year.Opening, year.PaidIn, year.Received, year.Tax, year.Charges, year.Yield, year.Losses, year.Valuation,
            year.Closing,
        }.Select(amount => amount.MinorUnits / 100);
    }
}
