using Growr.Actors.Tenancy;

namespace Growr.Features.Accounting;

/// <summary>The month that waits for a second admin, if there is one.</summary>
[Named("monthsToConfirm"), Needs(Act.MoveLoans)]
internal sealed record ListMonthsToConfirm : Query<IReadOnlyList<MonthClosing>>
{
    protected override async Task<IReadOnlyList<MonthClosing>> RunAsync(Call call) =>
        (await call.Get<Months>().AllAsync(call.OwnTenant)).FindAll(month => month.ClosedBy is null);
}
