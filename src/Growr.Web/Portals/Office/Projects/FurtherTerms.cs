using Growr.Features.Core.Wording;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>The terms of loans that most projects leave as they are: how each is shown, and how it is read.</summary>
internal sealed class FurtherTerms(Words words, LoanTerms terms, Currency currency)
{
    public (string Title, TermField[] Fields)[] Groups =>
    [
        (words["Schedule and grace period"], Schedule), (words["Fees, cash-back and deposit"], Charges),
        (words["Tax and insurance"], new ChargeFields(words, terms, currency).All),
        (words["Late payments"], Lateness), (words["Early payments and rounding"], Arithmetic),
    ];

    /// <summary>The fields that each hold a term by themselves, which those of tax and insurance do not.</summary>
    public TermField[] Plain => [.. Schedule, .. Charges, .. Lateness, .. Arithmetic];

    private TermField[] Schedule =>
    [
        Number("periodEvery", words["Months, weeks or days between two payments"], terms.PeriodEvery,
            (all, count) => all with { PeriodEvery = count ?? 1 }),
        Choice("repaymentModel", words["The loan is repaid"], terms.RepaymentModel,
            (all, model) => all with { RepaymentModel = model },
            words["In instalments"], words["At any time until its last day"]),
        Number("gracePeriod", words["Grace period: first payments without principal"], terms.GracePeriod,
            (all, count) => all with { GracePeriod = count ?? 0 }),
        Choice(Mark, words["Interest of the grace period"], terms.GraceMode,
            (all, mode) => all with { GraceMode = mode }, words["Paid as it falls due"],
            words["Paid after the grace period"], words["Added to the loan"], words["Not charged"]),
        Number("interestGracePeriod", words["For how many of these payments, if not for all"],
            terms.InterestGracePeriod, (all, count) => all with { InterestGracePeriod = count }),
        Choice("bulletInterest", words["If the whole amount is repaid at the end, interest is due"],
            terms.BulletInterest, (all, due) => all with { BulletInterest = due },
            words["At the end"], words["After each period"]),
        Amount("contractInstalment", words["Fixed instalment, {0}", currency], terms.ContractInstalment?.MinorUnits,
            (all, level) => all with { ContractInstalment = level }),
    ];

    private TermField[] Charges =>
    [
        Amount("disbursementFeeFixed", words["Fixed fee for the payout, {0}", currency],
            terms.DisbursementFeeFixed?.MinorUnits, (all, fee) => all with { DisbursementFeeFixed = fee }),
        Choice("feeMode", words["The fee for the payout is"], terms.FeeMode, (all, mode) => all with { FeeMode = mode },
            words["Deducted from the payout"], words["Due with the first payment"], words["Added to the loan"]),
        Percent("cashBackRate", words["Cash-back for paying on time, in percent"], terms.CashBackRate,
            (all, rate) => all with { CashBackRate = rate }),
        Percent("riskDepositRate", words["Deposit where borrowers share losses, in percent"], terms.RiskDepositRate,
            (all, rate) => all with { RiskDepositRate = rate }),
        Percent("totalCostCap", words["Limit for interest and penalties, in percent of the loan"], terms.TotalCostCap,
            (all, cap) => all with { TotalCostCap = cap }),
    ];

    private TermField[] Lateness =>
    [
        Number("toleranceDays", words["Days late that still count as on time"], terms.ToleranceDays,
            (all, days) => all with { ToleranceDays = days ?? 0 }),
        Amount("toleranceMinorUnits", words["Unpaid rest that does not count as late, {0}", currency],
            terms.ToleranceMinorUnits, (all, rest) => all with { ToleranceMinorUnits = rest?.MinorUnits ?? 0 }),
        Number("afterDays", words["Days late without a late fee"], terms.Penalty.AfterDays,
            (all, days) => all with { Penalty = all.Penalty with { AfterDays = days ?? 0 } }),
        Percent("penalty.interestRate", words["Interest on overdue principal, in percent a year"],
            terms.Penalty.InterestRate, (all, rate) => all with { Penalty = all.Penalty with { InterestRate = rate } }),
        Amount("bounceFee", words["Fee for a bounced payment, {0}", currency], terms.Penalty.BounceFee?.MinorUnits,
            (all, fee) => all with { Penalty = all.Penalty with { BounceFee = fee } }),
        Percent("cap", words["Limit for penalties, in percent of the loan"], terms.Penalty.Cap,
            (all, cap) => all with { Penalty = all.Penalty with { Cap = cap } }),
        Number("defaultAfterDays", words["Days late until a loan is in default"], terms.DefaultAfterDays,
            (all, days) => all with { DefaultAfterDays = days ?? 0 }),
        Number("writeOffAfterDays", words["Days late until a loan can be written off"], terms.WriteOffAfterDays,
            (all, days) => all with { WriteOffAfterDays = days ?? 0 }),
    ];

    private TermField[] Arithmetic =>
    [
        Choice("prepaymentMode", words["Paying more than is due"], terms.PrepaymentMode,
            (all, mode) => all with { PrepaymentMode = mode }, words["Pays the next instalments"],
            words["Shortens the loan"], words["Lowers the instalments"]),
        Choice("earlySettlementRebate", words["If interest is on the whole amount, settling early saves"],
            terms.RebateIfFlat(), (all, rebate) => all with { EarlySettlementRebate = rebate },
            words["No interest"], words["The interest of periods to come"], words["The interest not yet earned"]),
        Choice("dayCount", words["Interest counts"], terms.DayCount, (all, count) => all with { DayCount = count },
            words["Months of 30 days"], words["Days, {0} to a year", 360], words["Days, {0} to a year", 365],
            words["Days, as in the calendar"], words["Days, {0} to a year", 364]),
        Choice("roundingMode", words["Amounts are rounded"], terms.RoundingMode,
            (all, mode) => all with { RoundingMode = mode }, words["To the nearest, halves to even"],
            words["To the nearest, halves up"], words["Always down"], words["Always up"]),
        Amount("currencyMultiple", words["All amounts in steps of, {0}", currency], terms.CurrencyMultiple,
            (all, step) => all with { CurrencyMultiple = step?.MinorUnits ?? 1 }),
        Amount("instalmentMultiple", words["Equal instalments in steps of, {0}", currency], terms.InstalmentMultiple,
            (all, step) => all with { InstalmentMultiple = step?.MinorUnits }),
    ];

    /// <summary>A form without these fields leaves the terms as they are.</summary>
    public LoanTerms After(SentForm form) => form.Optional(Mark) is null
        ? terms
        : Plain.Aggregate(new ChargeFields(words, terms, currency).After(form), (all, one) => one.Read(all, form));

    private static TermField Number(string name, string label, int? value, Func<LoanTerms, int?, LoanTerms> set) =>
        new(name, label, $"{value}", (all, form) => set(all, form.Optional(name) is null ? null : form.Number(name)));

    private static TermField Percent(string name, string label, RateE4 value, Func<LoanTerms, RateE4, LoanTerms> set) =>
        new(name, label, $"{value}", (all, form) => set(all, form.Percent(name)));

    private TermField Amount(string name, string label, long? minorUnits, Func<LoanTerms, Money?, LoanTerms> set) =>
        new(name, label, minorUnits > 0 ? new Money(minorUnits.Value, currency).ToDecimalString() : "",
            (all, form) => set(all, form.Optional(name) is null or "0" ? null : form.Amount(name, currency)));

    // The texts are in the order of the enumeration.
    private static TermField Choice<T>(
        string name, string label, T value, Func<LoanTerms, T, LoanTerms> set, params string[] texts)
        where T : struct, Enum =>
        new(name, label, $"{value}", (all, form) => set(all, form.Choice<T>(name)))
        {
            Options = [.. Enum.GetNames<T>().Select((code, place) => (code, texts[place]))],
        };

    private const string Mark = "graceMode";
}

/// <summary>One term of a loan as a field.</summary>
internal sealed record TermField(string Name, string Label, string Value, Func<LoanTerms, SentForm, LoanTerms> Read)
{
    /// <summary>Null for a term that is typed.</summary>
    public (string Value, string Text)[]? Options { get; init; }

    public string Text => Options?.First(one => one.Value == Value).Text ?? (Value is "" ? "–" : Value);
}
