using System.CommandLine;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

public sealed class CheckedClockTests
{
    private readonly TestClock _right = new();

    [Theory]
    [InlineData(1, true, false)]
    [InlineData(2, true, true)]
    [InlineData(32, true, true)]
    [InlineData(-9_000, true, false)]
    [InlineData(365, false, false)]
    public void A_lending_node_keeps_its_own_time_after_a_jump_of_over_a_day(int days, bool lends, bool isInDoubt)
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
    public void Days_that_pass_are_no_jump()
    {
        var (_, clock) = Begin(lends: true);
        _right.Advance(TimeSpan.FromDays(40));
        Assert.False(clock.IsInDoubt);
    }

    [Theory]
    [InlineData(4, false, false)]
    [InlineData(5, false, true)]
    [InlineData(1, true, false)]
    [InlineData(2, true, true)]
    public void A_start_accepts_a_weekend_off_unless_the_node_ended_in_doubt(int days, bool wasInDoubt, bool isInDoubt)
    {
        var clock = new CheckedClock(_right);
        clock.Begin(_right.GetUtcNow().AddDays(-days), () => true, wasInDoubt);
        Assert.Equal(isInDoubt, clock.IsInDoubt);
    }

    [Fact]
    public void A_machine_that_starts_in_the_past_may_set_its_clock_to_the_end_of_its_time_off()
    {
        var machine = new MachineClock { Right = _right, DaysAhead = -9_000 };
        var clock = new CheckedClock(machine);
        clock.Begin(_right.GetUtcNow(), () => true);
        machine.DaysAhead = 3;
        Assert.Equal(machine.GetUtcNow(), clock.GetUtcNow());
    }

    [Theory, InlineData(42), InlineData(400)]
    public void An_old_confirmation_does_not_cover_a_new_jump(int days)
    {
        var (machine, clock) = Begin(lends: true);
        machine.DaysAhead = 40;
        var confirmed = machine.GetUtcNow();
        clock.Accept(confirmed);
        Assert.Equal(confirmed, clock.GetUtcNow());
        machine.DaysAhead = days;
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
