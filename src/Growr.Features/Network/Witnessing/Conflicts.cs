using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Verifies conflicts, keeps one for each book, and has each passed on once. A proof that a former host may have made
/// is set aside instead, and is not passed on, because earlier releases would count it.
/// </summary>
// At first sight, and after a restore, this node may be at a former host. So only its trusted mirrors can prove a
// conflict until they have answered, for at most an hour, and for as long as OTHER_HOST then lasts. Another proof
// counts when the host is confirmed.
internal sealed class Conflicts(
    OwnNetwork network,
    KnownOrganizations organizations,
    OwnOrganizations own,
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
    public async Task FoundAsync(string organization, BookConflictException found, Backing? backing = null)
    {
        if (await organizations.FindAnyAsync(organization) is not { } known) return;
        await TakeAsync(known,
            found.Evidence is { } logs ? Conflict.Of(found.Book, logs) : Conflict.Of(found.Book, found.CutHead!),
            backing);
    }

    /// <returns>False if the claim proves nothing.</returns>
    public async Task<bool> TakeAsync(KnownOrganization organization, Conflict claim, Backing? backing = null)
    {
        if (claim.ProvenAgainst(organization.Manifest) is not { } proven)
        {
            metrics.Refused("conflict");
            return false;
        }
        // We may watch the former host of one of our own lenders.
        if (await own.FindAsync(organization.Did) is null
            && await store.DoAsync(db => StoreAsync(db, organization, proven, backing)))
            reports.PlanSoon();
        return true;
    }

    /// <summary>Counts the proofs that were set aside, once their books are known to be the present host's.</summary>
    public async Task ReviewAsync()
    {
        foreach (var one in await store.DoAsync(db => (
            from proof in db.Conflicts
            join lender in db.KnownOrganizations.AsNoTracking() on proof.Organization equals lender.Did
            where proof.IsSetAside
            select new { proof.Book, Lender = lender }).ToListAsync()))
            if (one.Lender.ReadHosts(clock.GetUtcNow()).Counts(one.Book, backing: null)
                && await organizations.FindAnyAsync(one.Lender.Did) is { } known
                && await store.DoAsync(async db => await db.Conflicts.FindAsync(known.Did, one.Book)) is { } row)
                await TakeAsync(known, row.Read());
    }

    /// <summary>The proofs that other nodes get. Accepted ones are among them: each node decides for itself.</summary>
    public async Task<List<Conflict>> OfAsync(KnownOrganization organization) =>
        organization is { IsInConflict: false, HasFormerConflict: false } ? []
        : (await store.DoAsync(db => db.Conflicts.Where(row => row.Organization == organization.Did && !row.IsSetAside)
            .OrderBy(row => row.AcceptedAt != null).ThenByDescending(row => row.FoundAt)
            .Take(OfOrganizationMax).ToListAsync()))
        .ConvertAll(row => row.Read().ForReadersOf(organization.Manifest) with
        {
            FoundAt = row.FoundAt.ToUnixTimeSeconds(),
            // Not simply the present host, or we would vouch for what a slower mirror got from a former one.
            Node = organization.Hosts.StayOf(row.Book)?.Node,
        });

    /// <summary>
    /// Ends the conflict of a known organization. One accident forks several books, whose proofs come at different
    /// times, so this covers every book that is closed by now.
    /// </summary>
    /// <returns>Why not; null if it is done.</returns>
    public Task<Refusal?> AcceptAsync(Call call, string did, string reason, bool keepsMonths) =>
        store.DoAsync(async db =>
        {
            var lender = (await db.KnownOrganizations.FindAsync(did))!;
            if (await call.HasActedAsync(db) || !lender.IsInConflict) return null;
            var proofs = await db.Conflicts.Where(row => row.Organization == did && !row.IsSetAside).ToListAsync();
            var (manifest, now) = (OrganizationManifest.ReadStored(lender.Manifest), clock.GetUtcNow());
            var closed = manifest.Books.Where(book => book.ClosedAt is not null).Select(book => book.Key.ToId());
            var former = lender.Former().Union(proofs.Select(row => row.Book)).Union(closed).ToList();
            var (open, hosts) = (proofs.FindAll(row => row.AcceptedAt is null), lender.ReadHosts(now));
            var refusal = former.Exists(manifest.IsOpen) ? StillOpen
                : keepsMonths && !open.TrueForAll(row => hosts.IsRetired(row.Book)) ? NotRetired
                : null;
            if (refusal is not null)
            {
                db.Drop();
                return refusal;
            }
            foreach (var proof in open) (proof.AcceptedAt, proof.AcceptedReason) = (now, reason);
            (lender.IsInConflict, lender.AcceptedAt, lender.FormerBooks) = (false, now, string.Join(' ', former));
            if (!keepsMonths) lender.MonthsFrom = now;
            lender.ConflictVersion++;
            return null;
        });

    private static Refusal StillOpen =>
        new(Codes.IllegalState, "The lender still writes a book that has two versions. It must begin new books.");

    private static Refusal NotRetired => new(Codes.IllegalState,
        "The lender has signed two versions at its present host, so its months cannot be kept.");

    // Verdict, proof, mark and reports are one commit, so a crash neither loses the news nor starts it twice.
    private async Task<bool> StoreAsync(
        AccountsDb db, KnownOrganization organization, Conflict proven, Backing? backing)
    {
        var (did, book, now) = (organization.Did, proven.Book.ToId(), clock.GetUtcNow());
        var lender = (await db.KnownOrganizations.FindAsync(did))!;
        var all = await db.Conflicts.Where(row => row.Organization == did).ToListAsync();
        var (held, aside) = (all.FindAll(row => !row.IsSetAside), all.Find(row => row.IsSetAside));
        if (held.Exists(row => row.Book == book) || held.Count(row => row.AcceptedAt is null) >= OfOrganizationMax)
            return false;
        var hosts = lender.ReadHosts(now);
        if (hosts.IsUnchecked && !await HasMirrorAsync(db, hosts)) hosts = hosts.Checked();
        var counts = hosts.Counts(book, backing);
        // A proof that can still come to count takes the place of one that cannot.
        if (!counts && aside is not null && (hosts.IsRetired(book) || !hosts.IsRetired(aside.Book))) return false;
        if (aside is not null && (!counts || aside.Book == book)) db.Remove(aside);
        var accepted = counts && lender.Former().Contains(book) ? lender.AcceptedAt : null;
        db.Conflicts.Add(new()
        {
            Organization = did,
            Book = book,
            Json = JsonSerializer.Serialize(proven, PeerJson.Options),
            FoundAt = now,
            AcceptedAt = accepted,
            IsSetAside = !counts,
        });
        lender.ConflictVersion++;
        if (!counts) return false;
        lender.IsInConflict |= accepted is null;
        var near = await db.Nodes.Where(row => row.Trust == NodeTrust.Trusted || row.NeighbourSince != null)
            .Select(row => row.Did).ToListAsync();
        var told = near.Union(organization.Node.Manifest.Witnesses).Append(organization.Node.Did).Except([network.Did]);
        db.ConflictReports.AddRange(told.Select(node =>
            new ConflictReportRow { Node = node, Organization = did, Book = book, EndsAt = now + ReportedFor }));
        return true;
    }

    private static async Task<bool> HasMirrorAsync(AccountsDb db, LenderHosts hosts) =>
        (await db.Nodes.Where(row => row.Trust == NodeTrust.Trusted && row.Manifest != null).AsNoTracking()
            .ToListAsync()).Exists(row => !hosts.IsHost(row.Did) && new KnownNode(row).Manifest.Mirror);

    // The manifest of a node that is away for longer has expired.
    private static readonly TimeSpan ReportedFor = TimeSpan.FromDays(30);
}
