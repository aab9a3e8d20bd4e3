using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Registers;

namespace Growr.Features.Erasures;

/// <summary>
/// Removes a person from your organization, or withdraws an invitation. Operators can only withdraw invitations: of
/// admins, investors and other operators. All sessions end, and the phone number or e-mail address can be invited
/// again.
/// </summary>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RemoveMember(ActorId UserId) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var found = await call.Get<UserAccounts>().FindAsync(UserId) ?? throw MemberAccess.NoSuchUser;
        var mayRemove = MembershipRules.MayRemove(call.Scope, call.Tenant, found.Tenant);
        if (!mayRemove && !call.MayBlock(found))
            throw MemberAccess.NoSuchUser;
        // A noted name prevents the removal, and that of an imported loan may not have been looked up yet.
        if (found is { Type: UserType.Borrower, Status: UserStatus.Invited })
            foreach (var loan in await call.Get<LoanLookup>().LoansOfAsync(found.Tenant, found.Id))
                await call.Get<Subjects>().NoteAsync(found.Tenant, loan.UserDid, found.Id);
        var removed = await call.EndingSessionsAsync(
            await call.Get<Members>().RemoveAsync(UserId, isInvitationOnly: !mayRemove, call.Command));
        await call.Get<PeopleIndex>().ErasedAsync(found.Tenant, found.Id);
        await call.Get<FileStore>().DestroyDueAsync(found.Tenant);
        call.Get<PolicyChanges>().EndNoticeAbout(found, call.Command);
        return removed;
    }
}
