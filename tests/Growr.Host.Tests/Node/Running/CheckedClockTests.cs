using System.CommandLine;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class CheckedClockTests
{
    private readonly TestClock _right = new();

    [Theory]
    [InlineData(31, true, false)]
    [InlineData(32, true, true)]
    [InlineData(-9_000, true, false)]
    [InlineData(365, false, false)]
    public void A_lending_node_keeps_its_own_time_after_a_jump_of_over_31_days(int days, bool lends, bool isInDoubt)
    {
        var (machine, clock) = Begin(lends);
        machine.DaysAhead = days;
        Assert.Equal(isInDoubt, clock.IsInDoubt);
        _right.Advance(TimeSpan.FromHours(5));
        Assert.Equal(isInDoubt ? _right.GetUtcNow() : machine.GetUtcNow(), clock.GetUtcNow());
        machine.DaysAhead = 0;
        Assert.False(clock.IsInDoubt);
    }

    [Fact]
    public void An_old_confirmation_does_not_cover_a_new_jump()
    {
        var (machine, clock) = Begin(lends: true);
        machine.DaysAhead = 40;
        var confirmed = machine.GetUtcNow();
        clock.Accept(confirmed);
        Assert.Equal(confirmed, clock.GetUtcNow());
        machine.DaysAhead = 400;
        clock.Accept(confirmed);
        Assert.Equal(confirmed, clock.GetUtcNow());
    }

    [Fact]
    public async Task The_option_takes_only_a_date()
    {
        using var folder = new TestFolder();
        var command = new Command("run");
        TodayOption.AddTo(command);
        Assert.Equal(new DateOnly(2027, 3, 1), TodayOption.Read(command.Parse("--today 2027-03-01")).Today);
        (await InProcess.RunAsync("run", "--data", folder.Path, "--today", "1.3.2027"))
            .Fails("YYYY-MM-DD", UserError.Usage);
    }

    private (MachineClock, CheckedClock) Begin(bool lends)
    {
        var machine = new MachineClock { Right = _right };
        var clock = new CheckedClock(machine);
        clock.Begin(_right.GetUtcNow(), () => lends);
        return (machine, clock);
    }
}
