using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Tests.Lending;

public sealed class PeriodicRateTests
{
    private static readonly Currency Kes = Currency.Parse("KES");

    [Fact]
    public void One_payment_a_period_later_tells_the_rate()
    {
        Assert.Equal(new Rational(1, 10), Rate(100, 110));
        Assert.Equal(Rational.Zero, Rate(100, 50, 50));
        // A third has no twelve decimals: the nearest.
        Assert.Equal(new Rational(333_333_333_333, 1_000_000_000_000), Rate(3, 4));
        Assert.Equal(new Rational(666_666_666_667, 1_000_000_000_000), Rate(3, 5));
    }

    [Fact]
    public void A_plan_that_gives_less_than_it_got_has_no_rate()
    {
        Assert.Null(Rate(100, 99));
        Assert.Null(Rate(0, 10));
        Assert.Null(Rate(1, long.MaxValue));
    }

    [Fact, Slow]
    public void It_is_the_rate_that_is_shown() => Gen.Select(Gen.Long[1_000, 1_000_000_000], Gen.Long[0, 1_000_000].Array[1, 120]).ForAll((principal, interest) =>
    {
        long[] payments = [.. interest.Select(one => one + principal / interest.Length + 1)];
        var shown = EffectiveRate.Solve([new(0, -principal), .. payments.Select((one, at) => new CashFlow(at + 1, one))])!.Value;
        var rate = Rate(principal, payments)!.Value;
        Assert.Equal(shown, (double)rate.Numerator / (double)rate.Denominator, 1e-10 * (1 + shown));
    }, count: 200);

    private static Rational? Rate(long principal, params long[] payments) => PeriodicRate.Of(new Money(principal, Kes), [.. payments.Select(one => new Money(one, Kes))]);
}
