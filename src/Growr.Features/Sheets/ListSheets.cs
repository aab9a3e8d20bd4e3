using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Sheets;

/// <summary>Collection sheets, the latest day first: for agents their own, for admins all of their organization.
/// </summary>
/// <param name="Status">Only sheets with this status.</param>
/// <param name="GroupId">Only sheets of this group.</param>
/// <param name="ToCheck">True for only those that need an admin, or are open on their third day or later.</param>
[Named("sheets"), Needs(Act.ReadLoans), Costly]
internal sealed record ListSheets(SheetStatus? Status = null, string? GroupId = null, bool ToCheck = false)
    : ListQuery<CountedPage<ShownSheet>>
{
    protected override async Task<CountedPage<ShownSheet>> RunAsync(Call call)
    {
        var (agent, index, today) = (call.OwnAgent(), call.Get<SheetIndex>(), await call.TodayAsync());
        var found = (await index.UnsettledAsync(call.Tenant))
            .Where(one => !ToCheck || one.NeedsAdmin || (one.Status == SheetStatus.Open && today >= one.On.AddDays(2)))
            .Select(one => new Found(one.Id, one.GroupId, one.AgentId, one.On.DayNumber, one.Status)).ToList();
        if (!ToCheck && Status is null or SheetStatus.Booked or SheetStatus.Cancelled)
            found.AddRange((await index.RowsAsync(call.Tenant, isSettled: true))
                .Select(row => new Found(row.Id, row.GroupId, new(row.AgentId), row.Day, row.Status)));
        var wanted = found.DistinctBy(one => one.Id).Where(one => (agent ?? one.AgentId) == one.AgentId
            && (Status ?? one.Status) == one.Status && (GroupId ?? one.GroupId) == one.GroupId).ToList();
        return new(await this.PageOfAsync(wanted, "sheet/", one => $"{int.MaxValue - one.Day}/{one.Id}",
            async one => await ShownSheet.OfAsync(call, await call.SheetAsync(one.Id))), wanted.Count);
    }

    private sealed record Found(string Id, string GroupId, ActorId AgentId, int Day, SheetStatus Status);
}
