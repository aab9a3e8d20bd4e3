using System.Diagnostics;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// A <see cref="CoinScan"/> can take longer than a request. It goes on, and the next request for the same wallet gets
/// its answer. Thread-safe.
/// </summary>
/// <param name="patience">How long one request waits.</param>
internal sealed class AwaitedScans(TimeSpan patience)
{
    private static readonly TimeSpan KeptFor = TimeSpan.FromHours(2), Pause = TimeSpan.FromMilliseconds(250);

    private readonly List<Scan> _scans = [];

    /// <returns>Null if there is no answer yet.</returns>
    public async Task<List<WalletCoin>?> FindAsync(
        string wallet, Func<Task<List<WalletCoin>?>> begin, CancellationToken stop)
    {
        for (var waited = Stopwatch.StartNew(); ; await Task.Delay(Pause, stop))
        {
            if (TakeEnded(wallet, begin) is { } scan && await scan.Found.WaitAsync(stop) is { } coins) return coins;
            if (waited.Elapsed >= patience) return null;
        }
    }

    private Scan? TakeEnded(string wallet, Func<Task<List<WalletCoin>?>> begin)
    {
        lock (_scans)
        {
            _scans.RemoveAll(one => one.Age.Elapsed > KeptFor);
            if (_scans.Find(one => one.Wallet == wallet) is not { } scan)
                _scans.Add(scan = new(wallet, begin(), Stopwatch.StartNew()));
            return scan.Found.IsCompleted && _scans.Remove(scan) ? scan : null;
        }
    }

    private sealed record Scan(string Wallet, Task<List<WalletCoin>?> Found, Stopwatch Age);
}
