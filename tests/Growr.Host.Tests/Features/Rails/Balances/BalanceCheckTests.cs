using Growr.Features.Rails.Balances;

namespace Growr.Host.Tests.Features.Rails.Balances;

public sealed class BalanceCheckTests
{
    [Fact]
    public void One_reading_that_differs_counts_for_nothing()
    {
        var check = Quiet(900).After(Quiet(400)).After(Quiet(900)).After(Quiet(400));

        Assert.Equal((0, 0), ((int)check.Shortfall, (int)check.Surplus));
        Assert.Equal(700, check.After(Quiet(200)).Shortfall);
    }

    [Fact]
    public void In_a_busy_wallet_the_shortfall_never_exceeds_the_loss_and_ends_as_exactly_that()
    {
        var random = new Random(Depth.Seed);
        var (balance, lost, sums) = (1_000_000, 0, default(ListedSums));
        var check = Quiet(balance);
        for (var reading = 0; reading < 2_000; reading++)
        {
            var (before, loss) = (sums, random.Next(9) == 0 ? random.Next(500) : 0);
            (balance, lost) = (balance - loss, lost + loss);
            Move();
            var read = balance;
            Move();
            check = check.After(BalanceCheck.Of(read, before, sums));
            Assert.True(check.Surplus.IsZero && check.Shortfall <= lost, $"Reading {reading}: {check}");
        }
        var last = BalanceCheck.Of(balance, sums, sums);
        Assert.Equal(lost, check.After(last).After(last).Shortfall);

        void Move()
        {
            var (came, left) = (random.Next(2) * random.Next(900), random.Next(2) * random.Next(900));
            (balance, sums) = (balance + came - left, sums with { In = sums.In + came, Out = sums.Out + left });
        }
    }

    [Theory]
    [InlineData(1_002, 0)]
    [InlineData(1_003, 1)]
    public void Parts_of_a_satoshi_are_no_surplus(int balance, int surplus)
    {
        var sums = new ListedSums(In: 100, Out: 0, UnderWay: 0, Rounding: 2);
        var read = BalanceCheck.Of(balance, sums, sums);

        Assert.Equal(surplus, Quiet(900).After(read).After(read).Surplus);
    }

    private static BalanceCheck Quiet(int balance) => BalanceCheck.Of(balance, default, default);
}
