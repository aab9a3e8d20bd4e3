using Growr.Node.Outbound;

namespace Growr.Host.Tests.Node.Outbound;

public sealed class HostConnectionTests
{
    private static readonly TimeSpan Never = TimeSpan.FromHours(1);

    [Fact]
    public async Task An_address_that_leads_nowhere_keeps_nobody_from_the_next()
    {
        var nowhere = new TaskCompletionSource<Connection>();
        var made = await HostConnection.FirstAsync(
            ["nowhere", "there"],
            (way, _) => way == "there" ? Task.FromResult(new Connection(way)) : nowhere.Task,
            TimeSpan.FromMilliseconds(1),
            default
        );
        Assert.Equal("there", made.Way);
        // What comes too late is closed.
        var late = new Connection("nowhere");
        nowhere.SetResult(late);
        await late.Closed.Task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        Assert.False(made.Closed.Task.IsCompleted);
    }

    [Fact]
    public async Task An_address_that_refuses_is_followed_by_the_next_at_once_and_the_last_one_says_why()
    {
        var made = await HostConnection.FirstAsync(
            ["a", "b"],
            (way, _) =>
                way == "b"
                    ? Task.FromResult(new Connection(way))
                    : Task.FromException<Connection>(new IOException(way)),
            Never,
            default
        );
        Assert.Equal("b", made.Way);
        Assert.Equal(
            "b",
            (
                await Assert.ThrowsAsync<IOException>(() =>
                    HostConnection.FirstAsync(
                        ["a", "b"],
                        (way, _) => Task.FromException<Connection>(new IOException(way)),
                        Never,
                        default
                    )
                )
            ).Message
        );
    }

    [Fact]
    public async Task Whoever_asks_may_give_up()
    {
        using var stop = new CancellationTokenSource();
        var opening = HostConnection.FirstAsync(
            ["a", "b"],
            async (_, end) =>
            {
                await stop.CancelAsync();
                await Task.Delay(Timeout.Infinite, end);
                return new Connection("a");
            },
            Never,
            stop.Token
        );
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => opening);
    }

    private sealed record Connection(string Way) : IDisposable
    {
        public TaskCompletionSource Closed { get; } = new();

        public void Dispose() => Closed.TrySetResult();
    }
}
