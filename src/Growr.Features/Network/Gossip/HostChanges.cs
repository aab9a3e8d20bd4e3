using System.Collections.Immutable;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Network.Partners;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>Follows organizations that move: gathers their <see cref="HostClaims"/>, and stores the outcome.</summary>
internal sealed class HostChanges(GrowrNode node, OwnNetwork network, AccountsStore store, Cosigning cosigning)
{
    /// <summary>The host of an organization has changed, or the operator has confirmed it.</summary>
    public event Action? Changed;

    /// <summary>The organizations that a second watched node lists, or that a witness follows elsewhere.</summary>
    public Task<(List<SecondListing> Listings, List<WitnessedHost> Witnessed)> ListAsync() => store.DoAsync(async db =>
    {
        var (listings, witnessed) = (new List<SecondListing>(), new List<WitnessedHost>());
        foreach (var (lender, hosts, claims) in await CasesAsync(db, await ContestedAsync(db)))
        {
            var (name, voices) = (OrganizationManifest.ReadStored(lender.Manifest).Name, claims.Voices(hosts).ToList());
            foreach (var claim in claims.Others)
                listings.Add(new(lender.Did, name, hosts.Present, claim.Node,
                    (await db.Nodes.FindAsync(claim.Node))!.Domain,
                    hosts.IsHost(claim.Node) || (claim.SeemsFormer && !voices.Exists(one => one.Node == claim.Node)),
                    hosts.Barred.Contains(claim.Node)));
            foreach (var voice in voices.Where(one => one.Node is not null))
                witnessed.Add(new(lender.Did, name, hosts.Present, hosts.IsDisputed, voice.Witness,
                    (await db.Nodes.FindAsync(voice.Witness))!.Manifest is { } text
                        ? NodeManifest.ReadStored(text).Name
                        : null,
                    voice.Node!));
        }
        return (listings, witnessed);
    });

    /// <summary>Reviews all organizations whose hosts are contested.</summary>
    public async Task FollowAsync() => await ReviewAsync(await store.DoAsync(ContestedAsync));

    /// <param name="dids">Of organizations.</param>
    /// <param name="hasAsked">Whether the trusted mirrors have been asked about them.</param>
    public async Task ReviewAsync(IEnumerable<string> dids, bool hasAsked = false)
    {
        foreach (var some in dids.Chunk(1_000))
            if (await store.DoAsync(async db =>
                {
                    var hasChanged = false;
                    foreach (var one in await CasesAsync(db, [.. some]))
                        hasChanged |= await StoreAsync(
                            db, one, (one.Claims with { HasAsked = hasAsked }).Review(one.Hosts));
                    return hasChanged;
                }))
                Changed?.Invoke();
    }

    /// <returns>False if that node does not list the organization.</returns>
    public async Task<bool> TryAcceptAsync(Call call, string organizationDid, string nodeDid)
    {
        var isAccepted = await store.DoAsync(async db =>
        {
            if (await call.HasActedAsync(db))
                return true;
            if (await CasesAsync(db, [organizationDid]) is [var one]
                && one.Claims.Accept(one.Hosts, nodeDid) is { } chosen)
            {
                await StoreAsync(db, one, chosen);
                return true;
            }
            db.Drop();
            return false;
        });
        if (isAccepted) Changed?.Invoke();
        return isAccepted;
    }

    /// <returns>True if the host has changed.</returns>
    private async Task<bool> StoreAsync(AccountsDb db, Case before, LenderHosts hosts)
    {
        var lender = before.Lender;
        if (hosts.Present == lender.NodeDid)
        {
            lender.Write(hosts);
            return false;
        }
        db.Remove((await db.SecondListings.FindAsync(lender.Did, hosts.Present))!);
        if (lender.IsListed && await db.SecondListings.FindAsync(lender.Did, lender.NodeDid) is null)
            db.SecondListings.Add(new() { Did = lender.Did, NodeDid = lender.NodeDid, Manifest = lender.Manifest });
        var manifest = before.Claims.Others.Single(claim => claim.Node == hosts.Present).Manifest;
        lender.List(manifest, hosts);
        await cosigning.NameHostAsync(db, manifest);
        (await db.Nodes.FindAsync(hosts.Present))!.HasOurMoney |=
            await db.MetLenders.AnyAsync(met => met.OrganizationDid == lender.Did);
        // The first sight was at a former host, whose figures say nothing about the lender.
        if (hosts.ChangedAt is null && await db.Readings.FindAsync(lender.Did) is { } read)
        {
            db.AtStoring(() => db.CopiedRows.Where(row => row.Did == lender.Did).ExecuteDeleteAsync());
            (read.Stamp, read.SizeBytes, read.HasRestated) = (null, 0, false);
        }
        return true;
    }

    private static Task<List<string>> ContestedAsync(AccountsDb db) => db.SecondListings.Select(row => row.Did)
        .Union(db.KnownOrganizations.Where(row => row.IsHostDisputed).Select(row => row.Did)).ToListAsync();

    private async Task<List<Case>> CasesAsync(AccountsDb db, List<string> dids)
    {
        var (now, cases) = (node.Now, new List<Case>());
        var lenders = await (
            from row in db.KnownOrganizations
            join host in db.Nodes on row.NodeDid equals host.Did
            where dids.Contains(row.Did)
            orderby row.Did
            select new { Row = row, IsListed = row.IsListed && host.ExpiresAt > now }).ToListAsync();
        var listings = (await (
            from row in db.SecondListings
            join other in db.Nodes on row.NodeDid equals other.Did
            where dids.Contains(row.Did) && other.IsWatched && other.ExpiresAt > now
            orderby row.NodeDid
            select new { row.Did, row.NodeDid, row.Manifest, other.Trust }).ToListAsync()).ToLookup(row => row.Did);
        var signed = (await (
            from row in db.Cosignatures
            join witness in db.Nodes on row.Witness equals witness.Did
            where dids.Contains(row.Organization) && row.Month == CosignatureRow.Newest
                && witness.Trust == NodeTrust.Trusted
            orderby row.Witness
            select row.Text).ToListAsync()).Select(Cosignature.ReadStored).ToLookup(one => one.Organization);
        foreach (var lender in lenders)
        {
            var (did, present) = (lender.Row.Did, OrganizationManifest.ReadStored(lender.Row.Manifest));
            List<HostClaim> others =
            [
                .. from row in listings[did]
                   where row.NodeDid != present.Node
                   let manifest = OrganizationManifest.ReadStored(row.Manifest)
                   select new HostClaim(manifest, row.Trust == NodeTrust.Trusted, present.Follows(manifest)),
            ];
            // The former host of one of our own lenders has no dispute with us.
            var claims = new HostClaims(others, [.. signed[did].Where(one => one.Node != network.Did)], now)
            {
                IsListed = lender.IsListed,
            };
            cases.Add(new(lender.Row, lender.Row.ReadHosts(now), others is [] ? claims : claims with
            {
                DealsWithLender = network.Settings.IsMirror
                    || await db.MetLenders.AnyAsync(met => met.OrganizationDid == did)
                    || await db.Partners.AnyAsync(partner => partner.Did == did && !partner.IsRemoved),
                Held = await HeldAsync(db, did),
            }));
        }
        return cases;
    }

    private static async Task<ImmutableDictionary<string, long>> HeldAsync(AccountsDb db, string did)
    {
        var held = await db.MirroredBooks.Where(row => row.Organization == did && row.SignedHash != null)
            .ToDictionaryAsync(row => row.Key, row => row.SignedLength);
        if (await db.Readings.FindAsync(did) is { } read)
            foreach (var (book, length) in
                new[] { (read.LoansBook, read.LoansLength), (read.ProjectsBook, read.ProjectsLength) })
                if (book is not null) held[book] = Math.Max(length, held.GetValueOrDefault(book));
        return held.ToImmutableDictionary();
    }

    private sealed record Case(KnownOrganizationRow Lender, LenderHosts Hosts, HostClaims Claims);
}

/// <summary>A node lists an organization that this node follows at another; see `acceptNewHost`.</summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="Organization">The name that it gives itself.</param>
/// <param name="PresentNodeDid">DID of the node at which it is followed.</param>
/// <param name="NodeDid">DID of the other node.</param>
/// <param name="Domain">The checked domain of the other node; null without one.</param>
/// <param name="IsFormerHost">Whether this node has left the other one, or that one still writes books that the
/// organization has closed.</param>
/// <param name="IsBarred">True if only `acceptNewHost` changes to it, because another host was preferred.</param>
public sealed record SecondListing(
    string OrganizationDid, string Organization, string PresentNodeDid, string NodeDid, string? Domain,
    bool IsFormerHost, bool IsBarred);

/// <summary>Where a trusted witness follows an organization whose host is contested.</summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="Organization">The name that it gives itself.</param>
/// <param name="PresentNodeDid">DID of the node at which this node follows it.</param>
/// <param name="HasOtherHost">Whether it has the warning OTHER_HOST, by this witness or another.</param>
/// <param name="WitnessDid">DID of the witness.</param>
/// <param name="Witness">The name that the witness gives itself; null while it has not been found.</param>
/// <param name="NodeDid">DID of the host that the witness has named within 30 days.</param>
public sealed record WitnessedHost(
    string OrganizationDid, string Organization, string PresentNodeDid, bool HasOtherHost, string WitnessDid,
    string? Witness, string NodeDid);
