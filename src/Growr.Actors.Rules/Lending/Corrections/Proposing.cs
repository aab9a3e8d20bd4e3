using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Changes that two persons must want: one proposes, another confirms. The node itself is no person.</summary>
public static class Proposing
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        RejectProposal reject when loan.Offer is not null => Replanning.Decline(loan, reject.Proposal, meta),
        RejectProposal reject => Unless(NotOpen(loan.Proposal, reject.Proposal), new ProposalRejected(meta, loan.Key)),
        ConfirmProposal confirm => Confirm(loan, confirm, meta),
        _ when command.By == ActorId.System => NoPerson,
        ProposeWriteOff propose => Unless(
            WritingOff.Fault(loan, propose.On, propose.IsEarly, propose.ValueDate) ?? OpenFault(loan),
            new WriteOffProposed(meta, loan.Key, propose.Reason)
            {
                IsEarly = propose.IsEarly,
                ValueDate = propose.ValueDate,
            }),
        ProposeReschedule propose => Unless(RescheduleFault(loan, propose) ?? OpenFault(loan),
            new RescheduleProposed(meta, loan.Key, propose.Terms, propose.Duration, propose.Reason)
            {
                DueDates = propose.DueDates,
                Released = propose.Released,
            }),
        ProposeCorrection propose => Unless(Correcting.Fault(loan, propose.Correction, propose.On) ?? OpenFault(loan),
            new CorrectionProposed(meta, loan.Key, propose.Correction, propose.Reason)),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    /// <summary>The loan as it would be if a plan were confirmed on a day; null if it would be refused.</summary>
    public static Loan? Preview(Loan loan, LoanQueries.GetRescheduled plan) =>
        ProposalOf(loan, plan) is { } proposal && Replanning.CostFault(loan.Account!, proposal, plan.On) is null
            ? loan with { Account = Replanning.Account(loan.Account!, proposal, plan.On), Offer = null }
            : null;

    /// <summary>Why the cost cap rules out a plan that is otherwise possible; null if it does not.</summary>
    public static Refusal? CostFault(Loan loan, LoanQueries.GetRescheduled plan) =>
        ProposalOf(loan, plan) is { } proposal ? Replanning.CostFault(loan.Account!, proposal, plan.On) : null;

    /// <summary>Null if the proposal that an admin has read is the open one.</summary>
    public static Refusal? NotOpen(LoanProposal? open, int? read) =>
        open is null ? NothingProposed
        : read is null || read == open.Number ? null
        : new Refusal(Codes.Conflict, $"Proposal {read} is no longer open; the open one is {open.Number}. "
            + $"Read the loan again before you confirm.") with { Field = "proposal" };

    private static Decision<ILoanEvent> Confirm(Loan loan, ConfirmProposal confirm, EventMeta meta)
    {
        if (NotOpen(loan.Proposal, confirm.Proposal) is { } closed) return closed;
        var proposal = loan.Proposal!;
        if (confirm.By == ActorId.System) return NoPerson;
        if (confirm.By == proposal.By && !confirm.IsAlone)
            return Refuse(Codes.Forbidden, "You cannot confirm your own proposal. Another admin has to do it.");
        var account = loan.Account!;
        if (confirm.On < account.AsOf)
            return Refuse(Codes.Validation, $"{ValueDate.Text(confirm.On)} is before the last change of this loan. "
                + $"Give {ValueDate.Text(account.AsOf)} or a later day.") with { Field = "on" };
        if (proposal.Correction?.Charge == WaivedCharge.Principal && account.Contract.HasEarlierRules)
            return Recounting.Before(loan, confirm, proposal.Correction.ValueDate ?? confirm.On, meta);
        if (proposal.Correction is { } correction)
            return Correcting.Fault(loan, correction, confirm.On) ?? Recounting.Correction(
                loan, confirm, Correcting.Events(loan, proposal, confirm.On, meta), confirm.On, meta);
        return proposal.Terms is null
            ? WritingOff.Confirm(loan, confirm, meta)
            : Replanning.CostFault(account, proposal, confirm.On) ?? Replanning.Confirm(loan, confirm, meta);
    }

    /// <summary>Null if the plan cannot be proposed.</summary>
    private static LoanProposal? ProposalOf(Loan loan, LoanQueries.GetRescheduled plan)
    {
        var propose = new ProposeReschedule(loan.Id, new("preview"), ActorId.System, plan.Terms, plan.Duration, "");
        return RescheduleFault(loan, propose with { DueDates = plan.DueDates }) is null && plan.On >= loan.Account!.AsOf
            ? new(0, propose.By, "", plan.Terms, plan.Duration) { DueDates = plan.DueDates }
            : null;
    }

    private static Decision<ILoanEvent> Unless(Refusal? fault, ILoanEvent @event) => fault is null ? Accept(@event) : fault;

    private static Refusal? OpenFault(Loan loan) =>
        loan.Offer is not null
            ? Refuse(Codes.IllegalState,
                "A new schedule waits for the borrower's signature. Wait for it, or reject it.")
        : loan.Proposal is not null
            ? Refuse(Codes.IllegalState, "Another proposal for this loan is open. Confirm or reject it first.")
        : null;

    private static Refusal? RescheduleFault(Loan loan, ProposeReschedule propose)
    {
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted)) return loan.IllegalIn("be rescheduled");
        if (propose.Duration is < 1 or > LoanTerms.DurationMax)
            return Refuse(Codes.Validation, $"{propose.Duration} is not possible. Give 1 to {LoanTerms.DurationMax} "
                + $"instalments.") with { Field = "duration" };
        if (propose.DueDates is { IsPossible: false })
            return Refuse(Codes.Validation, DueDates.Impossible) with { Field = "dueDates" };
        if (Demanding.ReleaseFault(loan, propose.Released) is { } unknown)
            return unknown;
        var problems = propose.Terms.Problems(loan.Account!.Currency, propose.Duration);
        return problems.IsEmpty
            ? null
            : Refusal.Invalid(problems);
    }

    private static Refusal NothingProposed =>
        Refuse(Codes.IllegalState, "There is no open proposal for this loan. Propose a change first (rescheduleLoan, "
            + "writeOffLoan).");
    private static Refusal NoPerson =>
        Refuse(Codes.Forbidden, "The node cannot do this by itself: one admin proposes it, and another one "
            + "confirms it.");
}
