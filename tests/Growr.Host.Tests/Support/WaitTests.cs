namespace Growr.Host.Tests.Support;

public sealed class WaitTests
{
    [Fact]
    public async Task A_wait_that_fails_reports_its_condition_the_last_value_and_the_log()
    {
        var late = await Assert.ThrowsAsync<TimeoutException>(() => Wait.PollAsync(
            () => Task.FromResult("starting"), _ => false, () => "The disk is full.", "it is ready", TimeSpan.Zero));
        Assert.Equal("Waited 0 s until it is ready. Last seen: starting\nThe disk is full.", late.Message);
    }

    [Fact]
    public async Task A_failed_assertion_is_repeated_and_another_fault_is_not()
    {
        var looks = 0;
        await Assert.ThrowsAsync<FormatException>(() => Wait.UntilPassesAsync(() =>
        {
            Assert.True(++looks >= 3);
            throw new FormatException();
        }));
        Assert.Equal(3, looks);
    }
}
