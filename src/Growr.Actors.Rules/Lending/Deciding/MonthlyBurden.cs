using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// What the instalments of a plan take of each month, so that they can be compared with a month's income whatever their period: an
/// instalment is spread over the time since the one before. Principal that is due at the end is spread over the whole plan.
/// </summary>
public static class MonthlyBurden
{
    /// <summary>The heaviest month of a loan that begins on a day, rounded up to a minor unit.</summary>
    /// <param name="contract">At the project's price.</param>
    /// <param name="on">First day of interest.</param>
    /// <param name="priced">The rate of a pricing tier; null for the project's own.</param>
    public static Money Of(LoanContract contract, DateOnly on, RateE4? priced = null)
    {
        var (terms, currency) = (contract.Terms.PricedAt(priced), contract.Amount.Currency);
        var plan = RepaymentSchedule.Of(contract with { Terms = terms }, on);
        var months = MonthsOf(terms);
        var whole = plan.Total.Exact() / (months * contract.DurationPeriods);
        if (terms.IsOneInstalment) return whole.RoundTo(currency, RoundingMode.Up);
        var each = plan.Rows.Select(row => (terms.Type == LoanType.Bullet ? row.Total - row.Principal : row.Total).Exact() / months).Max();
        return (terms.Type == LoanType.Bullet && whole > each ? whole : each).RoundTo(currency, RoundingMode.Up);
    }

    /// <summary>
    /// The heaviest month that is left of a loan, but no more than is owed. A loan counts from its application until
    /// it is paid, even if it was written off.
    /// </summary>
    public static Money Of(LoanView loan)
    {
        var (terms, owed) = (loan.PlanTerms ?? loan.Terms, loan.OutstandingAmount);
        var contract = new LoanContract(loan.Terms, loan.ContractAmount, loan.Duration);
        if (loan.Status is LoanStatus.Draft or LoanStatus.Approved)
            return Of(contract with { DueDates = loan.DueDates }, loan.AppliedOn);
        if (loan.Status == LoanStatus.Cancelled || !owed.IsPositive) return Money.Zero(owed.Currency);
        if (loan.PlanTerms is null && (terms.IsOneInstalment || terms.Type == LoanType.Bullet))
            return Money.Min(owed, Of(contract, loan.StartDate ?? loan.AppliedOn));
        var largest = loan.Schedule.Where(line => line.Unpaid().IsPositive).Select(line => line.Total() - line.Penalty)
            .DefaultIfEmpty(owed).Aggregate(Money.Max);
        return Money.Min(owed, (largest.Exact() / MonthsOf(terms)).RoundTo(owed.Currency, RoundingMode.Up));
    }

    /// <summary>How many months a period has: a week is 1/52 of a year, a day 1/365.</summary>
    private static Rational MonthsOf(LoanTerms terms) => terms.PeriodEvery * terms.PeriodUnit switch
    {
        PeriodUnit.Month => Rational.One,
        PeriodUnit.Week => new Rational(12, 52),
        PeriodUnit.Day => new Rational(12, 365),
        _ => throw new System.Diagnostics.UnreachableException(terms.PeriodUnit.ToString()),
    };
}
