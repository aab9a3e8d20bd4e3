using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

/// <summary>One transfer, SWIFT-7, pays 1,550 of yield and 75,000 of principal.</summary>
public sealed class SharedReferenceTests
{
    private static readonly StatedEntry Yield = Refund("y", 1_550) with { Kind = FundingKind.Yield, Proof = "SWIFT-7" };
    private static readonly StatedEntry Principal = Refund("p", 75_000) with { Proof = "SWIFT-7" };

    private static readonly LedgerFacts Confirmed =
        Nothing.States(Yield, Principal).Writes(Received("y", 1_550)).Writes(Received("p", 75_000));

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    public void A_refused_entry_is_no_version_of_the_entry_that_has_its_reference(bool? isSaid)
    {
        var facts = Nothing.States(Yield, Reverted(Principal) with { WasRefused = isSaid });

        Assert.Equal(("UNCONFIRMED:y", "Yield 1550 Stated"), (facts.Warns(), ItemsOf(facts)));
    }

    [Fact]
    public void The_warnings_that_it_has_caused_are_unfounded_unless_the_other_entry_has_changed_too()
    {
        var facts = Nothing.States(Yield, Reverted(Principal));
        var changed = facts.States(Yield with { Amount = Kes(1_000) }, Reverted(Principal));

        Assert.Equal([true, true, false, true],
            from ledger in (Ledger[])[Ledger.Of(facts), Ledger.Of(changed)]
            from key in (string[])["y", "p"]
            select ledger.IsUnfounded(new(LedgerWarnings.EntryChanged, key)));
    }

    [Fact]
    public void A_refused_payment_was_not_taken_back_whatever_has_its_reference()
    {
        var stated = Nothing.States(Reverted(Payment("twice", 9_000)));

        Assert.Equal("", ItemsOf(stated.States(Reverted(Payment("twice", 9_000)) with { WasRefused = true })));
        Assert.Equal("", ItemsOf(stated.States()));
    }

    [Fact]
    public void After_a_restore_the_lost_yield_is_not_shown_as_the_refused_principal()
    {
        var facts = Nothing.States(Yield).Writes(Received("y", 1_550)).States(Yield, Reverted(Principal));

        Assert.Equal("Yield 1550 Confirmed", ItemsOf(facts.States(Yield)));
        Assert.Equal("Yield 1550 Changed", ItemsOf(facts.States()));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(true)]
    [InlineData(false)]
    public void A_reversal_of_one_part_is_named_and_leaves_the_other_alone_whatever_the_lender_calls_it(bool? isSaid)
    {
        var facts = Confirmed.States(Yield, Reverted(Principal) with { WasRefused = isSaid });

        Assert.Equal(("ENTRY_CHANGED:p", Kes(76_550)), (facts.Warns(), Ledger.Of(facts).Confirmed));
    }

    [Fact]
    public void A_reversal_that_no_statement_has_shown_before_is_named_too() => Assert.Equal(
        "ENTRY_CHANGED:p UNCONFIRMED:y",
        Nothing.States(Yield, Reverted(Principal) with { WasRefused = false }).Warns());

    [Fact]
    public void Both_parts_count_after_a_restore_and_each_is_continued_by_its_own_new_entry()
    {
        var lost = Confirmed.States();
        var again = lost.States(Principal with { Key = new("p2") }, Yield with { Key = new("y2") });

        Assert.Equal("Yield 1550 Changed, Principal 75000 Changed", ItemsOf(lost));
        Assert.Equal(("", Kes(76_550)), (again.Warns(), Ledger.Of(again).Confirmed));
    }

    [Fact]
    public void A_note_of_the_whole_transfer_confirms_both_parts()
    {
        var whole = Received("", 76_300) with
        {
            FundingKey = null,
            Reference = "swift 7",
            Tax = Kes(230),
            Charges = Kes(20),
        };

        var facts = Nothing.Writes(whole).States(Principal, Yield);

        Assert.Equal("Principal 75000 Confirmed, Yield 1550 Confirmed", ItemsOf(facts));
        Assert.Equal([Kes(75_000), Kes(1_300)], Ledger.Of(facts).Items.Select(item => item.Arrival!.Amount));
    }

    private static string ItemsOf(LedgerFacts facts) => string.Join(
        ", ", Ledger.Of(facts).Items.Select(item => $"{item.Kind} {item.Amount.MinorUnits / 100} {item.State}"));
}
