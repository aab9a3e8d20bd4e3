using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace Growr.Features.Live;

/// <summary>
/// What has changed and was not looked at yet. Only keys wait here, each once however often it changed: whoever is slow sees fewer states,
/// the newest among them, and holds no more memory than one who is quick.
/// </summary>
internal sealed class PendingKeys
{
    /// <summary>Somebody who lets that many different ones wait is told to read the list again.</summary>
    public const int WaitingMax = 256;

    private readonly Lock _gate = new();
    private readonly HashSet<string> _waiting = [];
    private readonly Channel<string> _order = Channel.CreateUnbounded<string>(new UnboundedChannelOptions { SingleReader = true });

    public void Add(string key)
    {
        lock (_gate)
        {
            if (_waiting.Contains(key)) return;
            if (_waiting.Count == WaitingMax) _order.Writer.TryComplete(new RefusedError(TooSlow));
            else if (_order.Writer.TryWrite(key)) _waiting.Add(key);
        }
    }

    /// <summary>Keys in the order of their first change that was not looked at.</summary>
    /// <exception cref="RefusedError">RATE_LIMITED: too many wait.</exception>
    public async IAsyncEnumerable<string> ReadAllAsync([EnumeratorCancellation] CancellationToken stop)
    {
        await foreach (var key in _order.Reader.ReadAllAsync(stop))
        {
            // A change from now on is told again: the look that follows may come too early for it.
            lock (_gate) _waiting.Remove(key);
            yield return key;
        }
    }

    private static readonly Refusal TooSlow = new(Codes.RateLimited,
        "Changes came faster than you read them. Subscribe again, then read the current state.") { Retryable = true };
}
