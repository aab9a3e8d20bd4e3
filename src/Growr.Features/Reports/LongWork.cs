namespace Growr.Features.Reports;

/// <summary>
/// Work that can take longer than a request may. It goes on when its caller has been told to ask again, and the same
/// question then gets its result. An organization's work is done one piece after the other.
/// </summary>
/// <param name="clock">By which a result that nobody fetches is forgotten.</param>
/// <param name="patience">How long a caller waits.</param>
internal sealed class LongWork<T>(TimeProvider clock, TimeSpan patience) : IDisposable
{
    private readonly List<Piece> _pieces = [];
    private readonly CancellationTokenSource _stop = new();

    /// <exception cref="RefusedError">TIMEOUT while the work goes on; RATE_LIMITED.</exception>
    public async Task<T> AwaitAsync(TenantId tenant, string name, Func<CancellationToken, Task<T>> work)
    {
        var piece = Begin(tenant, name, work);
        await EndOfAsync(piece.Work.WaitAsync(patience));
        lock (_pieces)
        {
            if (!piece.Work.IsCompleted)
            {
                piece.IsLate = true;
                throw new RefusedError(
                    new Refusal(Codes.Timeout, "The loans are still being counted. Try again in a minute.")
                    {
                        Retryable = true,
                    });
            }
            _pieces.Remove(piece);
        }
        return await piece.Work;
    }

    /// <summary>The same for a caller without a deadline.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<T> FinishAsync(TenantId tenant, Func<CancellationToken, Task<T>> work)
    {
        var piece = Begin(tenant, name: null, work);
        await EndOfAsync(piece.Work);
        lock (_pieces)
            _pieces.Remove(piece);
        return await piece.Work;
    }

    /// <summary>Returns when nothing runs any more.</summary>
    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        Task all;
        lock (_pieces)
            all = Task.WhenAll(_pieces.ConvertAll(piece => piece.Work));
        await EndOfAsync(all);
    }

    public void Dispose() => _stop.Dispose();

    private Piece Begin(TenantId tenant, string? name, Func<CancellationToken, Task<T>> work)
    {
        lock (_pieces)
        {
            _pieces.RemoveAll(piece => clock.GetUtcNow() > piece.EndedAt + Kept);
            var own = _pieces.FindAll(piece => piece.Tenant == tenant);
            // Only work that was late is joined: other callers get a result that is newer than their question.
            if (own.Find(piece => piece.IsLate && piece.Name == name) is { } begun)
                return begun;
            if (own.Count(piece => piece.EndedAt is null) >= WaitingMax)
                throw new RefusedError(
                    new Refusal(Codes.RateLimited, "Other reports are being counted. Try again in a minute.")
                    {
                        Retryable = true,
                    });
            var (next, before, stop) = (new Piece(tenant, name), own.LastOrDefault()?.Work, _stop.Token);
            next.Work = Task.Run(async () =>
            {
                try
                {
                    await EndOfAsync(before ?? Task.CompletedTask);
                    return await work(stop);
                }
                finally
                {
                    lock (_pieces)
                        next.EndedAt = clock.GetUtcNow();
                }
            });
            _pieces.Add(next);
            return next;
        }
    }

    /// <summary>A fault stays in the task, for the caller who fetches its result.</summary>
    private static async Task EndOfAsync(Task work) =>
        await work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private sealed class Piece(TenantId tenant, string? name)
    {
        public TenantId Tenant => tenant;
        public string? Name => name;
        public Task<T> Work { get; set; } = null!;
        public bool IsLate { get; set; }
        public DateTimeOffset? EndedAt { get; set; }
    }

    private const int WaitingMax = 8;
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(10);
}
