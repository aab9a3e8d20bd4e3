using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// Declares that an admin also operates this node, so that the two accounts count as one person. That admin or an
/// operator can do it, and it cannot be taken back. The other admins then count as that person too, until
/// `confirmAdmin` has confirmed them again.
/// </summary>
/// <param name="UserId">ID of the admin's account.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.OwnAnswer)]
internal sealed record DeclareOperator(ActorId UserId) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        if (await call.Get<UserAccounts>().FindAsync(UserId) is not { Type: UserType.OriginatorAdmin } admin
            || !call.MayBlock(admin))
            throw MemberAccess.NoSuchUser;
        if (UserId != call.User)
            call.Needs(Scope.AdminsOfAnyOrganization);
        return await call.Get<AdminAccounts>()
            .DeclareOperatorAsync(UserId, call.Node.FindOrganization(admin.Tenant)?.MovedAt);
    }

    protected override async Task<User> RepeatAsync(Call call) =>
        await call.Get<UserAccounts>().FindAsync(UserId) ?? throw MemberAccess.NoSuchUser;
}
