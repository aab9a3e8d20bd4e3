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
        var (groups, branch) = (new List<GroupView>(), call.ReadBranch(Branch));
        foreach (var group in await call.Get<Groups>().OfAsync(call, Id))
            if ((branch is null || await BranchOfAsync(call, group) == branch)
                && (DueOn is null || (await call.LoansOfAsync(group)).Exists(loan => loan.NextDueOn == DueOn)))
                groups.Add(group);
        return this.PageOf(groups, "group/", group => group.Id);
    }

    private static async Task<int> BranchOfAsync(Call call, GroupView group)
    {
        var ids = group is { MemberIds.IsEmpty: true, AgentId: { } agent } ? [agent] : group.MemberIds;
        return (await call.Get<People>().FindAsync(call.Tenant, ids)).Values.CountBy(person => person.Branch)
            .OrderByDescending(branch => branch.Value).ThenBy(branch => branch.Key).FirstOrDefault().Key;
    }
}
