using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>How a project keeps its senior terms, as an investor judges it: never better than the lender states.
/// </summary>
/// <param name="Terms">Those that the investor has signed, or else the stated ones.</param>
/// <param name="State">The state today.</param>
/// <param name="Reasons">What the lender admits, and what the ledger and the copied loans show.</param>
/// <param name="Since">The first day of this state; null if it is not known.</param>
/// <param name="CoverPercent">By the stated cash and the copied loans; null without either.</param>
public sealed record LedgerHealth(
    SeniorTerms Terms, HealthState State, ImmutableArray<BreachReason> Reasons, DateOnly? Since, int? CoverPercent)
{
    /// <summary>Null while the rows that belong to the stated cash are still to come.</summary>
    public bool? IsCoverLow { get; init; }

    /// <returns>Null without terms.</returns>
    internal static LedgerHealth? Of(LedgerFacts facts, LedgerDues own, int? atRiskPercent)
    {
        var (stated, none) = (facts.Health, Money.Zero(facts.Currency));
        var signed = own.Dues.Any(due => due.Unpaid.IsPositive) ? facts.Promises[^1].Promise.Terms : null;
        if ((signed ?? (stated is null ? null : facts.Terms)) is not { } terms)
            return null;
        var senior = Money.Max(own.Principal, stated?.SeniorPrincipal ?? none);
        var cover = stated is not null && facts.Loans is { } loans
            ? Breaches.CoverPercent(stated.Cash - (stated.Overdraft ?? none), loans.Risk.Sound(), senior)
            : null;
        var late = own.Dues.Where(due => due.DaysLate > 0).ToList();
        if (own.IsLateByBounce && late.Aggregate(none, (sum, due) => sum + due.Unpaid) <= stated?.Cash)
            late = facts.LimitsBounces ? AfterExcuse(late, terms.CureDays) : [];
        int? judged = senior.IsPositive ? (facts.Loans?.IsAwaited == false ? cover : null) ?? EnoughPercent : null;
        ImmutableArray<BreachReason> reasons =
        [
            .. Breaches.Reasons(terms, late is not [], atRiskPercent ?? 0, judged).Union(stated?.Reasons ?? []).Order(),
        ];
        var isLow = reasons.Contains(BreachReason.Cover);
        var low = isLow ? facts.LowCover : LowCover.Never;
        var (state, since) = reasons.IsEmpty && stated is null or { State: HealthState.Good }
            ? (HealthState.Good, stated?.Since)
            : BreachOf(facts, late.FirstOrDefault()?.On, low, terms, holdsHalf: own.Principal.IsPositive
                && own.Principal + own.Principal >= senior);
        return new(terms, state, reasons, since, cover)
        {
            IsCoverLow = !isLow && facts.Loans is { IsAwaited: true } ? null : isLow,
        };
    }

    /// <summary>The dues that are still late when their days are moved by what a bounce excuses.</summary>
    private static List<CapitalDue> AfterExcuse(List<CapitalDue> late, int days) =>
        [.. late.Where(due => due.DaysLate > days).Select(due => due with { On = due.On.AddDays(days) })];

    private static (HealthState, DateOnly?) BreachOf(
        LedgerFacts facts, DateOnly? missedOn, LowCover low, SeniorTerms terms, bool holdsHalf)
    {
        var stated = facts.Health;
        // Others can waive a breach only if they hold more than half of the senior principal.
        if (stated?.State == HealthState.Waived && (!holdsHalf || facts.WaivedUntil >= facts.Today))
            return (HealthState.Waived, stated.Since);
        var stop = new[] { missedOn?.AddDays(terms.CureDays + 1), low.StopsOn(terms.CureDays) }.Min();
        if (facts.WaivedUntil >= stop)
            stop = facts.WaivedUntil.Value.AddDays(1);
        if (stated?.State == HealthState.Stopped)
            return (HealthState.Stopped, holdsHalf && stop < stated.Since ? stop : stated.Since);
        var since = missedOn?.AddDays(1) ?? low.Since;
        return stop <= facts.Today ? (HealthState.Stopped, stop)
            : (HealthState.Curing, stated?.State == HealthState.Curing ? stated.Since : since);
    }

    // No terms can ask for more, so a cover that is not known breaks none.
    private const int EnoughPercent = 1_000;
}
