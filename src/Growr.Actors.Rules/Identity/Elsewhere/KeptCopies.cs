using System.Collections.Concurrent;

namespace Growr.Actors.Identity.Elsewhere;

/// <summary>
/// Copies of what is published elsewhere, by name: read again when they are not fresh, and used for some time longer should their place
/// not answer. A place that does not answer is left alone for half a minute. Safe for many threads.
/// </summary>
/// <param name="copiesMax">The copy that is worth least is forgotten for another.</param>
/// <param name="clock">For all times.</param>
internal sealed class KeptCopies<T>(int copiesMax, TimeProvider clock) where T : class
{
    private readonly ConcurrentDictionary<string, Copy> _copies = new();
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _turns = new();

    /// <summary>The copy, while it may be used.</summary>
    public T? Find(string name) => _copies.TryGetValue(name, out var copy) && clock.GetUtcNow() < copy.UsableUntil ? copy.Value : null;

    /// <summary>The copy that was read last, however old it is.</summary>
    public T? FindLast(string name) => _copies.GetValueOrDefault(name)?.Value;

    /// <summary>Drops those of some names that were found until a time.</summary>
    public void Forget(Func<string, bool> isNamed, DateTimeOffset until)
    {
        foreach (var copy in _copies.Where(one => one.Value.FoundAt <= until && isNamed(one.Key)))
            _copies.TryRemove(copy);
    }

    /// <summary>Reads what is not fresh, or does not suffice; many who ask at once wait for one reading.</summary>
    /// <param name="name">Of the copy.</param>
    /// <param name="suffices">Whether a fresh copy has what is needed: its place may say more by now.</param>
    /// <param name="read">Gives the value, how long it is fresh, and how long it may be used; null when there is none.</param>
    public async Task EnsureAsync(string name, Func<T, bool> suffices, Func<Task<(T Value, TimeSpan Fresh, TimeSpan Usable)?>> read)
    {
        if (IsEnough(name, suffices)) return;
        var turn = _turns.GetOrAdd(name, _ => new SemaphoreSlim(1));
        await turn.WaitAsync();
        try
        {
            if (!IsEnough(name, suffices)) await ReadAsync(name, read);
        }
        finally { turn.Release(); }
    }

    private bool IsEnough(string name, Func<T, bool> suffices) =>
        _copies.TryGetValue(name, out var known) && clock.GetUtcNow() < (known.Value is null || suffices(known.Value) ? known.FreshUntil : known.ReadAt + RetriedAfter);

    private async Task ReadAsync(string name, Func<Task<(T Value, TimeSpan Fresh, TimeSpan Usable)?>> read)
    {
        var found = await read();
        var now = clock.GetUtcNow();
        if (_copies.Count >= copiesMax && !_copies.ContainsKey(name))
        {
            var least = _copies.MinBy(one => one.Value.UsableUntil).Key;
            _copies.TryRemove(least, out _);
            _turns.TryRemove(least, out _);        // at worst somebody reads it twice
        }
        _copies.AddOrUpdate(name, _ => After(null), (_, before) => After(before));

        Copy After(Copy? before) => found is var (value, fresh, usable)
            ? new Copy(value, now, now + fresh, now + usable, now)
            : new Copy(before?.Value, now, now + RetriedAfter, before?.UsableUntil ?? now, before?.FoundAt);
    }

    private static readonly TimeSpan RetriedAfter = TimeSpan.FromSeconds(30);

    private sealed record Copy(
        T? Value, DateTimeOffset ReadAt, DateTimeOffset FreshUntil, DateTimeOffset UsableUntil,
        DateTimeOffset? FoundAt);
}
