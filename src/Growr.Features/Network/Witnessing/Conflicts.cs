using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Verifies conflicts, keeps one for each book, and has each passed on once. No proof is deleted.</summary>
internal sealed class Conflicts(
    OwnNetwork network,
    KnownOrganizations organizations,
    ConflictReports reports,
    AccountsStore store,
    NetworkMetrics metrics,
    TimeProvider clock)
{
    /// <summary>
    /// One marks the organization. The limit keeps one that invents books from filling the table, and counts only
    /// proofs that were not accepted.
    /// </summary>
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

    /// <summary>The proofs that other nodes get. Accepted ones are among them: each node decides for itself.</summary>
    public async Task<List<Conflict>> OfAsync(KnownOrganization organization) =>
        organization is { IsInConflict: false, HasFormerConflict: false } ? []
        : (await store.DoAsync(db => db.Conflicts.Where(row => row.Organization == organization.Did)
            .OrderBy(row => row.AcceptedAt != null).ThenByDescending(row => row.FoundAt)
            .Take(OfOrganizationMax).ToListAsync()))
        .ConvertAll(row => row.Read().ForReadersOf(organization.Manifest));

    /// <summary>
    /// Ends the conflict of a known organization. One accident forks several books, whose proofs come at different
    /// times, so this covers every book that is closed by now.
    /// </summary>
    /// <returns>False if a book with a proof is still open.</returns>
    public Task<bool> TryAcceptAsync(Call call, string did, string reason) => store.DoAsync(async db =>
    {
        var lender = (await db.KnownOrganizations.FindAsync(did))!;
        if (await call.HasActedAsync(db) || !lender.IsInConflict) return true;
        var proofs = await db.Conflicts.Where(row => row.Organization == did).ToListAsync();
        var (manifest, now) = (OrganizationManifest.ReadStored(lender.Manifest), clock.GetUtcNow());
        var former = lender.Former().Union(proofs.Select(row => row.Book))
            .Union(manifest.Books.Where(book => book.ClosedAt is not null).Select(book => book.Key.ToId())).ToList();
        if (former.Exists(manifest.IsOpen))
        {
            db.Drop();
            return false;
        }
        foreach (var proof in proofs.Where(row => row.AcceptedAt is null))
            (proof.AcceptedAt, proof.AcceptedReason) = (now, reason);
        (lender.IsInConflict, lender.AcceptedAt, lender.FormerBooks) = (false, now, string.Join(' ', former));
        lender.ConflictVersion++;
        return true;
    });

    // Proof, mark and reports are one commit, so a crash neither loses the news nor starts it twice.
    private async Task<bool> StoreAsync(AccountsDb db, KnownOrganization organization, Conflict proven)
    {
        var (did, book, now) = (organization.Did, proven.Book.ToId(), clock.GetUtcNow());
        var lender = (await db.KnownOrganizations.FindAsync(did))!;
        var held = await db.Conflicts.Where(row => row.Organization == did)
            .Select(row => new { row.Book, row.AcceptedAt }).ToListAsync();
        if (held.Exists(row => row.Book == book) || held.Count(row => row.AcceptedAt is null) >= OfOrganizationMax)
            return false;
        var accepted = lender.Former().Contains(book) ? lender.AcceptedAt : null;
        var json = JsonSerializer.Serialize(proven, PeerJson.Options);
        db.Conflicts.Add(new() { Organization = did, Book = book, Json = json, FoundAt = now, AcceptedAt = accepted });
        lender.IsInConflict |= accepted is null;
        lender.ConflictVersion++;
        var near = await db.Nodes.Where(row => row.Trust == NodeTrust.Trusted || row.NeighbourSince != null)
            .Select(row => row.Did).ToListAsync();
        var told = near.Union(organization.Node.Manifest.Witnesses).Append(organization.Node.Did).Except([network.Did]);
        db.ConflictReports.AddRange(told.Select(node =>
            new ConflictReportRow { Node = node, Organization = did, Book = book, EndsAt = now + ReportedFor }));
        return true;
    }

    // The manifest of a node that is away for longer has expired.
    private static readonly TimeSpan ReportedFor = TimeSpan.FromDays(30);
}
