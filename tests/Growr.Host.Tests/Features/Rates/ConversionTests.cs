using System.Numerics;
using Growr.Actors.Common;

namespace Growr.Host.Tests.Features.Rates;

public sealed class ConversionTests
{
    private static readonly Currency Kes = Currency.Parse("KES");

    [Theory]
    [InlineData("BTC", "50000", 8, "SAT", "50000")]
    [InlineData("BTC", "50000", 8, "MSAT", "50000000")]
    [InlineData("BTC", "50000", 8, "BTC", "0.00050000")]
    [InlineData("RBTC", "19999999999", 18, "SAT", "1")]
    [InlineData("RBTC", "1", 18, "RBTC", "0.00000000")]
    [InlineData("USDT0", "12509999", 6, "USD", "12.50")]
    [InlineData("DOC", "12500000000000000000", 18, "DOC", "12.50")]
    [InlineData("BTC", "1", 8, "USD", null)]
    [InlineData("DOC", "1", 18, "SAT", null)]
    public void The_same_money_needs_no_source(string token, string units, int digits, string code, string? worth) =>
        Assert.Equal(worth, ExchangeRate.Fixed(token, Currency.Parse(code), default)
            ?.WorthRoundingDown(new(token, units, digits))?.ToDecimalString());

    [Fact]
    public void A_payer_is_asked_for_the_least_that_is_enough()
    {
        var random = new Random(Depth.Seed);
        for (var round = 0; round < 300; round++)
        {
            var price = new Rational(random.NextInt64(1, long.MaxValue >> 20), random.Next(1, int.MaxValue));
            var (rate, digits) = (ExchangeRate.Of("BTC", Kes, price, "", default)!, random.Next(19));
            var owed = new Money(random.NextInt64(1, long.MaxValue >> random.Next(1, 60)), Kes);
            var (asked, step) = (rate.TokensRoundingUp(owed, digits), BigInteger.Pow(10, Math.Max(0, digits - 8)));
            Assert.True(rate.WorthRoundingDown(asked) >= owed);
            Assert.True(rate.WorthRoundingDown(TokenAmount.Of("BTC", asked.Count() - step, digits)) < owed);
        }
    }

    [Fact]
    public void What_money_cannot_hold_has_no_worth_and_a_rate_prices_only_its_pair()
    {
        var rate = new ExchangeRate("DOC", Kes, "129.5", "", default);
        Assert.Null(rate.WorthRoundingDown(TokenAmount.Of("USDT0", BigInteger.Pow(2, 256) - 1, 6)));
        Assert.Throws<ArgumentException>(() => rate.WorthRoundingDown(TokenAmount.Satoshis(1)));
        Assert.Throws<ArgumentException>(() => rate.TokensRoundingUp(new(1, Currency.Parse("UGX")), 6));
    }

    [Theory]
    [InlineData("11,000,000.50", "11000000.5")]
    [InlineData("11 000 000", "11000000")]
    [InlineData("0,925", "0.925")]
    [InlineData("129.1250", "129.125")]
    [InlineData("3.700", null)]
    [InlineData("0.00", null)]
    [InlineData("-5", null)]
    [InlineData("1e7", null)]
    [InlineData("", null)]
    public void A_typed_price_needs_a_single_reading(string typed, string? value) =>
        Assert.Equal(value, ExchangeRate.Typed("BTC", Kes, typed, default)?.Value);
}
