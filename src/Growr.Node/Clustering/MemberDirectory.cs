using System.Collections.Concurrent;
using Growr.Hypercore.Crypto;

namespace Growr.Node.Clustering;

/// <summary>The newest genuine entry of each member. One thread writes, any can read.</summary>
internal sealed class MemberDirectory(PublicKey node, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    private readonly ConcurrentDictionary<string, MemberEntry> _newest = [];

    /// <summary>Those that have not expired, by name.</summary>
    public IReadOnlyList<MemberEntry> Entries =>
        [.. _newest.Values.Where(IsCurrent).OrderBy(entry => entry.Name, StringComparer.Ordinal)];

    /// <summary>Keeps an entry, unless it is forged, expired, or not newer than the one that is known.</summary>
    public void Offer(string text)
    {
        if (MemberEntry.Verify(text, node) is { } entry && IsCurrent(entry) && entry.Sequence > SequenceOf(entry.Name))
            _newest[entry.Name] = entry;
    }

    /// <summary>The entry that replaces a member's earlier ones, also after a restart with a slower clock.</summary>
    public MemberEntry Renewed(MemberEntry own)
    {
        var now = clock.GetUtcNow();
        return own with
        {
            Sequence = Math.Max(now.ToUnixTimeMilliseconds(), SequenceOf(own.Name) + 1),
            ExpiresAt = now + Lifetime,
        };
    }

    /// <summary>Whether it is time to renew a member's entry.</summary>
    public bool IsDue(string name) =>
        !_newest.TryGetValue(name, out var entry) || entry.ExpiresAt - Lifetime + RenewedAfter <= clock.GetUtcNow();

    private bool IsCurrent(MemberEntry entry) => clock.GetUtcNow() < entry.ExpiresAt;

    private long SequenceOf(string name) => _newest.GetValueOrDefault(name)?.Sequence ?? 0;

    private static readonly TimeSpan RenewedAfter = TimeSpan.FromSeconds(30);
}
