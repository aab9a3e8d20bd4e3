using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Lending.GuaranteeEvents;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// Lets guarantees follow their loan. It looks at the loan after each decision, and not at the command, so that no way
/// to pay, reopen or approve a loan can forget them.
/// </summary>
internal static class GuaranteeConsequences
{
    public static Decision<ILoanEvent> Of(Loan loan, Decision<ILoanEvent> decision, EventMeta meta)
    {
        if (loan.Application?.Security is null
            || decision is not Decision<ILoanEvent>.Accepted { Events: [_, ..] events })
            return decision;
        var after = events.Aggregate(loan, (state, @event) => state.Apply(@event));
        var added = DemandNews(loan, after, meta).ToList<ILoanEvent>();
        after = added.Aggregate(after, (state, @event) => state.Apply(@event));
        foreach (var index in Enumerable.Range(0, after.Guarantees.Count))
            while (Next(after, after.Guarantees[index], events, meta) is { } next)
            {
                added.Add(next);
                after = after.Apply(next);
            }
        if (events.OfType<PayoutBegun>().Any()
            && Pledging.PayoutFault(after.Guarantees.Select(guarantee => guarantee.Untold)) is { } untold)
            return untold;
        if (!events.Any(@event => @event is ApprovalBegun or PayoutBegun)
            || Guaranteeing.Shortfall(after) is not { } shortfall)
            return Decision.Accept<ILoanEvent>([.. events, .. added]);
        // Another offer must stand, so that the guarantors can sign it, and a vote for the minutes.
        return events.Any(@event => @event is OfferChanged or VoteCast)
            ? Of(loan, Decision.Accept<ILoanEvent>([.. events.Where(@event => @event is not ApprovalBegun)]), meta)
            : shortfall;
    }

    /// <summary>When each guarantor of a written-off loan is next warned, as long as she has a part to pay.</summary>
    public static IEnumerable<(int Number, DateOnly On)> MonthlyWarnings(Loan loan) =>
        from guarantee in loan.Guarantees
        where guarantee.WarnedOn is not null && MayRemind(loan, guarantee)
            && GuaranteeViews.FiguresOf(loan, guarantee.Number).Overdue.IsPositive
        select (guarantee.Number, guarantee.WarnedOn!.Value.AddMonths(1));

    /// <summary>Days leave no other mark on a written-off loan.</summary>
    public static ILoanEvent[] Warnings(Loan loan, DateOnly day, EventMeta meta) =>
    [
        .. from warning in MonthlyWarnings(loan)
           where warning.On <= day
           select new GuarantorWarned(meta, loan.Key, warning.Number, day),
    ];

    /// <summary>She learns when her demand ends or comes back without an act of hers.</summary>
    private static IEnumerable<IGuaranteeEvent> DemandNews(Loan before, Loan after, EventMeta meta)
    {
        var asked = before.Guarantees.FindAll(old => old is { Status: GuaranteeStatus.Running, Demands: [_, ..] });
        if (asked.IsEmpty || after.Account is not { } account || !account.Sum(row => row.Outstanding).IsPositive)
            yield break;
        var then = GuaranteeViews.FiguresOf(GuaranteeViews.On(before, account.AsOf));
        // A demand that the money of other guarantors has laid to rest comes back by the date alone.
        var last = account.BackedOn is null ? then : GuaranteeViews.FiguresOf(before);
        var now = GuaranteeViews.FiguresOf(after);
        foreach (var old in asked)
        {
            var at = old.Number - 1;
            var guarantee = after.Guarantees[at];
            if (guarantee.Status != GuaranteeStatus.Running
                || guarantee.Demands.Count != old.Demands.Count || now[at].Paid != then[at].Paid)
                continue;
            if (then[at].Due.IsPositive && now[at].Due.IsZero)
                yield return new DemandLapsed(meta, after.Key, old.Number);
            else if ((then[at].Due.IsZero || last[at].Due.IsZero) && now[at].Due.IsPositive)
                yield return new GuarantorWarned(meta, after.Key, old.Number, account.AsOf);
        }
    }

    private static IGuaranteeEvent? Next(
        Loan loan, Guarantee guarantee, ImmutableArray<ILoanEvent> events, EventMeta meta)
    {
        var number = guarantee.Number;
        if (PaperGuarantors.IsVoid(loan, guarantee))
            return new GuaranteeEnded(meta, loan.Key, number, GuaranteeStatus.Withdrawn);
        if (guarantee.WaitsToJoin)
            return Joining.Next(loan, guarantee, events.Any(@event => @event is LoanRescheduled or PlanUndone), meta);
        if (guarantee.IsBeforePayout)
            return BeforePayout(loan, guarantee, meta);
        if (loan.Account is not { } account)
            return null;
        var isOwed = account.Sum(row => row.Outstanding).IsPositive;
        return guarantee.Status switch
        {
            GuaranteeStatus.Running when Guaranteeing.Find(loan, guarantee.Named.Replaces)
                is { Status: GuaranteeStatus.Running } earlier =>
                new GuaranteeEnded(meta, loan.Key, earlier.Number, GuaranteeStatus.Released),
            GuaranteeStatus.Running when !isOwed => new GuaranteeEnded(meta, loan.Key, number, GuaranteeStatus.Ended),
            GuaranteeStatus.Running when loan.Offer?.Plan is { } plan && guarantee.AskedFor != plan.Number
                && Guaranteeing.IsBound(guarantee, plan) =>
                new GuarantorAskedAgain(meta, loan.Key, number, plan.Number),
            GuaranteeStatus.Running when NeedsWarning(guarantee, account) && MayRemind(loan, guarantee) =>
                new GuarantorWarned(meta, loan.Key, number, account.AsOf),
            GuaranteeStatus.Ended when isOwed && ((meta.At < guarantee.RevivesUntil && !HasGoneToTopUp(loan, guarantee))
                || events.OfType<RepaymentReversed>().Any(reversed => reversed.Guarantee == number)) =>
                new GuaranteeRevived(meta, loan.Key, number),
            _ => null,
        };
    }

    // A top-up may have taken this part of her pledge, and both guarantees together could pass her total.
    private static bool HasGoneToTopUp(Loan loan, Guarantee guarantee) =>
        guarantee is { Named.IsPledged: true, Demands: [] } && !guarantee.PaymentsIn(loan).Any()
        && loan.TopUps.Exists(topUp => !loan.Receipts[topUp.Settlement].Payment.IsReversed);

    private static IGuaranteeEvent? BeforePayout(Loan loan, Guarantee guarantee, EventMeta meta)
    {
        var contract = loan.Contract!;
        if (loan.Account is not null && guarantee.Status == GuaranteeStatus.Signed)
            return new GuaranteeBegun(meta, loan.Key, guarantee.Number, BaseOf(loan, guarantee))
            {
                IsResumed = loan.MisenteredPayout is not null,
            };
        if (loan.Account is not null || loan.Status == LoanStatus.Cancelled)
            return new GuaranteeEnded(meta, loan.Key, guarantee.Number, GuaranteeStatus.Withdrawn);
        return guarantee is { Status: not GuaranteeStatus.Asked, Base: null, Signature.Plan: var signed }
            && (contract.DurationPeriods > signed.Duration || contract.Amount > signed.LoanAmount)
                ? new GuarantorAskedAgain(meta, loan.Key, guarantee.Number, Proposal: null)
                : null;
    }

    // A payout that is entered again raises nobody's share.
    private static Money BaseOf(Loan loan, Guarantee guarantee) => Money.Max(
        guarantee.Base ?? loan.Contract!.Amount,
        loan.Guarantees.Where(other => other.Status is GuaranteeStatus.Signed or GuaranteeStatus.Running)
            .Where(other => !other.WaitsToJoin)
            .Aggregate(loan.Account!.Zero, (sum, other) => sum + other.AmountIn(loan)));

    // News that waits is not replaced by a reminder, unless it says less.
    private static bool MayRemind(Loan loan, Guarantee guarantee) => GuaranteeViews.NewsOf(loan, guarantee)?.News
        is null or GuarantorNews.PaidOut or GuarantorNews.Late or GuarantorNews.Lapsed;

    private static bool NeedsWarning(Guarantee guarantee, LoanAccount account)
    {
        if (account.WriteOff is { } lost)
            return !(guarantee.WarnedOn >= lost.On);
        return GuaranteedDebt.Of(account) is { DaysLate: >= WarnedAfterDays } debt
            && !(guarantee.WarnedOn > debt.LateSince && account.AsOf < guarantee.WarnedOn.Value.AddMonths(1));
    }

    private const int WarnedAfterDays = 7;
}
