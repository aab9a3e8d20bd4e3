using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Partners;

/// <summary>
/// Knows the names that lenders have issued under, and asks the present host of one that has moved. A lender could
/// claim anybody's did:web as its former one, so a name counts only if this node or the asker has seen it proven.
/// </summary>
internal sealed class MovedIssuers(
    GrowrNode node, OwnNetwork network, AccountsStore store, KnownOrganizations organizations, PartnerList partners,
    Visits visits) : IMovedIssuers
{
    // Somebody waits for an application or a payout meanwhile.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(8);

    public async Task<bool> HasMovedAsync(string did) =>
        await organizations.FindAnyAsync(did) is { Hosts.KnownMovedAt: not null };

    public async Task<Dictionary<string, MovedIssuer?>> FindAsync(IReadOnlyList<string> dids, TenantId asker)
    {
        var lenders = new Dictionary<string, string?>();
        foreach (var did in dids)
            lenders[did] = did.StartsWith(DidKey.Prefix, StringComparison.Ordinal)
                ? did
                : await LenderOfAsync(did, asker.Value);
        var known = await organizations.KnownAmongAsync(lenders.Values.OfType<string>());
        var moved = new Dictionary<string, MovedIssuer?>();
        foreach (var (did, lender) in lenders)
            moved[did] = lender is null ? null : await MovedAsync(lender, known.Contains(lender));
        return moved;
    }

    public async Task<RegisterPart> AskAsync(MovedIssuer issuer, IReadOnlyCollection<int> places)
    {
        if (!network.IsOn
            || await organizations.FindAnyAsync(issuer.Did) is not { Node.Trust: not NodeTrust.Blocked } known)
            return RegisterPart.Unread;
        using var deadline = new CancellationTokenSource(WaitMax);
        try
        {
            return await visits.RunAsync(known.Node.Did, visit => ReadAsync(visit, issuer.Did, places), deadline.Token);
        }
        catch (Exception fault) when (fault is PeerLostException or RefusedError or OperationCanceledException)
        {
            return RegisterPart.Unread;
        }
    }

    private async Task<MovedIssuer?> MovedAsync(string lender, bool isKnown)
    {
        if (partners.HostedHere(lender) is { } here)
            return node.FindOrganization(here)!.MovedAt is null ? null : new(lender);
        return isKnown && await organizations.FindAnyAsync(lender) is { Manifest.MovedAt: not null } known
            ? new(lender, SetPartner.ProvenWeb(known.Manifest, known.Node.Domain), known.Hosts.Stays[^1].Since)
            : null;
    }

    // The host is told only where a part begins, or it would learn which of its members applies here.
    private static async Task<RegisterPart> ReadAsync(NodeVisit visit, string issuer, IReadOnlyCollection<int> places)
    {
        var all = await PartAsync(0);
        var width = Math.Max(all.Width, RegisterPart.WidthMin);
        foreach (var start in places.Select(place => place - place % width).Except([0]))
            all = all with { Entries = [.. all.Entries, .. (await PartAsync(start)).Entries] };
        return all;

        Task<RegisterPart> PartAsync(int start) =>
            visit.CallAsync<RegisterPart>("getRegister", new GetRegister(issuer, start));
    }

    private async Task<string?> LenderOfAsync(string web, string asker) => !DidWeb.TryPlace(web, out _)
        ? null
        : await store.DoAsync(async db =>
            await db.Partners.Where(row => row.TenantId == asker && row.Web == web).Select(row => row.Did)
                .FirstOrDefaultAsync() ?? (await db.IssuerNames.FindAsync(web))?.Did);
}

/// <summary>Notes each lender's did:web at a node while it is proven, because a former host can withdraw it.</summary>
internal sealed class IssuerNames(AccountsStore store) : IVisitStep
{
    public async Task<bool> VisitAsync(NodeVisit visit) => visit.Node.Domain is { } domain
        && await store.DoAsync(async db =>
        {
            var host = visit.Node.Did;
            var noted = db.IssuerNames.Where(row => row.NodeDid == host).Select(row => row.Did);
            var listed = db.KnownOrganizations.Where(row => row.NodeDid == host && !noted.Contains(row.Did))
                .Select(row => row.Manifest)
                .Concat(db.SecondListings.Where(row => row.NodeDid == host && !noted.Contains(row.Did))
                    .Select(row => row.Manifest));
            // A name stays with the first lender that had it.
            foreach (var lender in (await listed.ToListAsync()).Select(OrganizationManifest.ReadStored))
                if (SetPartner.ProvenWeb(lender, domain) is { } web && await db.IssuerNames.FindAsync(web) is null)
                    db.IssuerNames.Add(new() { Web = web, Did = lender.Did, NodeDid = host });
            return false;
        });
}

/// <summary>The first proven did:web of a lender at a node.</summary>
internal sealed class IssuerNameRow
{
    public required string Web { get; init; }

    public required string Did { get; init; }

    public required string NodeDid { get; init; }
}
