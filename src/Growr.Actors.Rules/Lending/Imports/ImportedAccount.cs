using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The account of a loan that ran before: what was repaid then is one settled instalment, and what was owed on the day
/// of the import is spread over those that are left. Instalments that were due by then are late from their due date on.
/// </summary>
internal static class ImportedAccount
{
    public static LoanAccount Of(LoanContract contract, DateOnly disbursedOn, LoanOpening opening)
    {
        var none = Money.Zero(contract.Amount.Currency);
        var periods = Periods(contract, disbursedOn, opening).ToImmutableArray();
        var terms = WithGraceLeft(contract.Terms, contract.DurationPeriods - periods.Length, periods.Length);
        var added = contract.HasEarlierRules ? none : Money.Max(none, opening.Principal - contract.Amount);
        var room = Money.Max(none, contract.CostMax - added - opening.Interest - opening.Penalty);
        var (principal, interest) =
            contract.KeepsInstalments ? PaidOfOldest(contract, disbursedOn, opening) : (none, none);
        var whole = opening with { Principal = opening.Principal + principal, Interest = opening.Interest + interest };
        var spread = opening.SkipsDaysOff ? OnWorkingDays(periods, contract.DueDates!.WorkingDays!, opening.On) : [];
        var plan = terms.IsFixedPlan
            ? Flat(terms, periods, spread, whole)
            : ByBalance(terms, periods, spread, whole, room, contract.HasEarlierRules);
        var before = Repaid(contract.Amount - opening.Principal, disbursedOn, Earlier(periods[0].FromOn, opening.On));
        var rows = plan.Rows.Select((row, place) => row with { Number = before.Length + place + 1 }).ToArray();
        rows[0] = rows[0] with
        {
            Principal = rows[0].Principal - principal,
            Interest = rows[0].Interest - interest,
            Fee = opening.Fee,
            Penalty = opening.Penalty,
        };
        if (opening.MovesPeriods)
            rows = WithMovedPeriods(rows, contract.DueDates!.WorkingDays!, opening.On);
        return new LoanAccount
        {
            Contract = contract,
            Terms = plan.Terms,
            DisbursedOn = disbursedOn,
            AnchorOn = disbursedOn,
            AsOf = opening.On,
            Instalments = [.. before, .. rows.Select(row => WithFeeOfBefore(row, contract.Terms, opening.On))],
            PlannedCount = before.Length + rows.Length,
            NumberOffset = before.Length + plan.DueCount,
            Level = plan.Level,
            Held = HeldBalance.Of(opening.On, plan.Balance, plan.Accrued, room),
            Credited = none,
            CreditReturned = none,
            Deposited = none,
            DepositReturned = none,
        };
    }

    /// <summary>
    /// Lowers the caps by what was paid before. The list may have only a part of the interest, such as this year's, so
    /// that of the plan is the least that counts.
    /// </summary>
    public static LoanContract WithCapsUsed(LoanContract contract, LoanCommands.Import import)
    {
        var opening = import.Opening;
        var none = Money.Zero(contract.Amount.Currency);
        var planned = InterestBefore(contract, import.DisbursedOn, opening);
        var penalties = import.PenaltiesPaid ?? none;
        var listed = Money.Max(planned, import.InterestPaid ?? none) + penalties;
        // What the list calls owed stays owed, even if the earlier payments have used up the cap.
        var cost = Money.Max(planned, Money.Min(listed, contract.CostMax - opening.Interest - opening.Penalty));
        return contract with
        {
            CostBefore = Some(cost),
            PenaltiesBefore = Some(Money.Min(penalties, contract.PenaltyMax)),
        };

        static Money? Some(Money used) => used.IsPositive ? used : null;
    }

    /// <summary>
    /// The interest that the contract's plan had before the oldest unpaid instalment, without what is still owed of it.
    /// </summary>
    private static Money InterestBefore(LoanContract contract, DateOnly disbursedOn, LoanOpening opening)
    {
        var none = Money.Zero(contract.Amount.Currency);
        if (contract.Terms.IsOneInstalment)
            return none;
        var plan = RepaymentSchedule.Of(contract with { HasEarlierRules = false }, disbursedOn);
        // A borrower who has paid ahead can have fewer instalments left than the dates show.
        var past = plan.Rows.Take(contract.DurationPeriods - opening.Instalments)
            .Where(row => row.DueOn < opening.NextDueOn)
            .Aggregate(none, (sum, row) => sum + row.Interest + row.CapitalisedInterest);
        var paid = Money.Min(past, plan.Total - contract.Amount - opening.Interest)
            - Money.Max(none, opening.Principal - contract.Amount);
        return Money.Max(none, paid);
    }

    /// <summary>
    /// Whether the oldest instalment is due, and the balance is that of the contract's plan after a part of it was
    /// paid. Then the rest of it is the arrears, and the later instalments stay what they were.
    /// </summary>
    public static bool IsOldestPartlyPaid(LoanContract contract, DateOnly disbursedOn, LoanOpening opening)
    {
        var terms = contract.Terms;
        if (opening.NextDueOn > opening.On || opening.Instalments < 2 || terms.IsOneInstalment
            || terms.GracePeriod > contract.DurationPeriods - opening.Instalments)
            return false;
        var (principal, interest) = PaidOfOldest(contract, disbursedOn, opening);
        if (principal.IsNegative)
            return false;
        var oldest = Of(contract with { KeepsInstalments = true }, disbursedOn, opening).Instalments
            .First(one => one.DueOn == opening.NextDueOn && one.SettledOn is null);
        // Other programs round differently: less than a hundredth is no payment.
        var paid = terms.IsFixedPlan ? principal + interest : principal;
        return oldest is { Principal.IsPositive: true, Interest.IsNegative: false }
            && paid.MinorUnits > oldest.Principal.MinorUnits / 100;
    }

    /// <summary>
    /// What the balance is below that of the contract's plan. A payment reaches interest before principal.
    /// </summary>
    private static (Money Principal, Money Interest) PaidOfOldest(
        LoanContract contract,
        DateOnly disbursedOn,
        LoanOpening opening
    )
    {
        var (terms, none) = (contract.Terms, Money.Zero(contract.Amount.Currency));
        // The loan's own rules may change; what it was imported with does not.
        var left = RepaymentSchedule.Of(contract with { HasEarlierRules = true, CostBefore = null }, disbursedOn).Rows
            .Skip(contract.DurationPeriods - opening.Instalments).ToList();
        var principal = left.Aggregate(none, (sum, row) => sum + row.Principal);
        var oldest = Periods(contract, disbursedOn, opening).First();
        var interest = terms.IsFixedPlan
            ? Money.Max(none, left.Aggregate(none, (sum, row) => sum + row.Interest) - opening.Interest)
            : terms.Fix(principal.Exact() * terms.Factor(oldest), none.Currency);
        return (principal - opening.Principal, interest);
    }

    /// <param name="Rows">Of all that is owed but fees and penalties.</param>
    /// <param name="Terms">Of the instalments after those that were due.</param>
    /// <param name="Level">As in <see cref="LoanAccount.Level"/>.</param>
    /// <param name="DueCount">Instalments that were due and no longer follow the balance.</param>
    /// <param name="Balance">Principal not due yet.</param>
    /// <param name="Accrued">Interest that the next instalment takes over.</param>
    private sealed record Plan(
        IReadOnlyList<Instalment> Rows,
        LoanTerms Terms,
        Money? Level,
        int DueCount,
        Money Balance,
        Money Accrued
    );

    /// <summary>Interest was agreed in one sum, so what is left of it is spread like the principal.</summary>
    private static Plan Flat(
        LoanTerms terms, ImmutableArray<InterestPeriod> periods, ImmutableArray<InterestPeriod> spread,
        LoanOpening opening)
    {
        // All of it is asked for: none was given up, or became principal.
        terms = terms with { GraceMode = terms.InterestGrace > 0 ? GraceMode.Defer : terms.GraceMode };
        var rows = FlatPlan.Rows(terms, opening.Principal, periods, interest: opening.Interest);
        if (opening.Instalment is not null)
            rows = [.. StatedInstalment.Flat(terms, rows, opening)];
        if (!spread.IsEmpty)
            rows = WithRestSpread(terms, [.. rows.Where(row => row.Period.DueOn <= opening.On)], spread, opening);
        return new([.. rows.Select(row => Instalment.Of(row))], terms, null, 0, opening.Principal, opening.Interest);
    }

    /// <summary>The rows of a flat loan that were due, and behind them the rest of its debt in other periods.</summary>
    private static IReadOnlyList<ScheduleRow> WithRestSpread(
        LoanTerms terms, ScheduleRow[] due, ImmutableArray<InterestPeriod> periods, LoanOpening opening)
    {
        var rest = due.Aggregate(opening, (left, row) =>
            left with { Principal = left.Principal - row.Principal, Interest = left.Interest - row.Interest });
        terms = WithGraceLeft(terms, due.Length, periods.Length);
        var rows = FlatPlan.Rows(terms, rest.Principal, periods, interest: rest.Interest);
        return [.. due, .. opening.Instalment is null ? rows : StatedInstalment.Flat(terms, rows, rest)];
    }

    private static Plan ByBalance(
        LoanTerms terms,
        ImmutableArray<InterestPeriod> periods,
        ImmutableArray<InterestPeriod> spread,
        LoanOpening opening,
        Money room,
        bool hasEarlierRules
    )
    {
        var (due, currency) = (periods.Count(period => period.DueOn <= opening.On), opening.Principal.Currency);
        var whole = new BalancePlan(terms with { GraceMode = GraceMode.InterestPaid }, periods.Length);
        whole.Level = opening.Instalment ?? whole.Level;
        var planned = whole.Rows(opening.Principal, periods, firstNumber: 1);
        var balance = due == 0 ? opening.Principal : planned[due - 1].BalanceAfter;
        var (late, accrued) = Interest(terms, planned.Take(due), periods, balance, opening);
        List<Instalment> rows =
        [
            .. planned.Take(due).Zip(late, (row, interest) => Instalment.Of(row with { Interest = interest })),
        ];
        if (!spread.IsEmpty)
            periods = [.. periods[..due], .. spread];
        terms = WithGraceLeft(terms, due, periods.Length - due);
        var isPlannedAgain = terms.InterestGrace > 0 || (!spread.IsEmpty && opening.Instalment is null);
        if (due == periods.Length)
            return new(rows, terms, whole.Level, due, balance, accrued);
        ImmutableArray<InterestPeriod> toCome = [periods[due] with { FromOn = opening.On }, .. periods[(due + 1)..]];
        var rest = new BalancePlan(terms, toCome.Length) { CapitalisedMax = hasEarlierRules ? null : room };
        IReadOnlyList<ScheduleRow> next =
            isPlannedAgain
                ? rest.Rows(balance, toCome, firstNumber: 1)
                : opening.Instalment is { } stated ? StatedInstalment.Declining(terms, toCome, balance, accrued, stated)
                // The borrower knows this instalment: only its interest until the import is taken over.
                :
                [
                    planned[due] with
                    {
                        Period = toCome[0],
                        Interest = terms.Fix(balance.Exact() * terms.Factor(toCome[0]), currency),
                    },
                    .. planned.Skip(due + 1),
                ];
        var isTaken = false;
        foreach (var row in next)
        {
            var interest = Money.Min(row.Interest, room);
            room -= hasEarlierRules ? interest : interest + row.CapitalisedInterest;
            var takes = !isTaken && rows.Count - due >= terms.InterestGrace ? accrued : Money.Zero(currency);
            isTaken |= rows.Count - due >= terms.InterestGrace;
            var one = Instalment.Of(row with { Interest = interest + takes });
            rows.Add(one with { AccruedBefore = one.AccruedBefore + takes });
        }
        while (rows.Count > Math.Max(1, due) && rows[^1] is { Total.IsZero: true, DeferredInterest.IsZero: true })
            rows.RemoveAt(rows.Count - 1);
        return new(rows, terms, isPlannedAgain ? rest.Level : whole.Level, due, balance, accrued);
    }

    /// <summary>
    /// Interest that was owed belongs to the instalments that were due, oldest first, and to the period that runs. What
    /// is more than they earned is the oldest debt.
    /// </summary>
    private static (Money[] Late, Money Accrued) Interest(
        LoanTerms terms,
        IEnumerable<ScheduleRow> due,
        ImmutableArray<InterestPeriod> periods,
        Money balance,
        LoanOpening opening
    )
    {
        var left = opening.Interest;
        var late = due.Select(row => Take(row.Interest)).ToArray();
        if (late.Length == 0)
            return ([], left);
        var running = late.Length < periods.Length ? periods[late.Length] : (InterestPeriod?)null;
        var accrued =
            running is { } period && period.FromOn < opening.On
                ? Take(terms.Fix(balance.Exact() * terms.Factor(period, period.FromOn, opening.On), balance.Currency))
                : Money.Zero(balance.Currency);
        late[0] += left;
        return (late, accrued);

        Money Take(Money earned)
        {
            var part = Money.Min(earned, left);
            left -= part;
            return part;
        }
    }

    /// <summary>From the oldest instalment that is not paid to the last one.</summary>
    private static IEnumerable<InterestPeriod> Periods(LoanContract contract, DateOnly disbursedOn, LoanOpening opening)
    {
        var terms = contract.Terms;
        if (terms.IsOneInstalment)
        {
            var months = 12 * (opening.NextDueOn.Year - disbursedOn.Year) + opening.NextDueOn.Month - disbursedOn.Month;
            var isWhole = terms.PeriodUnit == PeriodUnit.Month && disbursedOn.AddMonths(months) == opening.NextDueOn;
            yield return Payable(new(disbursedOn, disbursedOn, opening.NextDueOn, isWhole ? months : 0));
            yield break;
        }
        var due = DueDates.From(terms, opening.NextDueOn, disbursedOn);
        for (var n = 1; n <= opening.Instalments; n++)
        {
            var from = due(n - 1);
            yield return Payable(
                new(
                    from,
                    from > disbursedOn ? from : disbursedOn,
                    due(n),
                    terms.PeriodUnit == PeriodUnit.Month ? terms.PeriodEvery : 0
                )
            );
        }

        // A day that was missed stays the day it was.
        InterestPeriod Payable(InterestPeriod period) =>
            period.DueOn > opening.On ? contract.Payable(period, disbursedOn) : period;
    }

    /// <summary>One period for each working day on which some of the periods after a day are payable.</summary>
    private static ImmutableArray<InterestPeriod> OnWorkingDays(
        ImmutableArray<InterestPeriod> periods, WorkingDays days, DateOnly on)
    {
        var toCome = periods.Where(period => period.DueOn > on).ToList();
        var ends = toCome.Select(period => days.Move(period.DueOn, after: on)).Distinct().ToList();
        return toCome is [var first, ..]
            ? [.. ends.Prepend(first.FromOn).Zip(ends, (from, end) => new InterestPeriod(from, from, end, Months: 0))]
            : [];
    }

    /// <summary>The amounts are those of the calendar's periods. Only the instalments to come move.</summary>
    private static Instalment[] WithMovedPeriods(Instalment[] rows, WorkingDays days, DateOnly on)
    {
        if (Array.FindAll(rows, row => row.DueOn > on) is not [var first, ..] toCome)
            return rows;
        var moved = LoanContract.Moved(toCome.Select(row => row.Period), days, first.Period.FromOn);
        return
        [
            .. rows.SkipLast(toCome.Length),
            .. toCome.Zip(moved, (row, period) => row with { Period = period, AccruesFromOn = period.FromOn }),
        ];
    }

    /// <summary>Grace periods that are over do not begin again.</summary>
    private static LoanTerms WithGraceLeft(LoanTerms terms, int passed, int count)
    {
        var grace = Math.Clamp(terms.GracePeriod - passed, 0, Math.Max(0, count - 1));
        return terms with
        {
            GracePeriod = grace,
            InterestGracePeriod = terms.InterestGracePeriod is { } periods
                ? Math.Clamp(periods - passed, 0, grace)
                : null,
        };
    }

    private static ImmutableArray<Instalment> Repaid(Money principal, DateOnly disbursedOn, DateOnly on)
    {
        if (!principal.IsPositive)
            return [];
        var none = Money.Zero(principal.Currency);
        var row = new ScheduleRow
        {
            Number = 1,
            Period = new(disbursedOn, disbursedOn, on, 0),
            Principal = principal,
            Interest = none,
            Fee = none,
            CarriedInterest = none,
            DeferredInterest = none,
            CapitalisedInterest = none,
            BalanceAfter = none,
        };
        return [Instalment.Of(row) with { PaidPrincipal = principal, SettledOn = on, PaidOn = on }];
    }

    private static DateOnly Earlier(DateOnly one, DateOnly other) => one < other ? one : other;

    /// <summary>A late fee of before the import is in its penalties.</summary>
    private static Instalment WithFeeOfBefore(Instalment one, LoanTerms terms, DateOnly on) =>
        one with
        {
            IsLateFeeCharged = on.DayNumber > one.PayBy.DayNumber + terms.ToleranceDays + terms.Penalty.AfterDays,
        };
}
