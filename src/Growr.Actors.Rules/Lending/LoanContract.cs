using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What one borrower agreed to: frozen terms, an amount and a number of instalments.</summary>
/// <param name="Terms">The project's terms at approval, with the price of the borrower's tier.</param>
/// <param name="Amount">The contract amount.</param>
/// <param name="DurationPeriods">Instalment periods.</param>
public sealed record LoanContract(LoanTerms Terms, Money Amount, int DurationPeriods)
{
    /// <summary>Null for a period after the payout each, whatever day that is.</summary>
    public DueDates? DueDates { get; init; }

    /// <summary>What was owed when the loan was imported; null for loans that began here.</summary>
    public LoanOpening? Opening { get; init; }

    /// <summary>Agreed with the first release: late charges and deposits stay as they were counted then.</summary>
    public bool IsAsReleased { get; init; }

    /// <summary>
    /// Counted as release 1.1.0 did, which in a few cases asks for more than the agreement allows. A loan from before
    /// release 2.0.0 keeps these rules until they make a difference (<see cref="Recounting"/>).
    /// </summary>
    public bool HasEarlierRules { get; init; }

    /// <summary>
    /// Release 1.2.0 did not prevent <see cref="Pyramiding"/>. A loan keeps that rule, too, until it would matter.
    /// </summary>
    public bool AllowsPyramiding { get; init; }

    /// <summary>
    /// Agreed before version 6 of the agreement: the cash-back can exceed the cost, and stays paid after a bounce.
    /// </summary>
    public bool HasEarlierCashBack { get; init; }

    /// <summary>Prepayments before this day have no <see cref="InstalmentCeiling"/>, as in release 1.4.0.</summary>
    public DateOnly RaisesUntil { get; init; }

    public ShortPayoffRule ShortPayoffs { get; init; } = ShortPayoffRule.RestDueNext;

    /// <summary>
    /// How late the loan was that this one has settled, if that was late or at risk. It counts like a replaced plan.
    /// </summary>
    public Lateness? Refinanced { get; init; }

    /// <summary>The part of the principal that has settled what such a loan owed beyond its money.</summary>
    public CapitalisedArrears? Arrears { get; init; }

    /// <summary>A limit for the interest of the plan beside the cap; null for none.</summary>
    public Money? InterestLimit { get; init; }

    /// <summary>An imported loan goes on with its instalments; the oldest one was paid in part.</summary>
    public bool KeepsInstalments { get; init; }

    /// <summary>The part of the cap that a loan had used up before its import; null for none.</summary>
    public Money? CostBefore { get; init; }

    /// <summary>The same for the cap on penalties.</summary>
    public Money? PenaltiesBefore { get; init; }

    /// <summary>Whatever is asked for is a multiple of this many minor units, so that there are coins for it.</summary>
    internal long Multiple => IsAsReleased ? 1 : Terms.CurrencyMultiple;

    public Money DisbursementFee => Terms.FeeOn(Amount);

    /// <summary>The tax and insurance that are deducted at the payout.</summary>
    public ImmutableArray<ChargeLine> Charges => Terms.ChargesOn(Amount);

    /// <summary>Principal to repay: the contract amount, and the fee where it is financed.</summary>
    public Money Principal => Terms.FeeMode == FeeMode.Finance ? Amount + DisbursementFee : Amount;

    /// <summary>What the borrower receives.</summary>
    public Money Payout => Terms.PayoutOf(Amount);

    /// <summary>What leaves the project's funds: the payout and the charges.</summary>
    public Money Outlay => Payout + ChargesOf();

    /// <summary>What a community loan deposits with its repayments.</summary>
    public Money RiskDeposit => Amount.Share(Terms.RiskDepositRate, RoundingMode.Down, Multiple);

    /// <summary>The most that interest and penalties may come to, apart from <see cref="CostBefore"/>.</summary>
    public Money CostMax =>
        Amount.Share(Terms.TotalCostCap, RoundingMode.Down, Multiple) - (CostBefore ?? Money.Zero(Amount.Currency));

    /// <summary>The most interest that the plan may ask for.</summary>
    internal Money InterestMax => Money.Min(CostMax, InterestLimit ?? CostMax);

    /// <summary>The most interest that may become principal; null for no limit.</summary>
    internal Money? CapitalisedMax => HasEarlierRules ? null : InterestMax;

    /// <summary>The most that penalties may come to, apart from <see cref="PenaltiesBefore"/>.</summary>
    public Money PenaltyMax =>
        Amount.Share(Terms.Penalty.Cap, RoundingMode.Down, Multiple) - (PenaltiesBefore ?? Money.Zero(Amount.Currency));

    /// <summary>The sum of the charges, or of those of one kind.</summary>
    public Money ChargesOf(ChargeKind? kind = null) => Charges.SumOf(Amount.Currency, kind);

    /// <summary>The cash-back for repaying a total on time. It is never more than the project has earned.</summary>
    public Money CashBackFor(Money repaid)
    {
        var whole = Amount.Share(Terms.CashBackRate, RoundingMode.Down, Terms.CurrencyMultiple);
        var cost = (Money.Max(repaid, Outlay) - Outlay).Share(RateE4.OneHundredPercent, RoundingMode.Down, Multiple);
        return HasEarlierCashBack ? whole : Money.Min(whole, cost);
    }

    /// <summary>The interest periods of the plan; a loan without instalments before its end has one.</summary>
    public IEnumerable<InterestPeriod> Periods(DateOnly disbursedOn, DateOnly anchorOn) =>
        DueDates is { MovesPeriods: true, WorkingDays: { } days }
            ? Moved(Planned(disbursedOn, anchorOn), days, disbursedOn)
            : Planned(disbursedOn, anchorOn);

    internal static IEnumerable<InterestPeriod> Moved(
        IEnumerable<InterestPeriod> periods, WorkingDays days, DateOnly fromOn)
    {
        foreach (var one in periods)
        {
            var dueOn = one.PayBy > fromOn ? one.PayBy : days.Move(fromOn.AddDays(1), after: fromOn);
            yield return new(one.RegularFromOn, fromOn, dueOn, one.Months) { Planned = (one.FromOn, one.DueOn) };
            fromOn = dueOn;
        }
    }

    private IEnumerable<InterestPeriod> Planned(DateOnly disbursedOn, DateOnly anchorOn)
    {
        var months = Terms.PeriodUnit == PeriodUnit.Month ? Terms.PeriodEvery : 0;
        var due = DueDates.Plan(DueDates?.Chosen(), Terms, DurationPeriods, anchorOn);
        if (Terms.IsOneInstalment)
        {
            yield return Payable(new(due(0), disbursedOn, due(DurationPeriods), months * DurationPeriods), disbursedOn);
            yield break;
        }
        for (var n = 1; n <= DurationPeriods; n++)
            yield return Payable(new(due(n - 1), n == 1 ? disbursedOn : due(n - 1), due(n), months), disbursedOn);
    }

    /// <summary>The period with the working day to which its due date moves.</summary>
    internal InterestPeriod Payable(InterestPeriod period, DateOnly disbursedOn) =>
        DueDates?.WorkingDays?.Move(period.DueOn, disbursedOn) is { } day && day != period.DueOn
            ? period with { MovedTo = day }
            : period;
}
