using System.Collections.Immutable;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes a new plan for everything unpaid; another admin must confirm it. If it can cost more, the borrower must
/// sign it, too. If it can cost more or ends later, each guarantor must sign it before the borrower.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Terms">Conditions of the plan. Those that you leave out stay as the loan has them.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="FirstDueOn">When the first instalment is due, such as 2026-02-15; by default one period after the plan
/// begins. Interest is charged for the actual days.</param>
/// <param name="DueDay">Day of the month on which instalments are due, 1 to 31. In shorter months it is the last
/// day.</param>
/// <param name="Releases">Numbers of guarantees that end when the plan begins, so that they need no signature.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RescheduleLoan(
    LoanKey Key, LoanTerms Terms, int Duration, string Reason, DateOnly? FirstDueOn = null, int? DueDay = null,
    ImmutableArray<int>? Releases = null) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var (loan, today) = (await call.LoanAsync(Key), await call.TodayAsync());
        var terms = Terms.Replacing(loan.PlanTerms ?? loan.Terms, GivenFields?["terms"]);
        var dates = (this with { Terms = terms }).DatesOf(call, loan, today);
        if (!await call.Node.Entities.HasDone(call.IdOf(Key), call.Command))
            LoanTrial.RequireWithinCostCap(call, new(call.IdOf(Key), today, terms, Duration, dates));
        await RateCap.RequirePlanAsync(call, loan, terms, Duration, dates);
        var propose = new LoanCommands.ProposeReschedule(
            call.IdOf(Key), call.Command, call.User, terms, Duration, await call.ReasonAsync(Key, Reason));
        return await call.ChangeAsync(
            propose with { DueDates = dates, Released = Releases is [] ? null : Releases });
    }

    internal DueDates? DatesOf(Call call, LoanView loan, DateOnly today)
    {
        // A borrower who chose a day of the month keeps it, unless another one is chosen now.
        var day = DueDay
            ?? (FirstDueOn is null && Terms.PeriodUnit == PeriodUnit.Month ? loan.DueDates?.DayOfMonth : null);
        return PlannedLoan.Dated(
            new LoanContract(Terms, loan.ContractAmount, Duration), call.Organization, FirstDueOn, day, today,
            isRepeat: loan.Proposal is not null).DueDates;
    }
}
