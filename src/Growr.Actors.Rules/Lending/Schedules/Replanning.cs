using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// A new plan that two admins want. One that may cost more, or binds guarantors for longer, is only offered. It begins
/// on the day on which the borrower signs it, after the guarantors.
/// </summary>
internal static class Replanning
{
    public static LoanAccount Account(LoanAccount account, LoanProposal plan, DateOnly on) => account.Recounted()
        .Add(new AccountFact.Rescheduled(on, plan.Terms!, plan.Duration, IsCostCapped: true)
        {
            DueDates = plan.DueDates,
            IsAheadPrincipal = true,
        });

    /// <summary>Null if the caps leave room for the plan's interest. The loan's own cap is signed, and cannot rise.
    /// </summary>
    public static Refusal? CostFault(LoanAccount account, LoanProposal plan, DateOnly on)
    {
        var held = Account(account, plan, on).Held;
        var terms = plan.Terms!.AfterPayout();
        var rest = new LoanContract(terms, held.Balance, plan.Duration) { DueDates = plan.DueDates };
        return CostCap.Allows(rest, on) && RepaymentSchedule.UncappedInterest(rest, on) <= held.Room
            ? null
            : new(Codes.LimitExceeded, $"The loan's limit for interest and penalties leaves only {held.Room} for this "
                + $"plan, which has more interest. Lower the rate, or give fewer instalments.")
            { Field = "duration" };
    }

    public static Decision<ILoanEvent> Confirm(Loan loan, ConfirmProposal confirm, EventMeta meta)
    {
        var (account, plan, on) = (loan.Account!, loan.Proposal!, confirm.On);
        if (account.Contract.HasEarlierRules)
            return Recounting.Before(loan, confirm, on, meta);
        var after = Account(account, plan, on);
        return PlanComparison.MayCostMore(account.AdvanceTo(on), after)
            || (after.EndsOn > account.EndsOn && Guaranteeing.IsAwaited(loan, plan))
            ? Accept<ILoanEvent>(new PlanOffered(meta, loan.Key, on.AddDays(OfferDays)))
            : Accept(Begun(loan, plan, after, on, meta));
    }

    public static Decision<ILoanEvent> Sign(Loan loan, SignPlan sign, EventMeta meta)
    {
        if (loan.Offer is not var (plan, untilOn) || sign.On > untilOn)
            return NothingOffered;
        if (Guaranteeing.IsAwaited(loan, plan))
            return Refuse(Codes.IllegalState, "The guarantors must sign the new plan before the borrower can.");
        var after = Account(loan.Account!, plan, sign.On);
        if (sign.On < loan.Account!.AsOf || after.Outstanding != sign.Outstanding
            || !Agreeing.IsHash(sign.ContractHash))
            return Refuse(Codes.Conflict, "This is not the current agreement of the loan. Read it again.") with
            {
                Field = "contractHash",
            };
        var signed = new PlanSigned(meta, loan.Key, sign.ContractHash, sign.Method);
        return Accept<ILoanEvent>([signed, .. Begun(loan, plan, after, sign.On, meta)]);
    }

    public static Decision<ILoanEvent> Decline(Loan loan, int? read, EventMeta meta) =>
        loan.Offer is null ? NothingOffered
        : Proposing.NotOpen(loan.Offer.Plan, read) is { } replaced ? replaced
        : Accept<ILoanEvent>(new PlanOfferEnded(meta, loan.Key));

    private static ILoanEvent[] Begun(Loan loan, LoanProposal plan, LoanAccount after, DateOnly on, EventMeta meta) =>
    [
        new LoanRescheduled(meta, loan.Key, plan.By, on, plan.Terms!, plan.Duration, plan.Reason, after.EndsOn)
        {
            IsCostCapped = true,
            CuresWhenDue = true,
            DueDates = plan.DueDates,
        },
        .. Demanding.Released(loan, plan.Released, meta),
        .. after.IsRepaid ? Repaying.Consequences(loan, after, on, meta) : [],
    ];

    private static Refusal NothingOffered =>
        Refuse(Codes.IllegalState, "No new plan of this loan waits for the borrower's signature.");

    private const int OfferDays = 30;
}

/// <summary>A new plan that waits for the borrower's signature.</summary>
/// <param name="Plan">As it was proposed.</param>
/// <param name="UntilOn">The last day on which it can be signed.</param>
public sealed record OfferedPlan(LoanProposal Plan, DateOnly UntilOn);
