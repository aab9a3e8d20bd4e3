using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core.Store;
using Growr.Features.Impact;
using Growr.Hypercore.Bee;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>
/// Our listed organizations and those of watched nodes. Each question reads from the tables who is watched, so every
/// member of a cluster answers alike. Manifests and rows are parsed again only when they have changed.
/// </summary>
internal sealed class Lenders(GrowrNode node, OwnNetwork network, OwnOrganizations own, AccountsStore store)
    : INetworkFigures, IDisposable
{
    private readonly ConcurrentDictionary<string, Parsed> _parsed = [];
    private readonly SemaphoreSlim _parsing = new(1);

    /// <summary>One that is shown.</summary>
    public async Task<NetworkLender?> FindAsync(string did) => (await AllAsync(did)).Find(one => one.IsShown);

    public async Task<List<NetworkLender>> OwnAsync() => (await own.ListedAsync()).ConvertAll(Own);

    public async Task<IEnumerable<PublishedProject>> FiguresAsync(string? organizationDid) =>
        (await AllAsync(organizationDid)).Where(one => one.IsCounted).SelectMany(one => one.Figures());

    /// <summary>Hidden ones too, without their rows.</summary>
    /// <param name="did">Only this one.</param>
    /// <exception cref="RefusedError">ILLEGAL_STATE: the node takes part in no network.</exception>
    public async Task<List<NetworkLender>> AllAsync(string? did = null)
    {
        network.Require();
        if (did is not null && !Ids.IsValid(did)) return [];
        var ours = did is null ? await own.ListedAsync() : await own.FindAsync(did) is { } found ? [found] : [];
        var all = ours.ToDictionary(one => one.Did, Own);
        foreach (var other in await store.DoAsync(db => Watched(db, did, node.Now).ToListAsync()))
            if (!all.ContainsKey(other.Row.Did))
                all[other.Row.Did] = Other(other, Cached(other) ?? await ParseAsync(other));
        if (did is null)
            foreach (var gone in _parsed.Where(one => !all.ContainsKey(one.Key))) _parsed.TryRemove(gone);
        return [.. all.Values];
    }

    /// <summary>The other nodes that list an organization, watched or not, but not blocked.</summary>
    public Task<List<string>> NodesAsync(DateTimeOffset now) => store.DoAsync(db => db.Nodes
        .Where(row => row.OrganizationCount > 0 && row.ExpiresAt > now && row.Trust != NodeTrust.Blocked)
        .Select(row => row.Did).ToListAsync());

    public void Dispose() => _parsing.Dispose();

    private static IQueryable<Stored> Watched(AccountsDb db, string? did, DateTimeOffset now) =>
        from row in db.KnownOrganizations.AsNoTracking()
        join home in db.Nodes on row.NodeDid equals home.Did
        from state in db.Set<ReadingRow>().Where(state => state.Did == row.Did).DefaultIfEmpty()
        where home.IsWatched && (did == null || row.Did == did)
        select new Stored(row, home.Domain, home.ExpiresAt > now, state);

    private NetworkLender Other(Stored other, Parsed parsed)
    {
        var facts = new LenderFacts(parsed.Manifest, parsed.Record ?? PublicRecord.Empty)
        {
            Book = other.State?.LoansBook,
            LengthBlocks = other.State?.LoansLength ?? 0,
            IsListed = other.Row.IsListed && other.IsInForce,
            IsInConflict = other.Row.IsInConflict,
            AcceptedAt = other.Row.AcceptedAt,
            MonthsFrom = other.Row.MonthsFrom,
            Hosts = other.Row.ReadHosts(node.Now),
            HasReplacedBook = other.State?.HasReplacedBook == true,
            HasRestated = other.State?.HasRestated == true,
        };
        return new(facts, other.Domain, other.State?.SeenAt) { IsRead = parsed.Record is not null };
    }

    private Parsed? Cached(Stored other) => Cached(other.Row.Did, other.Row.Manifest, other.Stamp);

    private Parsed? Cached(string did, string manifest, string? stamp) =>
        _parsed.TryGetValue(did, out var known) && known.Stamp == stamp && known.Manifest.Text == manifest
            ? known
            : null;

    private async Task<Parsed> ParseAsync(Stored other)
    {
        await _parsing.WaitAsync();
        try
        {
            if (Cached(other) is { } meanwhile) return meanwhile;
            var did = other.Row.Did;
            var rows = other.Stamp is null ? null : await store.DoAsync(db => db.CopiedRows.FindAsync(did).AsTask());
            return _parsed[did] = new(
                OrganizationManifest.ReadStored(other.Row.Manifest), other.Stamp,
                rows is null ? null : ForeignRows.Read(rows.Read(), now: null));
        }
        finally
        {
            _parsing.Release();
        }
    }

    /// <summary>By the rules for strangers, so that we see ourselves as other nodes do.</summary>
    private NetworkLender Own(OwnOrganization one)
    {
        var unread = new NetworkLender(new(one.Manifest, PublicRecord.Empty), null, node.Now) { IsOwn = true };
        if (BookOf("loans") is not { } loans || BookOf("projects") is not { } projects) return unread;
        try
        {
            var lengths = (Loans: loans.LengthBlocks, Projects: projects.LengthBlocks);
            if (Cached(one.Did, one.Manifest.Text, $"{lengths}") is not { } parsed)
                _parsed[one.Did] = parsed = new(one.Manifest, $"{lengths}",
                    ForeignRows.Below(BookKeys.AllAggregates, loans, lengths.Loans) is { } months
                    && ForeignRows.Below(BookKeys.AllProjects, projects, lengths.Projects) is { } offers
                        ? ForeignRows.Read(months.Concat(offers).ToDictionary(), now: null)
                        : null);
            var (book, length) = (one.Manifest.Book("loans")!.Key.ToId(), (long)lengths.Loans);
            if (parsed.Record is not { } rows) return unread;
            var facts = new LenderFacts(one.Manifest, rows) { Book = book, LengthBlocks = length };
            return unread with { Facts = facts, IsRead = true };
        }
        catch (CoreOutOfServiceException)
        {
            // One organization's book must not hide those of the others. Its operator has an alarm.
            return unread;
        }

        CoreBeeBlocks? BookOf(string name) => node.Books.GetValueOrDefault(one.Tenant)?.Handles
            .FirstOrDefault(book => book.Kind.IsPublic && book.Kind.Name == name) is { } open ? new(open.Core) : null;
    }

    private sealed record Stored(KnownOrganizationRow Row, string? Domain, bool IsInForce, ReadingRow? State)
    {
        /// <summary>Null without rows that may be shown.</summary>
        public string? Stamp => State is { Refused: null } ? State.Stamp : null;
    }

    private sealed record Parsed(OrganizationManifest Manifest, string? Stamp, PublicRecord? Record);
}
