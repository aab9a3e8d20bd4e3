using System.Threading.Channels;
using Growr.Web.Api.Live;

namespace Growr.Host.Tests.Features.Live;

public sealed class LiveSourceTests
{
    [Fact]
    public async Task No_value_is_fetched_before_the_one_before_was_done_with()
    {
        using var turn = new SemaphoreSlim(1);
        var (fetched, taken) = (0, Channel.CreateUnbounded<object?>());
        using var subscription = new LiveSource(Numbers(), turn).Subscribe(new Taker(taken.Writer));
        for (var i = 1; i <= 3; i++)
        {
            Assert.Equal(i, await taken.Reader.ReadAsync(TestContext.Current.CancellationToken));
            Assert.Equal(i, fetched);
            turn.Release();
        }

        async IAsyncEnumerable<object?> Numbers()
        {
            while (true)
            {
                await Task.Yield();
                yield return ++fetched;
            }
        }
    }

    [Fact]
    public async Task What_fails_is_told()
    {
        using var turn = new SemaphoreSlim(1);
        var taken = Channel.CreateUnbounded<object?>();
        var values = Channel.CreateUnbounded<object?>();
        values.Writer.Complete(new FormatException());
        using var failing = new LiveSource(values.Reader.ReadAllAsync(), turn).Subscribe(new Taker(taken.Writer));
        await Assert.ThrowsAsync<FormatException>(() => taken.Reader.Completion.WaitAsync(TestContext.Current.CancellationToken));
    }

    private sealed class Taker(ChannelWriter<object?> taken) : IObserver<object?>
    {
        public void OnCompleted() => taken.TryComplete();

        public void OnError(Exception error) => taken.TryComplete(error);

        public void OnNext(object? value) => taken.TryWrite(value);
    }
}
