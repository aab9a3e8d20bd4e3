using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>The status lists of the organizations whose nodes name this mirror as a witness.</summary>
internal sealed class WitnessedLists(GrowrNode node, OwnNetwork network, AccountsStore store, NetworkMetrics metrics)
{
    public Task<string?> FindAsync(string issuer, string? uri) => store.DoAsync(db => db.WitnessedLists
        .Where(row => row.Issuer == issuer && (uri == null || row.Uri == uri))
        .OrderByDescending(row => row.IssuedAt).Select(row => row.Token).FirstOrDefaultAsync());

    /// <summary>Asks an organization's node for the lists that may have changed, or are half a day old.</summary>
    public async Task FetchAsync(NodeVisit visit, KnownOrganization organization, bool isChanged)
    {
        foreach (var issuer in IssuersOf(organization))
        {
            var held = await store.DoAsync(db => db.WitnessedLists.FindAsync(issuer, organization.Did).AsTask());
            if (!isChanged && node.Now - held?.IssuedAt < FetchedAfter) continue;
            if (await new HandStatusList(issuer).AskAsync(visit) is { } token) await TakeAsync(organization, [token]);
        }
    }

    /// <summary>Takes tokens from the organization's own node.</summary>
    public async Task TakeAsync(KnownOrganization organization, IEnumerable<string> tokens)
    {
        var issuers = IssuersOf(organization);
        foreach (var token in tokens.Take(issuers.Length))
        {
            // Any organization can claim a did:web, so a token is verified before it can hide the genuine one.
            if (Jws.TryParse(token, TokenCharsMax, out var jws)
                && issuers.FirstOrDefault(did => jws.KeyOf(did) is not null) is { } issuer
                && await node.Verifiers.Foreign.VerifyAsync(token, issuer) is { } list && !list.Uri.Contains('\0'))
                await store.DoAsync(db => StoreAsync(db, organization, issuer, list));
            else
                metrics.Refused("status list");
        }
    }

    private async Task<bool> StoreAsync(AccountsDb db, KnownOrganization organization, string issuer, HandedList list)
    {
        var rows = await db.WitnessedLists.Where(row => row.Organization == organization.Did).ToListAsync();
        db.RemoveRange(rows.ExceptBy(IssuersOf(organization), row => row.Issuer));
        var row = rows.Find(one => one.Issuer == issuer)
            ?? db.WitnessedLists.Add(new() { Issuer = issuer, Organization = organization.Did }).Entity;
        if (list.IssuedAt < row.IssuedAt) return false;
        (row.Uri, row.Token, row.IssuedAt) = (list.Uri, list.Token, list.IssuedAt);
        return true;
    }

    private string[] IssuersOf(KnownOrganization organization) =>
        !organization.Node.Manifest.Witnesses.Contains(network.Did) ? []
        : organization.Manifest.Web is { } web && DidWeb.TryPlace(web, out _) ? [organization.Did, web]
        : [organization.Did];

    // A list of a node that cannot be compressed at all takes 60,000.
    private const int TokenCharsMax = 64 * 1024;
    private static readonly TimeSpan FetchedAfter = TimeSpan.FromHours(12);
}
