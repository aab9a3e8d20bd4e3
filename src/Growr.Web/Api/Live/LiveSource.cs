namespace Growr.Web.Api.Live;

/// <summary>
/// A stream of values as GraphQL takes it, at the pace of who reads it: the next value is fetched when the one before was written to the
/// client, so nothing piles up behind a slow one.
/// </summary>
internal sealed class LiveSource(IAsyncEnumerable<object?> values, SemaphoreSlim turn) : IObservable<object?>
{
    public IDisposable Subscribe(IObserver<object?> observer)
    {
        var stop = new CancellationTokenSource();
        _ = PumpAsync(observer, stop.Token);
        return new Subscription(stop);
    }

    private async Task PumpAsync(IObserver<object?> observer, CancellationToken stop)
    {
        try
        {
            await turn.WaitAsync(stop);
            await foreach (var value in values.WithCancellation(stop))
            {
                observer.OnNext(value);
                await turn.WaitAsync(stop);
            }
            observer.OnCompleted();
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested) { observer.OnCompleted(); }
        catch (Exception fault) { observer.OnError(fault); }        // the edge: it is told where every other fault is
    }

    private sealed class Subscription(CancellationTokenSource stop) : IDisposable
    {
        public void Dispose() => stop.Cancel();
    }
}
