using Growr.Actors.Identity.OpenId;

namespace Growr.Features.OpenId;

/// <summary>
/// Requests to wallets that wait for an answer. They live in this process for ten minutes: after a restart the borrower asks for
/// another, while what was answered stays with the request itself.
/// </summary>
internal sealed class AskedWallets(TimeProvider clock)
{
    private readonly Lock _turn = new();
    private readonly Dictionary<EntityId, AskedWallet> _waiting = [];

    /// <summary>Keeps a request; the same again changes nothing.</summary>
    /// <returns>Why it is not kept, or null.</returns>
    public Refusal? Keep(AskedWallet asked)
    {
        lock (_turn)
        {
            var now = clock.GetUtcNow();
            if (_waiting.ContainsKey(asked.Id)) return null;
            foreach (var over in _waiting.Values.Where(one => now >= one.ExpiresAt).ToList()) _waiting.Remove(over.Id);
            if (_waiting.Count >= OpenIdLimits.RequestsMax || _waiting.Values.Count(one => one.By == asked.By) >= OpenIdLimits.RequestsOfOneMax)
                return new Refusal(Codes.RateLimited,
                    "Too many wallets have not answered yet. Try again in a few minutes.") { Retryable = true };
            _waiting.Add(asked.Id, asked);
            return null;
        }
    }

    /// <summary>The request while it waits; null afterwards.</summary>
    public AskedWallet? Find(EntityId id)
    {
        lock (_turn) return _waiting.TryGetValue(id, out var asked) && clock.GetUtcNow() < asked.ExpiresAt ? asked : null;
    }

    public void Forget(EntityId id)
    {
        lock (_turn) _waiting.Remove(id);
    }
}
