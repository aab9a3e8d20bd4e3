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

    /// <summary>The address of an organization's first list, under the name that new credentials have.</summary>
    public string UriOf(TenantId tenant) => placesOf(tenant)[^1].Uri;

    /// <summary>Takes over what the organization's index says now. Unchanged further lists are not read.</summary>
    public async Task RefreshAsync(TenantId tenant)
    {
        var first = await EntriesAsync(tenant, 0);
        Keep(tenant, 0, new(() => ListOf(first)), first.Changes);
        foreach (var (index, changes) in (first.FurtherChanges ?? []).Index())
        {
            var number = index + 1;
            // It is signed again all the same, because the key may be a new one.
            if (KeptOf(tenant, number) is { } known && known.Changes >= changes)
            {
                Keep(tenant, number, known.List, known.Changes);
                continue;
            }
            var entries = await EntriesAsync(tenant, number);
            Keep(tenant, number, new(() => ListOf(entries)), entries.Changes);
        }
    }

    /// <summary>Takes over lists that were read elsewhere, unless newer ones are known.</summary>
    public void Use(TenantId tenant, StatusMarks marks)
    {
        foreach (var number in Enumerable.Range(0, marks.ListCount))
            Keep(tenant, number, new(() => ListOf(marks.EntriesOf(number))), marks.ChangesOf(number));
    }

    /// <summary>One list of an organization, under whichever name; null if it is not known here.</summary>
    public StatusList? ListOf(TenantId tenant, int number = 0) =>
        IsWithheld(tenant) ? null : KeptOf(tenant, number)?.List.Value;

    /// <summary>How many lists of an organization are known here.</summary>
    public int CountOf(TenantId tenant) =>
        Enumerable.Range(0, int.MaxValue).First(number => KeptOf(tenant, number) is null);

    /// <summary>Whose list is at an address; null when there is none.</summary>
    public TenantId? OwnerOf(string uri) => _kept.TryGetValue(uri, out var kept) ? kept.Tenant : null;

    /// <summary>A deleted organization has no list. One made from no events would call every credential valid.</summary>
    public void Forget(TenantId tenant)
    {
        lock (_forgotten) _forgotten.Add(tenant);
        Clear(tenant);
    }

    /// <summary>The next lists of an organization count, even if they have fewer changes.</summary>
    public void Clear(TenantId tenant)
    {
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

    private async Task<StatusEntries> EntriesAsync(TenantId tenant, int number) => await _gateway.Query<StatusEntries>(
        new IssuerQueries.GetStatusEntries(IssuingGateway.IdOf(tenant)) { List = number }) ?? new StatusEntries([], 0);

    private Kept? KeptOf(TenantId tenant, int number) =>
        _kept.GetValueOrDefault(StatusAddress.Of(UriOf(tenant), number));

    private void Keep(TenantId tenant, int number, Lazy<StatusList> list, long changes)
    {
        foreach (var first in placesOf(tenant))
        {
            var next = Signed(tenant, first with { Uri = StatusAddress.Of(first.Uri, number) }, list, changes);
            lock (_forgotten)
                if (!_forgotten.Contains(tenant))
                    _kept.AddOrUpdate(next.Place.Uri, next, (_, known) => known.Changes > next.Changes ? known : next);
        }
    }

    private static StatusList ListOf(StatusEntries entries)
    {
        if (entries.Entries.IsEmpty) return Empty;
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
    private static readonly StatusList Empty = StatusList.Of(Bits, new int[IdentityLimits.StatusEntries]);
    private static readonly TimeSpan SignedAgain = TimeSpan.FromDays(1);
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);
}

/// <summary>Where a status list is served.</summary>
/// <param name="Uri">As credentials have it.</param>
/// <param name="Signer">The issuer of these credentials.</param>
public sealed record StatusPlace(string Uri, ISigner Signer);
