using System.Collections.Immutable;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Gives a loan up, today or from an earlier day. Payments after that day are recoveries.</summary>
public static class WritingOff
{
    public static Refusal? Fault(Loan loan, DateOnly today, bool isEarly, DateOnly? valueDate)
    {
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted))
            return loan.IllegalIn("be written off");
        var account = loan.Account!.AdvanceTo(today);
        if (valueDate is { } day && DayFault(account, day, today) is { } fault)
            return fault;
        var days = account.ArrearsOn(valueDate ?? account.AsOf).DaysPastDue;
        return isEarly
            ? null
            : LatenessFault(loan.Status == LoanStatus.Defaulted, loan.Contract!.Terms, days,
                valueDate < today ? valueDate : null);
    }

    /// <summary>Why a running loan can only be written off early; null if it is late enough.</summary>
    public static Refusal? LatenessFault(LoanView loan) =>
        LatenessFault(loan.Status == LoanStatus.Defaulted, loan.Terms, loan.DaysPastDue, earlierOn: null);

    public static Decision<ILoanEvent> Confirm(Loan loan, ConfirmProposal confirm, EventMeta meta)
    {
        var proposal = loan.Proposal!;
        if (Fault(loan, confirm.On, proposal.IsEarly, proposal.ValueDate) is { } fault)
            return fault;
        if (Ageing.OverdraftDueAgain(loan, meta) is { } aged)
            return loan.Then([aged], confirm, meta);
        var on = proposal.ValueDate ?? confirm.On;
        var lost = new LoanWrittenOff(meta, loan.Key, proposal.By, on, loan.Account!.Zero, proposal.Reason)
        {
            IsBeforeDefault = loan.Status == LoanStatus.Disbursed,
            DecidedOn = on < confirm.On ? confirm.On : null,
        };
        var after = loan.Apply(lost);
        if (Recounting.IsNeeded(after.Account!))
            return Recounting.Before(loan, confirm, on, meta);
        return Accept<ILoanEvent>(WithPrincipal(lost, after));
    }

    /// <summary>
    /// The reversal of a payment that has undone a write-off, and then that write-off again. Otherwise a mistyped date
    /// would overrule two admins, and the borrower's debt would grow on.
    /// </summary>
    /// <returns>Null if there is no such write-off, or the loan was settled by its day all the same.</returns>
    public static ILoanEvent[]? Again(Loan loan, RepaymentReversed reversed, EventMeta meta)
    {
        if (loan.DecidedWriteOff is not { } decided || loan.Receipts[reversed.PaymentKey].Payment.On > decided.On)
            return null;
        var account = loan.Account!.Reverse(reversed.PaymentKey);
        ILoanEvent[] reopened = [reversed, .. Curing.Reopen(loan, account, meta)];
        if (Ageing.OverdraftDueAgain(Reopened(), meta) is { } aged)
            reopened = [.. reopened, aged];
        var lost = decided with { Meta = meta, DecidedOn = decided.DecidedOn ?? decided.On };
        var after = Reopened().Apply(lost);
        lost = WithPrincipal(lost, after);
        var wasOwed = lost.Principal.IsPositive || !account.IsRepaid;
        return wasOwed && !Recounting.IsNeeded(after.Account!) ? [.. reopened, lost] : null;

        Loan Reopened() => reopened.Aggregate(loan, (before, @event) => before.Apply(@event));
    }

    /// <summary>After a backdated write-off, the day of a payment decides whether it is a recovery.</summary>
    public static Loan WithRecoveries(Loan loan) => loan.Account!.WriteOff is { DecidedOn: not null, On: var on }
        ? loan with
        {
            Receipts = loan.Receipts.Values.ToImmutableDictionary(
                receipt => receipt.Payment.PaymentKey,
                receipt => receipt with { Payment = receipt.Payment with { IsRecovery = receipt.Payment.On > on } }),
        }
        : loan;

    private static LoanWrittenOff WithPrincipal(LoanWrittenOff lost, Loan after) =>
        lost with { Principal = LoanViews.Of(after).WrittenOffPrincipal!.Value - after.Account!.WaivedPrincipal };

    private static Refusal? LatenessFault(bool isInDefault, LoanTerms terms, int days, DateOnly? earlierOn)
    {
        var afterDays = Math.Max(terms.WriteOffAfterDays, LoanTerms.WriteOffAfterDaysMin);
        if (isInDefault && days > afterDays)
            return null;
        return earlierOn is { } earlier
            ? Refuse(Codes.IllegalState, $"On {earlier:yyyy-MM-dd} the loan was {days} days late. Choose a day on "
                + $"which it was more than {afterDays} days late, or propose an early write-off.")
            : Refuse(Codes.IllegalState, $"The loan is {days} days late. It can be written off when it is more "
                + $"than {afterDays} days late. If the loss is already certain, propose an early write-off.");
    }

    private static Refusal? DayFault(LoanAccount account, DateOnly day, DateOnly today) =>
        day > today ? ValueDate.ToCome(day, today)
        : day < account.BeganOn ? Repaying.TooEarly(day, account.BeganOn, account.IsImported)
        : day < account.NewPlan?.On ? ValueDate.TooEarly(day, account.NewPlan.On, "the loan was rescheduled")
        : null;
}
