using System.Collections.Concurrent;

namespace Growr.Features.Payments;

/// <summary>Who wants a payment taken back, until another admin wants it, too. In memory: after a restart both say it again.</summary>
internal sealed class Reversals
{
    private readonly ConcurrentDictionary<EntityId, (ActorId By, DateTimeOffset At)> _wanted = [];

    /// <summary>The other person who wanted this within a day; null when there is none, and then this one is noted.</summary>
    public ActorId? OtherThan(ActorId by, EntityId payment, DateTimeOffset now)
    {
        foreach (var (key, old) in _wanted)
            if (now >= old.At + Kept) _wanted.TryRemove(key, out _);
        if (_wanted.Count >= WishesMax && !_wanted.ContainsKey(payment)) return null;
        var first = _wanted.GetOrAdd(payment, (by, now));
        return first.By == by ? null : first.By;
    }

    /// <summary>The first person's wish no longer counts, and this one's takes its place.</summary>
    public void Replace(ActorId by, EntityId payment, DateTimeOffset now) => _wanted[payment] = (by, now);

    private static readonly TimeSpan Kept = TimeSpan.FromDays(1);

    // Taking money back is rare; who wants more than this at once must have them confirmed first.
    private const int WishesMax = 10_000;
}
