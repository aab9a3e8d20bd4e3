using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>What a wish for a loan would become.</summary>
internal static class PlannedLoan
{
    /// <summary>Within the limits of the project, so that nobody asks for a plan of a million instalments. Beyond them an application is declined.</summary>
    /// <exception cref="RefusedError">VALIDATION: the project lends another currency.</exception>
    public static LoanContract Nearest(ProjectOffer offer, Money amount, int duration)
    {
        if (amount.Currency != offer.Amount.Currency)
            throw RefusedError.Invalid("amount",
                $"This project lends in {offer.Amount.Currency}, not in {amount.Currency}.");
        var allowed = Money.Min(Money.Max(amount, offer.LoanMinAmount), offer.LoanMaxAmount);
        return new LoanContract(offer.LoanTerms, allowed, Math.Clamp(duration, offer.LoanMinDuration, offer.LoanMaxDuration));
    }

    /// <summary>The plan with its due dates: as somebody chose them, on the lender's working days.</summary>
    /// <param name="planned">What is wanted.</param>
    /// <param name="lender">The organization.</param>
    /// <param name="firstOn">The first due date; null for a period after the payout.</param>
    /// <param name="day">The day of the month; null for that of the first due date.</param>
    /// <param name="today">The business date.</param>
    /// <param name="isRepeat">Whether the command was taken before: it is not refused because days have passed since.</param>
    /// <exception cref="RefusedError">VALIDATION: the plan cannot have them.</exception>
    public static LoanContract Dated(LoanContract planned, Organization lender, DateOnly? firstOn, int? day, DateOnly today, bool isRepeat = false)
    {
        var dates = DueDates.Of(firstOn, day, lender.WorkingDays?.KeptFrom(today))?.For(planned.Terms);
        if (!isRepeat && dates?.Fault(planned.Terms, planned.DurationPeriods, today) is { } fault) throw new RefusedError(fault);
        return planned with { DueDates = dates };
    }

    /// <summary>The loan at its own rate and at that of each pricing tier, the dearest first.</summary>
    public static IEnumerable<LoanContract> AtEachPrice(ProjectOffer offer, LoanContract loan) =>
        KeptCriteria.Of(offer.EligibilityCriteria).Criteria.Pricing
            .Select(tier => tier.InterestRate).OfType<string>()
            .Select(rate => loan with { Terms = loan.Terms.PricedAt(RateE4.Parse(rate)) })
            .Prepend(loan).OrderByDescending(priced => priced.Terms.InterestRate);

    /// <summary>What was wished for, as rules see it.</summary>
    public static LoanFacts FactsOf(LoanContract planned, Money amount, int duration, DateOnly today) => new(amount, duration, LoanQuote.Largest(RepaymentSchedule.Of(planned, today)));
}
