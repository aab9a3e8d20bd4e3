using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity.Issuing;

/// <summary>
/// The newest status list of each organization of this node, signed: anew at each change, and when it is a day old. Its index is the
/// issuer's entity; nothing here has to survive a restart. Safe for many threads.
/// </summary>
/// <param name="router">Where the issuers are.</param>
/// <param name="placesOf">Where an organization's list is served: one place for each name it has issued under, that of new credentials last.</param>
/// <param name="bookOf">The public book with the same rows.</param>
/// <param name="clock">For the times of signatures.</param>
/// <param name="deadline">For one answer.</param>
public sealed class StatusListKeeper(IEntityRouter router, Func<TenantId, ImmutableArray<StatusPlace>> placesOf, Func<TenantId, string?> bookOf, TimeProvider clock, TimeSpan deadline)
    : IStatusListSource
{
    private readonly EntityGateway _gateway = new(router, deadline);
    private readonly ConcurrentDictionary<string, Kept> _kept = new();
    private readonly HashSet<TenantId> _forgotten = [];

    /// <summary>Whose list may lack revocations, and is neither published nor believed.</summary>
    public Func<TenantId, bool> IsWithheld { get; init; } = _ => false;

    /// <summary>The address that new credentials of an organization point to.</summary>
    public string UriOf(TenantId tenant) => placesOf(tenant)[^1].Uri;

    /// <summary>Takes over what the organization's index says now.</summary>
    public async Task RefreshAsync(TenantId tenant)
    {
        var entries = await _gateway.Query<StatusEntries>(new IssuerQueries.GetStatusEntries(IssuingGateway.IdOf(tenant))) ?? new StatusEntries([], 0);
        Use(tenant, entries);
    }

    /// <summary>Takes over entries that were read elsewhere, unless newer ones are known.</summary>
    public void Use(TenantId tenant, StatusEntries entries)
    {
        var list = new Lazy<StatusList>(() => entries.Entries.IsEmpty ? Empty : ListOf(entries));
        foreach (var place in placesOf(tenant))
        {
            var next = Signed(tenant, place, list, entries.Changes);
            lock (_forgotten)
                if (!_forgotten.Contains(tenant))
                    _kept.AddOrUpdate(place.Uri, next, (_, known) => known.Changes > next.Changes ? known : next);
        }
    }

    /// <summary>How credentials of an organization stand, wherever they say that its list is; null before its first <see cref="RefreshAsync"/>.</summary>
    public StatusList? ListOf(TenantId tenant) =>
        !IsWithheld(tenant) && _kept.TryGetValue(UriOf(tenant), out var kept) ? kept.List.Value : null;

    /// <summary>Whose list is at an address; null when there is none.</summary>
    public TenantId? OwnerOf(string uri) => _kept.TryGetValue(uri, out var kept) ? kept.Tenant : null;

    /// <summary>A deleted organization has no list. One made from no events would call every credential valid.</summary>
    public void Forget(TenantId tenant)
    {
        lock (_forgotten) _forgotten.Add(tenant);
        foreach (var (uri, _) in _kept.Where(one => one.Value.Tenant == tenant)) _kept.TryRemove(uri, out _);
    }

    /// <inheritdoc/>
    public string? Find(string uri)
    {
        if (!_kept.TryGetValue(uri, out var kept) || IsWithheld(kept.Tenant)) return null;
        if (clock.GetUtcNow() < kept.SignedAt + SignedAgain) return kept.Token.Value;
        var next = Signed(kept.Tenant, kept.Place, kept.List, kept.Changes);
        _kept.TryUpdate(uri, next, kept);
        return next.Token.Value;
    }

    private static StatusList ListOf(StatusEntries entries)
    {
        var values = new int[IdentityLimits.StatusEntries];
        foreach (var entry in entries.Entries) values[entry.Index] = entry.Value;
        return StatusList.Of(Bits, values);
    }

    // Signed when somebody asks: a node has many organizations, and most lists are not read before they change.
    private Kept Signed(TenantId tenant, StatusPlace place, Lazy<StatusList> list, long changes)
    {
        var now = clock.GetUtcNow();
        return new Kept(tenant, place, list, changes, now, new Lazy<string>(() => StatusListToken.Sign(place.Uri, list.Value, now, now + Lifetime, place.Signer, bookOf(tenant))));
    }

    private sealed record Kept(TenantId Tenant, StatusPlace Place, Lazy<StatusList> List, long Changes, DateTimeOffset SignedAt, Lazy<string> Token);

    private const int Bits = 2;
    private static readonly StatusList Empty = ListOf(new StatusEntries([], 0));
    private static readonly TimeSpan SignedAgain = TimeSpan.FromDays(1);
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);
}

/// <summary>Where a status list is served.</summary>
/// <param name="Uri">As credentials have it.</param>
/// <param name="Signer">The issuer of these credentials.</param>
public sealed record StatusPlace(string Uri, ISigner Signer);
