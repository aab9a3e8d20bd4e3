using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>Groups: for agents those they meet, for admins all of their organization.</summary>
/// <param name="Id">Only the group with this ID.</param>
/// <param name="DueOn">Only groups in which a member's oldest unpaid instalment is due on this day.</param>
[Named("groups"), Needs(Act.ReadLoans), Costly]
internal sealed record ListGroups(string? Id = null, DateOnly? DueOn = null) : ListQuery<Page<GroupView>>
{
    protected override async Task<Page<GroupView>> RunAsync(Call call)
    {
        var groups = new List<GroupView>();
        foreach (var group in await call.Get<Groups>().OfAsync(call, Id))
            if (DueOn is null || (await call.LoansOfAsync(group)).Exists(loan => loan.NextDueOn == DueOn))
                groups.Add(group);
        return this.PageOf(groups, "group/", group => group.Id);
    }
}
