using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Actors.Common;

/// <summary>
/// Conditions of a loan, apart from its amount and duration. A project offers them, and each loan keeps its own copy.
/// </summary>
public sealed record LoanTerms
{
    private readonly ChargeList _charges;

    /// <summary>How principal and interest are spread over the instalments.</summary>
    public required LoanType Type { get; init; }

    /// <summary>Whether the loan is repaid in instalments.</summary>
    public RepaymentModel RepaymentModel { get; init; }

    /// <summary>Interest in percent a year.</summary>
    public required RateE4 InterestRate { get; init; }

    /// <summary>How interest counts the days of a year; by default THIRTY360.</summary>
    public DayCount DayCount { get; init; } = DayCount.Thirty360;

    /// <summary>Unit in which instalment periods are counted; by default MONTH.</summary>
    public PeriodUnit PeriodUnit { get; init; } = PeriodUnit.Month;

    /// <summary>
    /// How many of these units a period has, 1 to 366. For example, WEEK and 2 mean an instalment every two weeks.
    /// </summary>
    public int PeriodEvery { get; init; } = 1;

    /// <summary>When interest is due. Only for loans of type BULLET.</summary>
    public BulletInterest BulletInterest { get; init; }

    /// <summary>Number of instalments at the start that contain no principal.</summary>
    public int GracePeriod { get; init; }

    /// <summary>What happens to the interest of these instalments.</summary>
    public GraceMode GraceMode { get; init; }

    /// <summary>
    /// Number of instalments at the start to which `graceMode` applies; null for all of `gracePeriod`.
    /// </summary>
    public int? InterestGracePeriod { get; init; }

    /// <summary>Fee for paying out the loan, in percent of its amount.</summary>
    public RateE4 DisbursementFeeRate { get; init; }

    /// <summary>
    /// Fixed fee for paying out the loan, in its currency, instead of `disbursementFeeRate`; null for none.
    /// </summary>
    public Money? DisbursementFeeFixed { get; init; }

    /// <summary>How this fee is paid.</summary>
    public FeeMode FeeMode { get; init; }

    /// <summary>
    /// Up to four taxes and premiums that are deducted at the payout; null for none. A change of a project that leaves
    /// this out keeps them, and an empty list removes them.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<LoanCharge>? Charges { get => _charges.Items; init => _charges = new(value); }

    /// <summary>
    /// Part of the amount that the borrower gets back if every instalment is paid on time, in percent.
    /// </summary>
    public RateE4 CashBackRate { get; init; }

    /// <summary>
    /// Deposit that the borrower pays together with the instalments, in percent of the amount. Only for projects with
    /// `debtSharing` COMMUNITY.
    /// </summary>
    public RateE4 RiskDepositRate { get; init; }

    /// <summary>How amounts are rounded.</summary>
    public RoundingMode RoundingMode { get; init; } = RoundingMode.HalfEven;

    /// <summary>
    /// Every amount that is paid is a multiple of this many minor units, such as 100 for whole shillings. A new project
    /// has the smallest coin or note in use by default.
    /// </summary>
    public long CurrencyMultiple { get; init; } = 1;

    /// <summary>
    /// Equal instalments are a multiple of this many minor units; null to round them like other amounts.
    /// </summary>
    public long? InstalmentMultiple { get; init; }

    /// <summary>Instalment that was fixed by contract; null if it is computed.</summary>
    public Money? ContractInstalment { get; init; }

    /// <summary>What late payments cost.</summary>
    public PenaltyTerms Penalty { get; init; } = PenaltyTerms.None;

    /// <summary>How many days late an instalment can be and still count as on time.</summary>
    public int ToleranceDays { get; init; }

    /// <summary>
    /// Unpaid rest that does not matter, in minor units: an instalment with no more than this unpaid is not late, and
    /// the rest is waived once all instalments were due.
    /// </summary>
    public long ToleranceMinorUnits { get; init; }

    /// <summary>What changes in the plan when more is paid than is due.</summary>
    public PrepaymentMode PrepaymentMode { get; init; }

    /// <summary>
    /// Which part of the interest is waived when a loan of type FLAT is settled early; by default ACTUARIAL.
    /// </summary>
    public EarlySettlementRebate EarlySettlementRebate { get; init; }

    /// <summary>
    /// Limit for all interest and penalties together, in percent of the amount; by default 100. Interest that is added
    /// to the balance counts, too. A loan whose schedule has more interest is refused, so 0 allows no interest.
    /// </summary>
    public RateE4 TotalCostCap { get; init; } = RateE4.OneHundredPercent;

    /// <summary>A loan that is more than this many days late is in default. At least 1.</summary>
    public int DefaultAfterDays { get; init; } = 90;

    /// <summary>A loan that is more than this many days late can be written off. At least 180.</summary>
    public int WriteOffAfterDays { get; init; } = WriteOffAfterDaysMin;

    /// <summary>The same terms at the rate of a pricing tier, which only ever makes a loan cheaper.</summary>
    public LoanTerms PricedAt(RateE4? rate) => rate < InterestRate ? this with { InterestRate = rate.Value } : this;

    /// <summary>The fee for paying out a loan of this amount.</summary>
    public Money FeeOn(Money amount) =>
        DisbursementFeeFixed ?? amount.Share(DisbursementFeeRate, RoundingMode.HalfUp, CurrencyMultiple);

    /// <summary>What the borrower receives of a loan of this amount.</summary>
    public Money PayoutOf(Money amount) =>
        (FeeMode == FeeMode.Deduct ? amount - FeeOn(amount) : amount) - this.ChargesOn(amount).SumOf(amount.Currency);

    /// <summary>The same terms for money that was paid out before: without the fee and the charges.</summary>
    public LoanTerms AfterPayout() =>
        this with { DisbursementFeeFixed = null, DisbursementFeeRate = RateE4.Zero, Charges = null };

    /// <summary>What is wrong with the terms; empty when they can be used.</summary>
    /// <param name="currency">The currency loans are made in.</param>
    /// <param name="durationMin">Shortest loan, in instalments.</param>
    public ImmutableArray<RefusalReason> Problems(Currency currency, int durationMin)
    {
        var problems = ImmutableArray.CreateBuilder<RefusalReason>();
        void Check(bool isRight, string field, Phrase problem) { if (!isRight) problems.Add(new(field, problem)); }
        Check(InterestRate >= RateE4.Zero && InterestRate <= InterestRateMax, "interestRate",
            $"{InterestRate} % is not possible. Give 0 to {InterestRateMax}, such as 18.");
        Check(PeriodEvery is >= 1 and <= PeriodEveryMax, "periodEvery",
            $"{PeriodEvery} is not possible. Give 1 to {PeriodEveryMax}.");
        Check(DayCount != DayCount.Actual364 || PeriodUnit != PeriodUnit.Month, "dayCount",
            "ACT/364 counts years of 52 weeks. Set periodUnit to WEEK, or use ACT/365.");
        Check(GracePeriod >= 0 && GracePeriod < durationMin, "gracePeriod",
            $"{GracePeriod} is not possible. Give 0 or more, and fewer than the {durationMin} instalments of the "
                + $"shortest loan.");
        Check(InterestGracePeriod is null || (InterestGracePeriod >= 0 && InterestGracePeriod <= GracePeriod),
            "interestGracePeriod",
            $"{InterestGracePeriod} is not possible. Give 0 to {GracePeriod}, the length of gracePeriod.");
        Check(DisbursementFeeRate >= RateE4.Zero && DisbursementFeeRate < RateE4.OneHundredPercent,
            "disbursementFeeRate",
            $"{DisbursementFeeRate} % is not possible. Give 0 or more and less than 100, such as 2.");
        Check(DisbursementFeeFixed is not { } fee || (!fee.IsNegative && fee.Currency == currency),
            "disbursementFeeFixed", $"{DisbursementFeeFixed} is not possible. Give 0 or more in {currency}.");
        Check(DisbursementFeeFixed is null || DisbursementFeeRate.IsZero, "disbursementFee",
            "Give either disbursementFeeRate or disbursementFeeFixed, not both.");
        Check(CashBackRate >= RateE4.Zero && CashBackRate <= RateE4.OneHundredPercent, "cashBackRate",
            $"{CashBackRate} % is not possible. Give 0 to 100, such as 1.");
        Check(RiskDepositRate >= RateE4.Zero && RiskDepositRate <= RateE4.OneHundredPercent, "riskDepositRate",
            $"{RiskDepositRate} % is not possible. Give 0 to 100, such as 5.");
        Check(CurrencyMultiple >= 1, "currencyMultiple",
            $"{CurrencyMultiple} is not possible. Give 1 or more, such as 100.");
        Check(InstalmentMultiple is null or >= 1, "instalmentMultiple",
            $"{InstalmentMultiple} is not possible. Give 1 or more, such as 1000.");
        Check(ContractInstalment is not { } level || (level.IsPositive && level.Currency == currency),
            "contractInstalment", $"{ContractInstalment} is not possible. Give an amount above zero in {currency}.");
        Check(ToleranceDays is >= 0 and <= DaysMax && ToleranceMinorUnits >= 0, "tolerance",
            $"Give 0 to {DaysMax} for toleranceDays, and 0 or more for toleranceMinorUnits.");
        Check(DefaultAfterDays >= 1 && WriteOffAfterDays >= DefaultAfterDays, "defaultAfterDays",
            $"{DefaultAfterDays} is not possible. Give 1 to {WriteOffAfterDays}, the days until a write-off.");
        Check(WriteOffAfterDays is >= WriteOffAfterDaysMin and <= DaysMax, "writeOffAfterDays",
            $"{WriteOffAfterDays} is not possible. Give {WriteOffAfterDaysMin} to {DaysMax}.");
        Check(TotalCostCap >= RateE4.Zero, "totalCostCap",
            $"{TotalCostCap} % is not possible. Give 0 or more, such as 100.");
        Check(!(Charges?.Length > LoanCharge.CountMax), "charges",
            $"{Charges?.Length} are too many. Give at most {LoanCharge.CountMax}.");
        foreach (var (place, charge) in (Charges ?? []).Take(LoanCharge.CountMax).Index())
            if (charge.Problem(currency, Math.Max(1, CurrencyMultiple)) is { } problem)
                problems.Add(new($"charges[{place}]", problem));
        problems.AddRange(Penalty.Problems(currency));
        return problems.ToImmutable();
    }

    public static readonly RateE4 InterestRateMax = RateE4.FromPercent(1000);
    public const int PeriodEveryMax = 366;
    public const int DurationMax = 120;
    public const int ApprovedDaysMax = 30;
    public const int WriteOffAfterDaysMin = 180;

    /// <summary>Of any count of days in the terms: ten years.</summary>
    public const int DaysMax = 3_650;
}

/// <summary>What late payments cost.</summary>
public sealed record PenaltyTerms
{
    public static readonly PenaltyTerms None = new();

    /// <summary>Fee that is charged once for each late instalment; null for none.</summary>
    public Money? LateFee { get; init; }

    /// <summary>The late fee is charged when an instalment is more than this many days late.</summary>
    public int AfterDays { get; init; }

    /// <summary>Interest on overdue principal, in percent a year. There is no interest on overdue interest.</summary>
    public RateE4 InterestRate { get; init; }

    /// <summary>Fee that two admins can charge for a repayment that bounces; null for none. It is a penalty.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? BounceFee { get; init; }

    /// <summary>Limit for all penalties together, in percent of the amount.</summary>
    public RateE4 Cap { get; init; } = RateE4.FromPercent(10);

    public IEnumerable<RefusalReason> Problems(Currency currency)
    {
        if (LateFee is { } fee && (fee.IsNegative || fee.Currency != currency))
            yield return new("penalty.lateFee", $"{fee} is not possible. Give 0 or more in {currency}.");
        if (BounceFee is { } bounce && (bounce.IsNegative || bounce.Currency != currency))
            yield return new("penalty.bounceFee", $"{bounce} is not possible. Give 0 or more in {currency}.");
        if (AfterDays is < 0 or > LoanTerms.DaysMax)
            yield return new("penalty.afterDays", $"{AfterDays} is not possible. Give 0 to {LoanTerms.DaysMax}.");
        if (InterestRate < RateE4.Zero || InterestRate > LoanTerms.InterestRateMax)
            yield return new("penalty.interestRate",
                $"{InterestRate} % is not possible. Give 0 to {LoanTerms.InterestRateMax}, such as 24.");
        if (Cap < RateE4.Zero) yield return new("penalty.cap", $"{Cap} % is not possible. Give 0 or more, such as 10.");
    }
}
