using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// Assigns a borrower to an agent. Of all agents, only this one sees and handles the borrower's loans. An agent who
/// invites a borrower is assigned at once.
/// </summary>
/// <param name="BorrowerId">ID of the borrower's account.</param>
/// <param name="AgentId">The agent; leave it out to assign none.</param>
[Needs(Act.AssignBorrowers), ForKeys(ApiRight.ManageMembers), OnRepeat(Repeat.RunAgain)]
internal sealed record AssignBorrower(ActorId BorrowerId, ActorId? AgentId = null) : Command<User>
{
    protected override async Task<User> RunAsync(Call call)
    {
        var user = (await call.Get<Members>().AssignAsync(call.Tenant, BorrowerId, AgentId, call)).OrThrow();
        await call.Get<IAssignmentFollower>().FollowAsync(call);
        return user;
    }
}
