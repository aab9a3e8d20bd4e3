namespace Growr.Features.Live;

/// <summary>Values one by one, from a source that may be left while it still makes the next one: it is told to stop, and ends before it is disposed.</summary>
internal sealed class Pull<T> : IAsyncDisposable
{
    private readonly CancellationTokenSource _left;
    private readonly IAsyncEnumerator<T> _values;
    private Task<bool> _next = Task.FromResult(false);

    public Pull(Func<CancellationToken, IAsyncEnumerable<T>> source, CancellationToken stop)
    {
        _left = CancellationTokenSource.CreateLinkedTokenSource(stop);
        _values = source(_left.Token).GetAsyncEnumerator(_left.Token);
    }

    public T Current => _values.Current;

    /// <summary>Whether there is one more.</summary>
    public Task<bool> NextAsync() => _next = _values.MoveNextAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        await _left.CancelAsync();
        await ((Task)_next).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);      // who left does not want to know
        await _values.DisposeAsync();
        _left.Dispose();
    }
}
