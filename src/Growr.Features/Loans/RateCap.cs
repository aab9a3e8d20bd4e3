using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using static Growr.Actors.Origination.OrganizationChecks;

namespace Growr.Features.Loans;

/// <summary>Applies an organization's cap on the effective yearly rate to quotes and new plans.</summary>
internal static class RateCap
{
    /// <summary>Prices a loan, and says whether even the best pricing tier leaves it above the cap.</summary>
    public static LoanQuote Quote(
        Organization lender, ProjectKey project, ProjectOffer offer, LoanContract loan, DateOnly on)
    {
        var isAbove = lender.YearlyRateMax is { } max
            && PlannedLoan.AtEachPrice(offer, loan).All(priced => YearlyRateOf(priced, on) > max);
        return LoanQuote.Of(project, loan, on) with { IsAboveCap = isAbove };
    }

    /// <summary>A loan from before the cap may still get a plan that raises neither its rate nor its total.</summary>
    /// <exception cref="RefusedError">LIMIT_EXCEEDED: the plan is dearer, and above the cap.</exception>
    public static async Task RequirePlanAsync(Call call, LoanView loan, LoanTerms terms, int duration, DueDates? dates)
    {
        if (call.Organization.YearlyRateMax is not { } max)
            return;
        var (id, today) = (call.IdOf(loan.Key), await call.TodayAsync());
        // The loan itself refuses a plan that it cannot have.
        if (await call.Node.Entities.Query<LoanView>(new LoanQueries.GetRescheduled(id, today, terms, duration, dates))
            is not { OutstandingPrincipal.IsPositive: true } after)
            return;
        var plan = terms.AfterPayout();
        var isDearer = after.OutstandingAmount > loan.OutstandingAmount
            || terms.InterestRate > (loan.PlanTerms ?? loan.Terms).InterestRate
            || (terms.Type == LoanType.Flat && (loan.PlanTerms ?? loan.Terms).Type != LoanType.Flat);
        var rate = YearlyRateOf(new(plan, after.OutstandingPrincipal, duration) { DueDates = dates }, today);
        if (isDearer && rate > max && !await call.Node.Entities.HasDone(id, call.Command))
            throw new RefusedError(Codes.LimitExceeded,
                $"This plan costs more than the present one, and is above the cap of {max} % a year. Lower its rate.");
    }
}
