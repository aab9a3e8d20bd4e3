using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>A group follows its members to another agent, and its coming sheets follow the group.</summary>
internal sealed class GroupTransfers(AccountsStore store, Groups groups, SheetIndex index) : IAssignmentFollower
{
    public Task FollowAsync(Call call) => groups.Turns.RunAsync([call.Tenant.Value], async () =>
    {
        var agents = await store.DoAsync(db => MoveGroupsAsync(db, call.Tenant.Value));
        if (agents.Count > 0)
            await MoveSheetsAsync(call, agents);
        return agents;
    });

    /// <summary>A group whose agent has none of its members left goes to the agent who has most of them.</summary>
    /// <returns>The agent of each group that has one.</returns>
    private static async Task<Dictionary<string, string>> MoveGroupsAsync(AccountsDb db, string tenant)
    {
        var rows = await db.Groups.Where(row => row.TenantId == tenant && row.AgentId != null).ToListAsync();
        var counts = await db.GroupMembers.Where(member => member.TenantId == tenant)
            .Join(db.Users, member => member.UserId, user => user.Id,
                (member, user) => new { member.GroupId, user.AgentId })
            .Where(member => member.AgentId != null).GroupBy(member => member)
            .Select(members => new { members.Key.GroupId, members.Key.AgentId, Count = members.Count() }).ToListAsync();
        var agents = counts.OrderByDescending(count => count.Count)
            .ToLookup(count => count.GroupId, count => count.AgentId);
        foreach (var group in rows.Where(row => !agents[row.Id].Contains(row.AgentId)))
            group.AgentId = agents[group.Id].FirstOrDefault(group.AgentId);
        return rows.ToDictionary(row => row.Id, row => row.AgentId!);
    }

    private async Task MoveSheetsAsync(Call call, Dictionary<string, string> agents)
    {
        var today = await call.TodayAsync();
        foreach (var row in await index.RowsFromAsync(call.Tenant, today))
            if (agents.TryGetValue(row.GroupId, out var agent) && agent != row.AgentId
                && await index.FindAsync(call.Tenant, row.Id) is { IsBlank: true })
                await call.ChangeAsync(new SheetCommands.ReassignSheet(
                    call.SheetIdOf(row.Id), new(Ids.NewRandom()), ActorId.System, new(agent), today));
    }
}
