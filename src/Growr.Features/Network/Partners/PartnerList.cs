using System.Collections.Immutable;
using Growr.Actors.Identity.Trust;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Partners;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Partners;

/// <summary>The partners of each organization, and the trust in their credentials that goes with them.</summary>
internal sealed class PartnerList(GrowrNode node, AccountsStore store, DoneCommands commands)
{
    /// <summary>Each application asks all of them at once.</summary>
    public const int CountMax = 20;

    // By organization. It protects the limit of partners, and the trust in them.
    private readonly KeyedLock _turns = new();

    /// <summary>The organization of this node that has a DID. A sandbox is nobody's partner.</summary>
    public TenantId? HostedHere(string did) => node.Identities.OrganizationOf(did) is { } tenant
        && SignedForm.IsDid(did) && node.Has(tenant) && !node.IsSandbox(tenant)
        ? tenant
        : null;

    public Task<List<PartnerRow>> OfAsync(TenantId tenant, bool withRemoved = false) => store.DoAsync(db => db.Partners
        .AsNoTracking().Where(row => row.TenantId == tenant.Value && (withRemoved || !row.IsRemoved)).ToListAsync());

    public async Task<PartnerRow?> FindAsync(TenantId tenant, string did) =>
        (await OfAsync(tenant)).Find(one => one.Did == did);

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public async Task<PartnerRow> RequireAsync(TenantId tenant, string did, bool withRemoved = false) =>
        (await OfAsync(tenant, withRemoved)).Find(one => one.Did == did) ?? throw new RefusedError(
            Codes.NotFound, "This lender is not a partner of your organization.", "organizationDid");

    public Task CountAsync(PartnerRow asker, string method) => store.ChangeAsync(db => db.Partners
        .Where(row => row.TenantId == asker.TenantId && row.Did == asker.Did)
        .ExecuteUpdateAsync(set => _ = method == PartnerCall.Debts
            ? set.SetProperty(row => row.DebtQuestions, row => row.DebtQuestions + 1)
            : set.SetProperty(row => row.RecordQuestions, row => row.RecordQuestions + 1)));

    /// <summary>Adds, changes or removes a partner. The row comes last, so a repeat finishes the trust.</summary>
    public Task SaveAsync(Call call, PartnerRow next) => _turns.RunAsync([next.TenantId], async () =>
    {
        if (await TakeAsync(call, next, isTrial: true))
            return true;
        var present = await OfAsync(call.Tenant);
        var before = present.Find(one => one.Did == next.Did);
        if (before is null && !next.IsRemoved && present.Count >= CountMax)
            throw new RefusedError(
                Codes.LimitExceeded, $"An organization can have {CountMax} partners. Remove one first.");
        foreach (var (place, did) in Trusted(next).Union(Trusted(before)).Index())
        {
            ImmutableArray<string> kinds = Trusted(next).Contains(did) ? [.. next.Categories.Split(' ')] : [];
            (await node.Entities.Send(new TrustCommands.SetTrustedIssuer(TrustList.IdOf(call.Tenant),
                new($"{call.Command}:{place}"), call.User, did, kinds, IssuerLevel.Local, null, null, []))).OrThrow();
        }
        await node.Issuers.TrustAsync(call.Tenant);
        return await TakeAsync(call, next, isTrial: false);
    });

    /// <returns>Whether the command was done before.</returns>
    private Task<bool> TakeAsync(Call call, PartnerRow next, bool isTrial) => store.DoAsync(async db =>
    {
        var wasDone = (await commands.TakeAsync(db, call.Command, $"{call.Asked}", next.Did, next.Categories))
            .OrThrow();
        if (wasDone || isTrial)
            db.Drop();
        else if (await db.Partners.FindAsync(next.TenantId, next.Did) is { } row)
            (row.Name, row.Web, row.Categories, row.IsRemoved) = (next.Name, next.Web, next.Categories, next.IsRemoved);
        else
            db.Partners.Add(next);
        return wasDone;
    });

    private static string[] Trusted(PartnerRow? partner) =>
        partner is null or { Categories: "" } ? [] : partner.Web is { } web ? [partner.Did, web] : [partner.Did];
}
