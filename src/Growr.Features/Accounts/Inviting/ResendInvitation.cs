using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Makes a new code for a person who has not registered yet, at most three times a day. The old code stops working.
/// </summary>
[Needs(Act.ManageUsers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record ResendInvitation(ActorId UserId) : Command<Invited>
{
    protected override async Task<Invited> RunAsync(Call call)
    {
        if (await call.Get<UserAccounts>().FindAsync(UserId) is not { } found || !MayResend(call, found))
            throw MemberAccess.NoSuchUser;
        await call.RequireKeysInvitationAsync(found);
        if (found.CardNumber is not null)
            call.RequireCardMaker();
        await call.RequireMayInviteAsync(found.Type);
        ActorId? by = call.Caller.Role == Role.NodeOperator ? null : call.User;
        return (await call.Get<Invitations>().ResendAsync(found, call.InviterTo(found.Tenant), call.Command, by))
            .OrThrow();
    }

    // Whoever gets the code can come in as that person. So no organization gets that of an investor, whom another
    // one may have invited, and no agent that of somebody else's borrower.
    private static bool MayResend(Call call, User user) =>
        (user.Type == UserType.Investor
            ? call.MayBlock(user)
            : MembershipRules.MayInvite(call.Scope, call.Tenant, user.Type, user.Tenant))
        && (call.Scope != Scope.BorrowersToInvite || user.AgentId == call.User);
}
