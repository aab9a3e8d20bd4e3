using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Knows whose the investments on other nodes are. Keys and investments belong to a holder ID, which never changes. A
/// person has the ID of their account. A fund has its own ID, and those that persons have handed over to it.
/// </summary>
internal sealed class Holders(GrowrNode node, AccountsStore store, UserAccounts users, Outbox outbox)
{
    // Keys for lenders derive from the holder ID, so a hand-over changes no key and needs no call to a lender.

    /// <summary>The IDs whose investments the caller sees. A person who has handed over has none.</summary>
    public Task<List<ActorId>> OfAsync(Caller caller) =>
        caller.IsOfFund ? OfFundAsync(caller.Tenant) : OfPersonAsync(caller.User);

    public async Task<List<ActorId>> OfPersonAsync(ActorId person) => await FundOfAsync(person) is null ? [person] : [];

    /// <summary>The fund's own ID comes first.</summary>
    public async Task<List<ActorId>> OfFundAsync(TenantId fund) =>
    [
        new(fund.Value),
        .. (await store.DoAsync(db => db.HandOvers.Where(row => row.TenantId == fund.Value && row.IsDone)
            .OrderBy(row => row.At).Select(row => row.HolderId).ToListAsync())).Select(id => new ActorId(id)),
    ];

    /// <summary>Every ID that may have an investment.</summary>
    public async Task<List<string>> AllAsync() =>
    [
        .. await store.DoAsync(db => db.Users
            .Where(row => row.Type == UserType.Investor && row.Status != UserStatus.Erased).Select(row => row.Id)
            .Union(db.HandOvers.Select(row => row.HolderId)).ToListAsync()),
        .. node.Organizations.Where(one => one.IsFund).Select(one => one.Id.Value),
    ];

    /// <returns>Null for the ID of a person.</returns>
    public async Task<Organization?> FundOfAsync(ActorId holder) => node.FindOrganization(new(holder.Value))
        ?? (await store.DoAsync(async db => await db.HandOvers.FindAsync(holder.Value)) is { IsDone: true } handed
            ? node.FindOrganization(new(handed.TenantId))
            : null);

    /// <returns>Null once the person was erased, or the fund deleted.</returns>
    public async Task<Holder?> FindAsync(ActorId id)
    {
        if (await FundOfAsync(id) is { } fund)
            return new(fund.LegalName, fund.HelpContact ?? await AdminsAddressAsync(fund.Id),
                IsActive: fund.Status == OrganizationStatus.Active,
                InvestorProfile.Of(fund));
        return await users.FindAsync(id) is { Status: UserStatus.Active or UserStatus.Blocked } person
            ? new(person.InvestorProfile?.LegalName ?? person.Name, person.Email, person.Status == UserStatus.Active,
                person.InvestorProfile?.AsCompany())
            : null;
    }

    /// <summary>Sends a letter to the person, or to all admins of the fund.</summary>
    public async Task TellAsync(Notice notice, ActorId holder, CommandId about) =>
        await (await FundOfAsync(holder) is { } fund
            ? outbox.TellAsync(notice, null, fund.Id, about)
            : outbox.TellAsync(notice, holder, MembershipRules.Node, about));

    private Task<string?> AdminsAddressAsync(TenantId fund) => store.DoAsync(async db => await db.Users.AsNoTracking()
        .Where(row =>
            row.TenantId == fund.Value && row.Type == UserType.OriginatorAdmin && row.Status == UserStatus.Active)
        .OrderBy(row => row.CreatedAt).FirstOrDefaultAsync() is { } admin
            ? users.Shown(admin).Email
            : null);
}

/// <summary>A person or a fund, as lenders are told of them.</summary>
/// <param name="Name">The legal name, if there is one.</param>
/// <param name="Contact">How the lender can reach them.</param>
/// <param name="IsActive">False for a blocked person and a suspended fund, whose steps are not sent.</param>
/// <param name="Company">What contracts name; null for a person.</param>
internal sealed record Holder(string Name, string? Contact, bool IsActive, InvestorProfile? Company)
{
    public override string ToString() => "holder of investments";
}
