using Growr.Actors.Identity.OpenId;

namespace Growr.Features.OpenId;

/// <summary>
/// What came of offers of issuers elsewhere, until it is in a record: the token for a credential, then the credential itself. They give each once, and a credential may have to wait for its
/// issuer, or for its issuer's key. The last few of each person, in this process, as long as offers of ours are good.
/// </summary>
internal sealed class TakenUpCredentials(TimeProvider clock)
{
    private readonly Lock _turn = new();
    private readonly Dictionary<(EntityId Record, string Offer), Waiting> _waiting = [];

    /// <summary>The credential that came of an offer; null when there is none yet, or it is kept no more.</summary>
    public string? Find(EntityId record, string offer) => Of(record, offer)?.Credential;

    /// <summary>What an offer was exchanged for, while its credential is not there yet.</summary>
    public ForeignGrant? FindGrant(EntityId record, string offer) => Of(record, offer)?.Grant;

    public void Keep(EntityId record, string offer, string credential) => Keep(record, offer, credential, null);

    public void Keep(EntityId record, string offer, ForeignGrant grant) => Keep(record, offer, null, grant);

    /// <summary>Forgets what came of one offer.</summary>
    public void Forget(EntityId record, string offer)
    {
        lock (_turn) _waiting.Remove((record, offer));
    }

    /// <summary>Forgets all that waits for a record.</summary>
    public void Forget(EntityId record)
    {
        lock (_turn) foreach (var (own, _) in _waiting.Where(one => one.Key.Record == record).ToList()) _waiting.Remove(own);
    }

    private Waiting? Of(EntityId record, string offer)
    {
        lock (_turn) return _waiting.TryGetValue((record, offer), out var waiting) && clock.GetUtcNow() < waiting.EndsAt ? waiting : null;
    }

    private void Keep(EntityId record, string offer, string? credential, ForeignGrant? grant)
    {
        lock (_turn)
        {
            var now = clock.GetUtcNow();
            foreach (var (over, _) in _waiting.Where(one => now >= one.Value.EndsAt).ToList()) _waiting.Remove(over);
            var own = _waiting.Where(one => one.Key.Record == record && one.Key.Offer != offer).ToList();
            if (own.Count >= OpenIdLimits.TakenUpOfOneMax) _waiting.Remove(own.MinBy(one => one.Value.EndsAt).Key);
            if (_waiting.Count >= OpenIdLimits.TakenUpMax) _waiting.Remove(_waiting.MinBy(one => one.Value.EndsAt).Key);
            _waiting[(record, offer)] = new Waiting(credential, grant, now + OpenIdLimits.OfferLifetime);
        }
    }

    private sealed record Waiting(string? Credential, ForeignGrant? Grant, DateTimeOffset EndsAt);
}
