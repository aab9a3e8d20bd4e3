using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>Which investors deal with which lenders of other nodes.</summary>
internal sealed class MetLenders(AccountsStore store, KnownOrganizations organizations, KnownNodes nodes)
{
    public static Refusal InConflict => new(Codes.IllegalState,
        "This lender has signed two different histories of its books. This node begins nothing new with it.");

    public static Refusal AtOtherHost => new(Codes.IllegalState,
        "A witness follows this lender at another host. Ask the operator of this node to check which host is right.");

    /// <exception cref="RefusedError">NOT_FOUND: it is not an organization of a watched node.</exception>
    public async Task<KnownOrganization> LenderAsync(string organizationDid) =>
        (SignedForm.IsDid(organizationDid) ? await organizations.FindAsync(organizationDid) : null)
        ?? throw new RefusedError(
            Codes.NotFound, "This node does not watch that lender. Its operator can trust the lender's node.",
            "organizationDid");

    public async Task<MetLenderRow> MeetAsync(ActorId investor, KnownOrganization lender)
    {
        // An invitation or a payment can follow at any time, and only a visit learns of it.
        await nodes.KeepWatchingAsync(lender.Node.Did);
        return await store.DoAsync(async db => await db.MetLenders.FindAsync(lender.Did, investor.Value)
            ?? db.MetLenders.Add(new()
            {
                OrganizationDid = lender.Did,
                HolderId = investor.Value,
                ToldOfChangeAt = lender.Hosts.ChangedAt,
            }).Entity);
    }

    /// <summary>Whether a node is the lender's host, and no trusted witness names another.</summary>
    public async Task<bool> IsAtAsync(MetLenderRow met, KnownNode node) =>
        await organizations.FindAnyAsync(met.OrganizationDid) is { Hosts: { IsDisputed: false } hosts }
        && hosts.Present == node.Did;

    public Task<MetLenderRow?> FindAsync(string organizationDid, ActorId investor) =>
        store.DoAsync(async db => await db.MetLenders.FindAsync(organizationDid, investor.Value));

    public Task<List<MetLenderRow>> AllAsync() => store.DoAsync(db => db.MetLenders.AsNoTracking().ToListAsync());

    public Task<List<MetLenderRow>> OfAsync(ActorId investor) =>
        store.DoAsync(db => db.MetLenders.AsNoTracking().Where(row => row.HolderId == investor.Value).ToListAsync());

    public Task<List<MetLenderRow>> AtAsync(string nodeDid) => store.DoAsync(db => db.KnownOrganizations
        .Where(lender => lender.NodeDid == nodeDid)
        .Join(db.MetLenders, lender => lender.Did, met => met.OrganizationDid, (_, met) => met)
        .AsNoTracking().ToListAsync());

    public Task ChangeAsync(MetLenderRow met, Action<MetLenderRow> change) => store.DoAsync(async db =>
    {
        change((await db.MetLenders.FindAsync(met.OrganizationDid, met.HolderId))!);
        return true;
    });
}
