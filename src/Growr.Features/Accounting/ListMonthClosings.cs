using Growr.Actors.Tenancy;

namespace Growr.Features.Accounting;

/// <summary>
/// The months that your organization has closed, oldest first. The last one may still wait for a second admin.
/// </summary>
[Named("monthClosings"), Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts)]
internal sealed record ListMonthClosings : Query<IReadOnlyList<MonthClosing>>
{
    protected override async Task<IReadOnlyList<MonthClosing>> RunAsync(Call call) =>
        await call.Get<Months>().AllAsync(call.OwnTenant);
}
