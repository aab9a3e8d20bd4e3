using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts;

/// <summary>
/// Invites a person: admins, auditors, investors and operators by e-mail address, agents and borrowers by phone number.
/// The node sends the code to that person. If it cannot, the code is in the answer, and you hand it over. All admins of
/// an organization are told of a new one; see `confirmAdmin`. The person begins in your branch.
/// </summary>
[Needs(Act.ManageUsers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record AddMember(NewMember Member) : Command<Invited>
{
    protected override async Task<Invited> RunAsync(Call call)
    {
        call.RequireBorrowerIfKey(Member.Type);
        var tenant = Member.OrganizationId ?? (Member.Type == UserType.Investor ? MembershipRules.Node : call.Tenant);
        if (!MembershipRules.MayInvite(call.Scope, call.Tenant, Member.Type, tenant))
            throw new RefusedError(Codes.Forbidden, "You cannot invite this kind of user to this organization.");
        if (tenant != MembershipRules.Node && !call.Node.Has(tenant))
            throw new RefusedError(Codes.NotFound, "No such organization.", "member.organizationId");
        if (Member.Type == UserType.Borrower && call.Caller.IsOfFund)
            throw new RefusedError(Codes.Forbidden, "You cannot invite this kind of user to this organization.");
        if (call.Node.IsSuspended(tenant))
            throw new RefusedError(Suspension.Refusal);
        var contact = Member.HasNoPhone ? await CardAsync(call) : Member.ContactIn(call.Node.CountryOf(tenant));
        if (contact.IsPhone)
            contact = (await call.Get<UserAccounts>().KnownAsync(contact.Value))!;
        await call.RequireMayInviteAsync(Member.Type);
        var invited = (await call.Get<Invitations>().InviteAsync(
            Member.Type, tenant, Member.CheckedName, contact, NewMember.CheckedLocale(Member.Locale), call.User,
            call.InviterTo(tenant), call.Command, call.Scope == Scope.BorrowersToInvite ? call.User : null,
            mayKnowAll: call.Scope == Scope.AdminsOfAnyOrganization, isByKey: call.Caller.Key is not null,
            branch: tenant == call.Tenant ? await BranchAsync(call) : OfficeLists.HeadOffice)).OrThrow();
        await call.TellAdminsAsync(Notice.AdminInvited, invited.User);
        return invited;
    }

    /// <summary>That of the person who invites, while it is open.</summary>
    private static async Task<int> BranchAsync(Call call) =>
        call.Node.FindOrganization(call.Tenant)?.BranchList() is { HasSeveral: true } branches
        && branches.Find((await call.Get<UserAccounts>().FindAsync(call.User))?.Branch) is { IsClosed: false } own
            ? own.Number
            : OfficeLists.HeadOffice;

    private Task<Contact> CardAsync(Call call)
    {
        if (Member.Type != UserType.Borrower)
            throw RefusedError.Invalid("member.hasNoPhone", "Only a borrower can have a card instead of a phone.");
        call.RequireCardMaker();
        if (Member.Phone is not null)
            throw RefusedError.Invalid("member.phone", "Leave the number empty for a member without a phone.");
        return call.Get<Invitations>().CardAsync(call.User, call.Command);
    }
}
