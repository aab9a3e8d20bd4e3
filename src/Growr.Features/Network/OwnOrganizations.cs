using System.Collections.Concurrent;
using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Newcomers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>
/// Our organizations that other nodes are told of: from their first public project on, or when an admin asks for it.
/// </summary>
internal sealed class OwnOrganizations(GrowrNode node, OwnNetwork network, AccountsStore store)
{
    private readonly ConcurrentDictionary<TenantId, (object Of, OrganizationManifest Manifest)> _signed = [];
    private readonly ConcurrentDictionary<TenantId, List<ListedDueDates>?> _dueDates = [];

    public Task<List<OwnOrganization>> ListedAsync() => ReadAsync(did: null);

    /// <summary>A listed organization by its DID.</summary>
    public async Task<OwnOrganization?> FindAsync(string did) => (await ReadAsync(did)).SingleOrDefault();

    /// <summary>Whether this process has seen that an organization is listed. It asks no database.</summary>
    public bool IsKnownToBeListed(TenantId tenant) => _signed.ContainsKey(tenant);

    /// <returns>False if the node already lists as many as a manifest can count.</returns>
    public Task<bool> TryListAsync(TenantId tenant) => store.DoAsync(async db =>
    {
        if (await db.Listings.FindAsync(tenant.Value) is not null) return true;
        if (await db.Listings.CountAsync() >= OrganizationSet.CountMax) return false;
        db.Listings.Add(new ListingRow { TenantId = tenant.Value, Did = node.Identities.KeyOf(tenant).Did() });
        return true;
    });

    /// <summary>Lists those that have published their first project.</summary>
    public async Task ListNewAsync()
    {
        foreach (var organization in node.Organizations.Where(one => IsNew(one.Id)))
            if (!await TryListAsync(organization.Id)) return;
    }

    /// <summary>Puts the present due dates of projects into the manifests that are asked for from now on.</summary>
    public void ReadDueDates()
    {
        // The market asks this class for the network's lenders, so it cannot be a parameter.
        var market = node.Get<Market>();
        foreach (var organization in node.Organizations)
        {
            var dates = market.DueDatesOf(organization);
            if (!(dates ?? []).SequenceEqual(_dueDates.GetValueOrDefault(organization.Id) ?? []))
                _dueDates[organization.Id] = dates;
        }
    }

    public bool IsNew(TenantId tenant) => !IsKnownToBeListed(tenant) && !node.IsSandbox(tenant) && node.Has(tenant)
        && node.Books.GetValueOrDefault(tenant)
            ?.ReadIfSound("projects", book => book.Rows(BookKeys.AllProjects, limit: 1), isPublic: true).Count > 0;

    private async Task<List<OwnOrganization>> ReadAsync(string? did)
    {
        var tenants = await store.DoAsync(db =>
            db.Listings.Where(row => did == null || row.Did == did).Select(row => row.TenantId).ToListAsync());
        return [.. tenants.Select(tenant => node.FindOrganization(new TenantId(tenant))).OfType<Organization>()
            .Where(listed => node.Has(listed.Id))
            .SelectMany(listed => node.Guard.Read<OwnOrganization>(
                listed.Id, () => [new OwnOrganization(listed.Id, ManifestOf(listed))]))];
    }

    private OrganizationManifest ManifestOf(Organization organization)
    {
        var state = (organization.Version, organization.BookEdition, _dueDates.GetValueOrDefault(organization.Id));
        if (!_signed.TryGetValue(organization.Id, out var known) || !state.Equals(known.Of))
            _signed[organization.Id] = known = (state, Sign(organization));
        return known.Manifest;
    }

    private OrganizationManifest Sign(Organization organization)
    {
        var signer = node.Identities.KeyOf(organization.Id);
        var books = from kind in AllBooks.Kinds
                    where kind.IsPublic
                    let writer = node.Keys.Writer(BookCores.NameOf(organization.Id, kind, organization.BookEdition))
                    select ListedBook.Of(signer.Did(), kind.Name, writer.KeyPair);
        var closed = (organization.ClosedBooks ?? []).TakeLast(ClosedMax)
            .Select(book => node.Keys.ListingOf(organization.Id, book));
        return new OrganizationManifest
        {
            Did = signer.Did(),
            Node = network.Did,
            Id = organization.Id.Value,
            Name = organization.Name,
            LegalName = organization.LegalName,
            Kind = JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{organization.Kind}"),
            Country = organization.Country,
            Web = node.Identities.WebNameOf(organization.Id),
            Books = [.. books, .. closed],
            RestartReason = organization.RestartReason,
            MovedAt = organization.MovedAt?.ToUnixTimeSeconds(),
            Profile = organization.PublicProfile,
            DueDates = _dueDates.GetValueOrDefault(organization.Id),
        }.Sign(signer);
    }

    private static int ClosedMax => OrganizationManifest.BooksMax - AllBooks.Kinds.Count(kind => kind.IsPublic);
}

/// <summary>A listed organization of this node.</summary>
internal sealed record OwnOrganization(TenantId Tenant, OrganizationManifest Manifest)
{
    public string Did => Manifest.Did;
}
