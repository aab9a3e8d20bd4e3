using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Accounts;

/// <summary>
/// Knows a PIN again that was right within the last day, without the 30 ms of Argon2: dialogues are cut and dialled
/// again, and agents dial all day. It keeps a hash under a key that ends with the process. Whoever can read that has
/// the node's secret too, with which Argon2 hides four digits for minutes.
/// </summary>
internal sealed class RecentPins(SecretHasher hasher, TimeProvider clock)
{
    private static readonly TimeSpan Kept = TimeSpan.FromDays(1);

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private readonly ConcurrentDictionary<string, (byte[] Hash, DateTimeOffset Until)> _right = [];
    private DateTimeOffset _sweptAt;

    /// <inheritdoc cref="SecretHasher.IsRightAsync"/>
    public async Task<bool> IsRightAsync(string user, string secret, string? stored)
    {
        var (hash, now) = (HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes($"{stored}\0{secret}")), clock.GetUtcNow());
        if (_right.TryGetValue(user, out var known) && now < known.Until
            && CryptographicOperations.FixedTimeEquals(known.Hash, hash))
            return true;
        if (!await hasher.IsRightAsync(user, secret, stored))
            return false;
        _right[user] = (hash, now + Kept);
        if (now >= _sweptAt.AddHours(1))
        {
            _sweptAt = now;
            foreach (var old in _right.Where(one => one.Value.Until <= now))
                _right.TryRemove(old);
        }
        return true;
    }
}
