using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Sheets;

/// <summary>
/// Members who get no text messages, and whose signed schedule somebody other than their agent should look at: those
/// whose line on a sheet was short, and one other by chance for each group and month. A note about the member by
/// such a person (`addNote`) takes them off the list. Those who have waited longest come first.
/// </summary>
[Named("membersToVisit"), Needs(Act.ReadLoans), Costly]
internal sealed record ListMembersToVisit : ListQuery<CountedPage<MemberToVisit>>
{
    protected override async Task<CountedPage<MemberToVisit>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var rows = (await call.Get<MemberVisits>().OpenAsync(call.OwnTenant))
            .OrderBy(row => !row.IsShort).ThenBy(row => row.Day).DistinctBy(row => row.UserId).ToList();
        var page = this.PageOf(rows, "visit/", row => $"{row.Day}/{row.UserId}");
        var people = await call.Get<People>().UsersAsync(call.Tenant, page.Edges.Select(edge => edge.Node.UserId));
        var edges =
            from edge in page.Edges
            let row = edge.Node
            select new Edge<MemberToVisit>(edge.Cursor, new(new(row.UserId), people[row.UserId].Name, new(row.AgentId),
                row.SheetId, DateOnly.FromDayNumber(row.Day), row.IsShort));
        return new(new([.. edges], page.PageInfo), rows.Count);
    }
}

/// <summary>A member whom somebody other than their agent should visit.</summary>
/// <param name="MemberId">ID of the member's account.</param>
/// <param name="Name">Name of the member.</param>
/// <param name="AgentId">The agent of the sheet.</param>
/// <param name="SheetId">ID of the first sheet that has put them on the list.</param>
/// <param name="On">The day of that sheet.</param>
/// <param name="IsShort">True if their line had less than was due; false if they were picked by chance.</param>
internal sealed record MemberToVisit(
    ActorId MemberId, string Name, ActorId AgentId, string SheetId, DateOnly On, bool IsShort)
{
    public override string ToString() => $"visit of {MemberId}";
}
