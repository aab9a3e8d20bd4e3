using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Lending;

/// <summary>When a loan is to be repaid and with what amounts. Interest is exact until an instalment is fixed; the last
/// instalment takes what rounding left, so the principal always sums to what is owed.</summary>
public sealed record RepaymentSchedule(LoanContract Contract, ImmutableArray<ScheduleRow> Rows)
{
    /// <summary>Level instalment (DECLINING) or level principal (EQUAL_PRINCIPAL); null for other methods.</summary>
    public Money? Level { get; init; }

    public Money Principal => Sum(row => row.Principal);
    public Money Interest => Sum(row => row.Interest);
    public Money Fees => Sum(row => row.Fee);
    public Money Total => Sum(row => row.Total);
    public DateOnly EndsOn => Rows[^1].PayBy;

    public ImmutableArray<PlannedPrincipal> Planned() =>
        [.. Rows.Select(row => new PlannedPrincipal(row.PayBy, row.Principal))];

    /// <summary>Plans a loan.</summary>
    /// <param name="contract">What was agreed.</param>
    /// <param name="disbursedOn">First day of interest.</param>
    /// <param name="anchorOn">Day the due dates count from; earlier than <paramref name="disbursedOn"/> for a short first period.</param>
    public static RepaymentSchedule Of(LoanContract contract, DateOnly disbursedOn, DateOnly? anchorOn = null)
    {
        var uncut = Uncut(contract, disbursedOn, anchorOn ?? disbursedOn, contract.CapitalisedMax);
        return Finish(contract, uncut.Rows) with { Level = uncut.Level };
    }

    /// <summary>All interest by the rate alone, including what is added to the balance.</summary>
    internal static Money UncappedInterest(LoanContract contract, DateOnly disbursedOn) =>
        Uncut(contract, disbursedOn, disbursedOn, room: null).Sum(row => row.Interest + row.CapitalisedInterest);

    private static RepaymentSchedule Uncut(LoanContract contract, DateOnly disbursedOn, DateOnly anchorOn, Money? room)
    {
        var terms = contract.Terms;
        var periods = contract.Periods(disbursedOn, anchorOn).ToList();
        if (terms.IsFixedPlan)
            return new(contract,
                [.. FlatPlan.Rows(terms, contract.Principal, periods, contract.IsAsReleased, capitalisedMax: room)]);
        var plan = new BalancePlan(terms, periods.Count, contract.IsAsReleased) { CapitalisedMax = room };
        var rows = plan.Rows(contract.Principal, periods, firstNumber: 1);
        return new(contract, [.. rows]) { Level = plan.Level };
    }

    private static RepaymentSchedule Finish(LoanContract contract, IReadOnlyList<ScheduleRow> rows)
    {
        var left = contract.InterestMax;
        var capped = rows.Select(row =>
        {
            var interest = Money.Min(row.Interest, left);
            left -= contract.HasEarlierRules ? interest : interest + row.CapitalisedInterest;
            return row with { Interest = interest };
        }).ToArray();
        if (contract.Terms.FeeMode == FeeMode.Add) capped[0] = capped[0] with { Fee = contract.DisbursementFee };
        // Instalments rounded up may repay a loan before its time.
        var count = capped.Length;
        while (!contract.IsAsReleased && count > 1 && capped[count - 1] is { Total.IsZero: true, DeferredInterest.IsZero: true }) count--;
        return new RepaymentSchedule(contract, [.. capped[..count]]);
    }

    private Money Sum(Func<ScheduleRow, Money> part) =>
        Rows.Aggregate(Money.Zero(Contract.Amount.Currency), (sum, row) => sum + part(row));
}
