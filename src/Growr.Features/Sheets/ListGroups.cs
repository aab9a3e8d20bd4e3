using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Sheets;

/// <summary>Groups: for agents those they meet, for admins all of their organization.</summary>
/// <param name="Id">Only the group with this ID.</param>
/// <param name="DueOn">Only groups in which a member's oldest unpaid instalment is due on this day.</param>
/// <param name="Branch">Only the groups of this branch: that of most of their members, or else of their agent.</param>
[Named("groups"), Needs(Act.ReadLoans), Costly]
internal sealed record ListGroups(string? Id = null, DateOnly? DueOn = null, int? Branch = null)
    : ListQuery<Page<GroupView>>
{
    protected override async Task<Page<GroupView>> RunAsync(Call call)
    {
        var groups = call.Get<Groups>();
        var branch = call.ReadBranch(Branch);
        var rows = (await groups.RowsAsync(call.OwnTenant, Id, call.OwnAgent())).ToDictionary(row => row.Id);
        if (DueOn is not null)
            await call.Node.ListsAsync(call.Tenant);
        var people = branch is null && DueOn is null ? null : await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        var due = DueOn is { } day ? OwingOn(day, people!, call.OwnAgent()) : null;
        return await this.FindAsync(rows.Keys, "group/", FindAsync, group => group.Id);

        async Task<IEnumerable<GroupView>> FindAsync(string[] some) =>
            from one in await groups.WithMembersAsync(call.Tenant, [.. some.Select(id => rows[id])])
            where branch is null || BranchOf(one, people!) == branch
            where due?[people!.Owners.AliasOf(one.AgentId)].Intersect(one.MemberIds).Any() != false
            select one;
    }

    /// <summary>The members whose oldest unpaid instalment is due on a day, by the alias of their agent.</summary>
    private static ILookup<ActorId?, ActorId> OwingOn(DateOnly day, IndexedPeople people, ActorId? agent) =>
        people.Lists.Rows(Tables.Loans, new RowQuery()
            .Where("due_on", "=", day).Where("agent", "=", people.Owners.AliasOf(agent)?.Value))
        .Where(loan => loan.Owner.Sealed is not null)
        .ToLookup(loan => loan.Owner.Agent, loan => people.Owners.Open(loan)!.Value);

    private static int BranchOf(GroupView group, IndexedPeople people)
    {
        var ids = group is { MemberIds.IsEmpty: true, AgentId: { } agent } ? [agent] : group.MemberIds;
        return people.Lists.Rows(PersonRow.Table, new RowQuery().Among("id", ids.Select(id => id.Value)))
            .CountBy(person => person.Branch)
            .OrderByDescending(branch => branch.Value).ThenBy(branch => branch.Key).FirstOrDefault().Key;
    }
}
