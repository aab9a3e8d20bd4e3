using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Assigns many borrowers to one agent, all or none, whether they have registered or not: those you name, all those of
/// another agent, or by default all who have no agent. Returns how many borrowers the agent visits afterwards.
/// </summary>
/// <param name="AgentId">The agent who visits them from now on.</param>
/// <param name="BorrowerIds">IDs of up to 100 borrowers.</param>
/// <param name="FromAgentId">The agent who has visited them so far.</param>
[Needs(Act.AssignBorrowers), OnRepeat(Repeat.RunAgain)]
internal sealed record AssignBorrowers(
    ActorId AgentId, ImmutableArray<ActorId>? BorrowerIds = null, ActorId? FromAgentId = null) : Command<int>
{
    protected override async Task<int> RunAsync(Call call)
    {
        if (BorrowerIds is { Length: 0 or > Paging.SizeMax })
            throw RefusedError.Invalid("borrowerIds", $"Choose 1 to {Paging.SizeMax} borrowers.");
        var store = call.Get<AccountsStore>();
        (await store.DoAsync(db => AssignAsync(call, db))).OrThrow();
        await call.Get<IAssignmentFollower>().FollowAsync(call);
        return await store.DoAsync(db => BorrowersOf(call.Tenant, db).CountAsync(row => row.AgentId == AgentId.Value));
    }

    private async Task<Answer<bool>> AssignAsync(Call call, AccountsDb db)
    {
        if (await db.Users.FindAsync(AgentId.Value) is not
            { Type: UserType.OriginatorAgent, Status: UserStatus.Active or UserStatus.Invited } agent
            || agent.TenantId != call.Tenant.Value)
            return new Refusal(Codes.NotFound, "No such agent.");
        var (named, from) = (BorrowerIds?.Select(id => id.Value).Distinct().ToList(), FromAgentId?.Value);
        var taken = await call.Get<DoneCommands>()
            .TakeAsync(db, call, ["assign many", agent.Id, from, .. named ?? []]);
        if (taken is not Answer<bool>.Granted { Value: false })
            return taken;
        var rows = BorrowersOf(call.Tenant, db);
        if (named is null || from is not null)
            rows = rows.Where(row => row.AgentId == from);
        if (named is not null)
            rows = rows.Where(row => named.Contains(row.Id));
        if (named is not null && await rows.CountAsync() != named.Count)
            return UserAccounts.Dropped(db, new Refusal(Codes.NotFound, "No such borrower."));
        // An agent who is removed at this moment must not keep them: one of the two changes is done again.
        agent.Version++;
        db.AtStoring(() => rows.ExecuteUpdateAsync(set =>
            set.SetProperty(row => row.AgentId, agent.Id).SetProperty(row => row.Version, row => row.Version + 1)));
        return true;
    }

    private static IQueryable<UserRow> BorrowersOf(TenantId tenant, AccountsDb db) => db.Users.Where(row =>
        row.TenantId == tenant.Value && row.Type == UserType.Borrower
        && row.Status != UserStatus.Erased && row.Status != UserStatus.Left);
}
