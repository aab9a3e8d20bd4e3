using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// What a loan would cost. An amount or duration outside the project's limits is moved to the nearest one that is
/// allowed. If its interest is above `totalCostCap`, it is priced at the dearest pricing tier that fits. LIMIT_EXCEEDED
/// if none does.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="FirstDueOn">When the first instalment is due, such as 2026-02-15; by default one period after the plan
/// begins. Interest is charged for the actual days.</param>
/// <param name="DueDay">Day of the month on which instalments are due, 1 to 31. In shorter months it is the last
/// day.</param>
[Needs(Act.ApplyForLoans)]
internal sealed record QuoteLoan(
    ProjectKey ProjectKey, Money Amount, int Duration, DateOnly? FirstDueOn = null, int? DueDay = null)
    : Query<LoanQuote>
{
    protected override async Task<LoanQuote> RunAsync(Call call)
    {
        var (project, today) = (await call.OpenProjectAsync(ProjectKey), await call.TodayAsync());
        var planned = PlannedLoan.Nearest(project.Offer, Amount, Duration);
        var dated = PlannedLoan.Dated(planned, call.Organization, FirstDueOn, DueDay, today);
        var priced = PlannedLoan.AtEachPrice(project.Offer, dated)
            .FirstOrDefault(loan => CostCap.Allows(loan, today), dated);
        return CostCap.FaultOf(priced, today) is { } fault
            ? throw new RefusedError(fault)
            : RateCap.Quote(call.Organization, ProjectKey, project.Offer, priced, today);
    }
}
