using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Loans;

/// <summary>
/// A loan as it would be if the plan of `rescheduleLoan` with these arguments were confirmed today. Nothing is changed.
/// Null if the loan cannot have this plan.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="Terms">The conditions of the plan; by default those that the loan has.</param>
/// <param name="FirstDueOn">When the first instalment is due; by default one period from today.</param>
/// <param name="DueDay">Day of the month on which instalments are due, 1 to 31.</param>
[Needs(Act.MoveLoans), Costly]
internal sealed record PreviewReschedule(
    LoanKey Key, int Duration, LoanTerms? Terms = null, DateOnly? FirstDueOn = null, int? DueDay = null)
    : Query<LoanView?>
{
    /// <summary>Refuses a plan above the cost cap as `rescheduleLoan` does, for a form that must name the cause.
    /// </summary>
    internal bool IsTryOut { get; init; }

    protected override async Task<LoanView?> RunAsync(Call call)
    {
        var (loan, today) = (await call.LoanAsync(Key), await call.TodayAsync());
        var present = loan.PlanTerms ?? loan.Terms;
        var terms = Terms?.Replacing(present, GivenFields?["terms"]) ?? present;
        var plan = new RescheduleLoan(Key, terms, Duration, "", FirstDueOn, DueDay);
        var asked = new LoanQueries.GetRescheduled(
            call.IdOf(Key), today, plan.Terms, Duration, plan.DatesOf(call, loan, today));
        if (IsTryOut)
            LoanTrial.RequireWithinCostCap(call, asked);
        return await call.Node.Entities.Query<LoanView>(asked) is { } after ? call.Seen(after) : null;
    }
}
