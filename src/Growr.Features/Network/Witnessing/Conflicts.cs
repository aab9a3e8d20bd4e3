using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Verifies conflicts, keeps one for each book, and has each passed on once.</summary>
internal sealed class Conflicts(
    OwnNetwork network,
    KnownOrganizations organizations,
    ConflictReports reports,
    AccountsStore store,
    NetworkMetrics metrics,
    TimeProvider clock)
{
    /// <summary>One marks the organization. The limit keeps one that invents books from filling the table.</summary>
    public const int OfOrganizationMax = 8;

    /// <summary>Takes what the replication of a public book has found.</summary>
    public async Task FoundAsync(string organization, BookConflictException found)
    {
        if (await organizations.FindAnyAsync(organization) is not { } known) return;
        await TakeAsync(known,
            found.Evidence is { } logs ? Conflict.Of(found.Book, logs) : Conflict.Of(found.Book, found.CutHead!));
    }

    /// <returns>False if the claim proves nothing.</returns>
    public async Task<bool> TakeAsync(KnownOrganization organization, Conflict claim)
    {
        if (claim.ProvenAgainst(organization.Manifest) is not { } proven)
        {
            metrics.Refused("conflict");
            return false;
        }
        if (await store.DoAsync(db => StoreAsync(db, organization, proven))) reports.PlanSoon();
        return true;
    }

    public async Task<List<Conflict>> OfAsync(KnownOrganization organization) => !organization.IsInConflict ? []
        : (await store.DoAsync(db => db.Conflicts.Where(row => row.Organization == organization.Did).ToListAsync()))
        .ConvertAll(row => row.Read().ForReadersOf(organization.Manifest));

    // Proof, mark and reports are one commit, so a crash neither loses the news nor starts it twice.
    private async Task<bool> StoreAsync(AccountsDb db, KnownOrganization organization, Conflict proven)
    {
        var (did, book, now) = (organization.Did, proven.Book.ToId(), clock.GetUtcNow());
        var held = await db.Conflicts.Where(row => row.Organization == did).Select(row => row.Book).ToListAsync();
        if (held.Contains(book) || held.Count >= OfOrganizationMax) return false;
        var json = JsonSerializer.Serialize(proven, PeerJson.Options);
        db.Conflicts.Add(new() { Organization = did, Book = book, Json = json, FoundAt = now });
        (await db.KnownOrganizations.FindAsync(did))!.IsInConflict = true;
        var near = await db.Nodes.Where(row => row.Trust == NodeTrust.Trusted || row.NeighbourSince != null)
            .Select(row => row.Did).ToListAsync();
        var told = near.Union(organization.Node.Manifest.Witnesses).Except([network.Did, organization.Node.Did]);
        db.ConflictReports.AddRange(told.Select(node =>
            new ConflictReportRow { Node = node, Organization = did, Book = book, EndsAt = now + ReportedFor }));
        return true;
    }

    // The manifest of a node that is away for longer has expired.
    private static readonly TimeSpan ReportedFor = TimeSpan.FromDays(30);
}
