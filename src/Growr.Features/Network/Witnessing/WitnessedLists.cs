using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>The status lists of the organizations whose nodes name this mirror as a witness.</summary>
internal sealed class WitnessedLists(GrowrNode node, OwnNetwork network, AccountsStore store, NetworkMetrics metrics)
{
    /// <summary>The newest lists that are kept besides the first. They hold one and a half million credentials.
    /// </summary>
    public const int FurtherMax = 16;

    public Task<string?> FindAsync(string issuer, string? uri)
    {
        var name = NameOf(issuer, uri ?? "");
        return store.DoAsync(db => db.WitnessedLists
            .Where(row => row.Issuer == name && (uri == null || row.Uri == uri))
            .OrderByDescending(row => row.IssuedAt).Select(row => row.Token).FirstOrDefaultAsync());
    }

    /// <summary>Asks an organization's node for the lists that may have changed, or are half a day old.</summary>
    public async Task FetchAsync(NodeVisit visit, KnownOrganization organization, bool isChanged)
    {
        foreach (var issuer in IssuersOf(organization))
        {
            var held = await store.DoAsync(db => db.WitnessedLists.FindAsync(issuer, organization.Did).AsTask());
            if (!isChanged && node.Now - held?.IssuedAt < FetchedAfter) continue;
            if (await new HandStatusList(issuer).AskAsync(visit) is not { Token: { } first } answer) continue;
            // The first list comes last, because its age says when to ask again.
            foreach (var uri in (answer.Further ?? []).TakeLast(FurtherMax))
                if (await new HandStatusList(issuer, uri).AskAsync(visit) is { Token: { } token })
                    await TakeAsync(organization, [token]);
            await TakeAsync(organization, [first]);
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
        var name = NameOf(issuer, list.Uri);
        var number = StatusAddress.Split(list.Uri).List;
        var byIssuer = rows.ToLookup(row => row.Issuer.Split(' ')[0]);
        db.RemoveRange(byIssuer.ExceptBy(IssuersOf(organization), same => same.Key).SelectMany(same => same));
        // No two further lists that are kept are that far apart, so an issuer cannot fill the table.
        db.RemoveRange(byIssuer[issuer].Where(row => number > 0 && row.Issuer != issuer
            && Math.Abs(StatusAddress.Split(row.Uri).List - number) >= FurtherMax));
        var row = rows.Find(one => one.Issuer == name)
            ?? db.WitnessedLists.Add(new() { Issuer = name, Organization = organization.Did }).Entity;
        if (list.IssuedAt < row.IssuedAt) return false;
        (row.Uri, row.Token, row.IssuedAt) = (list.Uri, list.Token, list.IssuedAt);
        return true;
    }

    /// <summary>The key of a list's row: its issuer, and after the first list also its number.</summary>
    private static string NameOf(string issuer, string uri) =>
        StatusAddress.Split(uri).List is > 0 and var number ? $"{issuer} {number}" : issuer;

    private string[] IssuersOf(KnownOrganization organization) =>
        !organization.Node.Manifest.Witnesses.Contains(network.Did) ? []
        : organization.Manifest.Web is { } web && DidWeb.TryPlace(web, out _) ? [organization.Did, web]
        : [organization.Did];

    // A list of a node that cannot be compressed at all takes 60,000.
    private const int TokenCharsMax = 64 * 1024;
    private static readonly TimeSpan FetchedAfter = TimeSpan.FromHours(12);
}
