using AsyncKeyedLock;

namespace Growr.Features.Core;

/// <summary>
/// Runs work with the same key one after the other, in this process. Work with different keys does not wait.
/// <para>
/// The lock is not re-entrant: a holder that asks for its own key again waits forever. Ask for several keys in one
/// call. <c>docs/internals/invariants.md</c> lists each lock, and which others are taken inside it.
/// </para>
/// </summary>
internal class KeyedLock
{
    // The library's pool has let two holders in under load (its issue 68), and it only saves allocations.
    private readonly AsyncKeyedLocker<string> _locker = new(options => options.PoolSize = 0);

    /// <summary>Waits for all keys, and holds them until the result is disposed.</summary>
    /// <param name="keys">In any order.</param>
    /// <param name="stop">Ends the waiting. Pass none between two writes that belong together.</param>
    public async Task<IDisposable> AcquireAsync(IEnumerable<string> keys, CancellationToken stop = default)
    {
        var held = new Held();
        try
        {
            // All callers take their keys in one order, so no two can wait for each other.
            foreach (var key in keys.Distinct().Order(StringComparer.Ordinal))
                held.Locks.Push(await _locker.LockAsync(key, stop));
            return held;
        }
        catch (OperationCanceledException)
        {
            held.Dispose();
            throw;
        }
    }

    public async Task<T> RunAsync<T>(IEnumerable<string> keys, Func<Task<T>> work)
    {
        using var held = await AcquireAsync(keys);
        return await work();
    }

    private sealed class Held : IDisposable
    {
        public Stack<IDisposable> Locks { get; } = new();

        public void Dispose()
        {
            while (Locks.TryPop(out var taken))
                taken.Dispose();
        }
    }
}
