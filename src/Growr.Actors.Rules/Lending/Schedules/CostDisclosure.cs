using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// What a loan costs, in the figures that a borrower must see before signing. Always show `effectiveYearlyRate` beside
/// a flat rate.
/// </summary>
public sealed record CostDisclosure
{
    /// <summary>
    /// All interest, fees and charges: what is paid back beyond what the borrower received. Cash-back is not taken off.
    /// </summary>
    public required Money TotalCost { get; init; }

    /// <summary>What the borrower gets back at the end if every instalment is paid on time.</summary>
    public required Money CashBack { get; init; }

    /// <summary>The total cost less this cash-back.</summary>
    public Money TotalCostAfterCashBack => TotalCost - CashBack;

    /// <summary>What the borrower receives at the start.</summary>
    public required Money NetDisbursed { get; init; }

    /// <summary>
    /// Cost of one period as a rate, in millionths of a percent: 1500000 is 1.5 %. Null if the periods differ in length
    /// or are counted in days, or if no rate exists.
    /// </summary>
    public long? PeriodRateE6 { get; init; }

    /// <summary>The rate of one period times the number of periods in a year; null if `periodRateE6` is null.</summary>
    public RateE4? NominalYearlyRate { get; init; }

    /// <summary>The rate of one period, compounded over a year; null if `periodRateE6` is null.</summary>
    public RateE4? EffectiveYearlyRate { get; init; }

    /// <summary>The effective yearly rate by calendar dates, in years of 365 days; null if no rate exists.</summary>
    public RateE4? EffectiveYearlyRateByDate { get; init; }

    /// <summary>Computes the disclosure of a schedule.</summary>
    /// <param name="schedule">The plan from disbursement on.</param>
    /// <param name="cashBack">Returned with the last instalment; nothing when null.</param>
    /// <param name="deposit">Compulsory deposit, paid in equal parts with the instalments and returned with the last; nothing when null.</param>
    public static CostDisclosure Of(RepaymentSchedule schedule, Money? cashBack = null, Money? deposit = null)
    {
        var contract = schedule.Contract;
        var none = Money.Zero(contract.Amount.Currency);
        var back = cashBack ?? none;
        // Every fee is counted once: kept back from the payout, part of the first instalment, or inside the principal.
        var payments = Payments(schedule, back, deposit ?? none);
        var disclosure = new CostDisclosure
        {
            NetDisbursed = contract.Payout,
            TotalCost = schedule.Total - contract.Payout,
            CashBack = back,
            EffectiveYearlyRateByDate = ToRate(EffectiveRate.Solve(ByDate(schedule, payments))),
        };
        if (PeriodsPerYear(schedule) is not { } periods || EffectiveRate.Solve(ByPeriod(contract, payments)) is not { } rate) return disclosure;
        return disclosure with
        {
            PeriodRateE6 = (long)Math.Round(rate * 1e8, MidpointRounding.AwayFromZero),
            NominalYearlyRate = ToRate(rate * periods),
            EffectiveYearlyRate = ToRate(Math.Pow(1 + rate, periods) - 1),
        };
    }

    private static List<double> Payments(RepaymentSchedule schedule, Money cashBack, Money deposit)
    {
        var last = schedule.Rows.Length - 1;
        var depositEach = (double)deposit.MinorUnits / schedule.Rows.Length;
        return [.. schedule.Rows.Select((row, at) =>
            row.Total.MinorUnits + depositEach - (at == last ? cashBack.MinorUnits + deposit.MinorUnits : 0))];
    }

    private static List<CashFlow> ByPeriod(LoanContract contract, List<double> payments) =>
        [new(0, -contract.Payout.MinorUnits), .. payments.Select((amount, at) => new CashFlow(at + 1, amount))];

    private static List<CashFlow> ByDate(RepaymentSchedule schedule, List<double> payments)
    {
        var startDay = schedule.Rows[0].Period.FromOn.DayNumber;
        return [new(0, -schedule.Contract.Payout.MinorUnits),
            .. payments.Select((amount, at) => new CashFlow((schedule.Rows[at].PayBy.DayNumber - startDay) / 365.0, amount))];
    }

    /// <summary>Null where the first period is a stub or periods are days: then only dates tell.</summary>
    private static double? PeriodsPerYear(RepaymentSchedule schedule)
    {
        var terms = schedule.Contract.Terms;
        var first = schedule.Rows[0].Period;
        if (first.FromOn != first.RegularFromOn) return null;
        var every = terms.IsOneInstalment ? terms.PeriodEvery * schedule.Contract.DurationPeriods : terms.PeriodEvery;
        return terms.PeriodUnit switch
        {
            PeriodUnit.Month => 12.0 / every,
            PeriodUnit.Week => 52.0 / every,
            _ => null,
        };
    }

    private static RateE4? ToRate(double? fraction) =>
        fraction is { } rate ? new RateE4((long)Math.Round(rate * 1e6, MidpointRounding.AwayFromZero)) : null;
}
