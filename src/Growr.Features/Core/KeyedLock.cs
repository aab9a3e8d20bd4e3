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
    private readonly Dictionary<string, Entry> _entries = [];

    /// <summary>Waits for all keys, and holds them until the result is disposed.</summary>
    /// <param name="keys">In any order.</param>
    /// <param name="stop">Ends the waiting. Pass none between two writes that belong together.</param>
    public async Task<IDisposable> AcquireAsync(IEnumerable<string> keys, CancellationToken stop = default)
    {
        var held = new Held(this);
        // All callers take their keys in one order, so no two can wait for each other.
        foreach (var key in keys.Distinct().Order(StringComparer.Ordinal))
        {
            var entry = Join(key);
            try
            {
                await entry.Turn.WaitAsync(stop);
            }
            catch (OperationCanceledException)
            {
                Leave(entry);
                held.Dispose();
                throw;
            }
            held.Entries.Push(entry);
        }
        return held;
    }

    public async Task<T> RunAsync<T>(IEnumerable<string> keys, Func<Task<T>> work)
    {
        using var held = await AcquireAsync(keys);
        return await work();
    }

    private Entry Join(string key)
    {
        lock (_entries)
        {
            if (!_entries.TryGetValue(key, out var entry))
                _entries[key] = entry = new(key);
            entry.Users++;
            return entry;
        }
    }

    private void Leave(Entry entry)
    {
        lock (_entries)
            if (--entry.Users == 0)
                _entries.Remove(entry.Key);
    }

    private sealed class Entry(string key)
    {
        public string Key => key;
        public SemaphoreSlim Turn { get; } = new(1);

        /// <summary>The holder and all who wait.</summary>
        public int Users { get; set; }
    }

    private sealed class Held(KeyedLock owner) : IDisposable
    {
        public Stack<Entry> Entries { get; } = new();

        public void Dispose()
        {
            while (Entries.TryPop(out var entry))
            {
                entry.Turn.Release();
                owner.Leave(entry);
            }
        }
    }
}
