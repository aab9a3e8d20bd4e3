using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Remote;

/// <summary>A lender has quoted 2,000,000 satoshis for 200,000.</summary>
public sealed class QuotedPaymentsTests
{
    private static readonly IntentId Round = new("i.1");

    private static readonly Statement Quoted = Quoting(2_000_000);

    [Theory]
    [InlineData(2_000_000L, 200_000, false)]
    [InlineData(2_000_000L, 199_999, true)]
    [InlineData(1_000_000L, 100_000, false)]
    [InlineData(1_000_000L, 99_999, true)]
    [InlineData(3_000_000L, 200_001, false)]
    [InlineData(3_000_000L, 190_000, true)]
    [InlineData(null, 200_000, false)]
    [InlineData(null, 199_999, true)]
    public void A_payment_must_count_for_its_share_of_the_quote(long? satoshis, long counted, bool isShort) =>
        Assert.Equal(isShort, IsShort(Quoted, Counting(("a", satoshis, counted))));

    [Fact]
    public void A_worse_quote_afterwards_does_not_replace_the_one_that_was_paid() =>
        Assert.True(IsShort(Quoted, Quoting(2_500_000), Counting(("a", 2_000_000, 160_000))));

    [Fact]
    public void A_better_quote_that_was_not_paid_promises_nothing() =>
        Assert.False(IsShort(Quoting(1_600_000), Quoted, Counting(("a", 1_000_000, 100_000))));

    [Fact]
    public void A_quote_holds_once_and_only_for_a_later_payment()
    {
        var first = Counting(("a", 2_000_000, 200_000));
        var cheap = Counting(("a", 2_000_000, 1));

        Assert.False(IsShort(Quoted, Quoted, first, Counting(("a", 2_000_000, 200_000), ("b", 2_000_000, 150_000))));
        Assert.False(IsShort(cheap, Quoted, cheap));
    }

    [Fact]
    public void A_corrected_entry_ends_the_shortfall() =>
        Assert.False(IsShort(Quoted, Counting(("a", 2_000_000, 160_000)), Counting(("a", 2_000_000, 200_000))));

    private static bool IsShort(params Statement[] oldestFirst) => oldestFirst
        .Aggregate(QuotedPayments.Of(oldestFirst[^1]), (payments, statement) => payments.After(statement))
        .AreShortIn(oldestFirst[^1]);

    private static Statement Quoting(long satoshis) => Stating(
        new(Round, IntentStatus.Signed) { Quote = new(Kes(200_000), TokenAmount.Satoshis(satoshis), default) }, []);

    private static Statement Counting(params (string Key, long? Satoshis, long Amount)[] payments)
    {
        var seen = payments.Where(one => one.Satoshis is not null).Select(one =>
            new StatedPayment($"REF {one.Key}", TokenAmount.Satoshis(one.Satoshis!.Value), SeenState.Counted, 3, 3));
        return Stating(
            new(Round, IntentStatus.Funded) { Payments = [.. seen] },
            [.. payments.Select(one => Payment(one.Key, one.Amount) with { IntentId = Round, Receipt = "signed" })]);
    }

    private static Statement Stating(StatedIntent intent, StatedEntry[] entries) => new()
    {
        Organization = "lender",
        Investor = "fund",
        IssuedAtSeconds = 0,
        Version = 1,
        Project = JsonSerializer.SerializeToElement(new { key = "goats", name = "Goats", currency = "KES" }),
        Intents = [intent],
        Entries = entries,
    };
}
