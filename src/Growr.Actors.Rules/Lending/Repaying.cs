using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Money from the borrower, and money that bounced. A payment is its own idempotency key.</summary>
internal static class Repaying
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        RegisterRepayment register => Register(loan, register, meta),
        ReverseRepayment reverse => Reverse(loan, reverse, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    /// <summary>What money means for the loan's standing: settled, cured, or nothing. Money that was paid in time and entered late undoes a default
    /// that never would have been.</summary>
    public static IEnumerable<ILoanEvent> Consequences(Loan loan, LoanAccount after, DateOnly on, EventMeta meta)
    {
        if (loan.Status == LoanStatus.Repaid && after.IsRepaid && after.CashBack != loan.CashBack)
            yield return new CashBackRecounted(meta, loan.Key, after.CashBack);
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted)) yield break;
        var isUndone =
            on <= loan.DefaultedOn && !Curing.IsReplanned(loan, after) && !Defaulting.HasEverBegun(loan, after);
        var isBaseless = loan.Status == LoanStatus.Defaulted && !after.IsRepaid && !Curing.IsReplanned(loan, after)
            && !Defaulting.StandsAfter(loan, after, after.AsOf);
        if (isUndone || isBaseless || Curing.EndsDefault(loan, after))
            yield return new LoanCured(meta, loan.Key, on) { IsDefaultUndone = isUndone };
        if (after.IsRepaid) yield return new LoanRepaid(meta, loan.Key, on, after.CashBack);
    }

    /// <summary>Money cannot count from before the loan; earlier payments of an imported one are counted.</summary>
    public static Refusal TooEarly(DateOnly on, DateOnly beganOn, bool isImported) =>
        ValueDate.TooEarly(on, beganOn,
            isImported ? "the loan was imported with its balance" : "the loan was paid out");

    /// <summary>Payments whose money a replay moved.</summary>
    public static ImmutableArray<Reallocation> Reallocated(LoanAccount before, LoanAccount after) =>
        [.. after.Allocations.Where(now => before.Allocations.TryGetValue(now.Key, out var then) && !then.IsSame(now.Value))
            .OrderBy(now => now.Key.Value, StringComparer.Ordinal).Select(now => new Reallocation(now.Key, now.Value))];

    private static Decision<ILoanEvent> Register(Loan loan, RegisterRepayment register, EventMeta meta)
    {
        if (loan.Receipts.TryGetValue(register.PaymentKey, out var known))
            return known.Payment is { IsReversed: false } payment && payment.Amount == register.Amount && payment.On == register.On
                ? AlreadyDone<ILoanEvent>()
                : Refuse(Codes.Conflict, $"Payment {register.PaymentKey} was registered with another amount or day, "
                    + $"or was reversed. Use a new payment.");
        if (loan.Account is not { } account || loan.Status == LoanStatus.Cancelled) return loan.IllegalIn("be repaid");
        if (!register.Amount.IsPositive || register.Amount.Currency != account.Currency)
            return Refuse(Codes.Validation, $"{register.Amount} cannot be a repayment. Give an amount above zero "
                + $"in {account.Currency}.") with { Field = "amount" };
        if (register.On < account.BeganOn) return TooEarly(register.On, account.BeganOn, account.IsImported);
        if (Demanding.PaymentFault(loan, register.Guarantee, register.Amount) is { } fault) return fault;
        var topUp = Refinancing.LinkOf(account, register) is { } link ? link with { TellsArrears = true } : null;
        var paid = new AccountFact.Repaid(topUp?.QuotedOn ?? register.On, register.PaymentKey, register.Amount)
        {
            IsInDayOrder = register.On == loan.WrittenOffOn,
            Guarantee = register.Guarantee,
        };
        var isRecovery = register.On >= loan.WrittenOffOn && !paid.IsInDayOrder;
        var after = (isRecovery ? account : account.Corrected()).Add(paid);
        // The payoff that the borrower was told has counted without the earlier rules, too.
        if (Recounting.IsNeeded(after) || Recounting.IsNeeded(account.AdvanceTo(register.On)))
            return Recounting.Before(loan, register, after.AsOf, meta);
        if (account.IsPyramiding || after.IsPyramiding)
            return Recounting.Before(loan, register, register.On, meta, endsPyramiding: true);
        if (after.HasMissedRebate)
            return Recounting.Before(loan, register, register.On, meta, givesRebate: true);
        var allocation = after.Allocations[register.PaymentKey];
        if (!register.AllowCredit && allocation.Credited.IsPositive)
            return Refuse(Codes.LimitExceeded, $"{register.Amount} is more than is "
                + $"owed. {account.PayoffOn(register.On)} settles the loan.") with { Field = "amount" };
        ILoanEvent taken = isRecovery
            ? new RecoveryReceived(meta, loan.Key, register.PaymentKey, register.Amount, register.On, allocation, after.Outstanding)
            { Guarantee = register.Guarantee }
            : new RepaymentRegistered(meta, loan.Key, register.PaymentKey, register.Amount, register.On, allocation, after.Outstanding,
                Reallocated(account, after))
            {
                IsCorrected = account.IsAsReleased,
                IsInDayOrder = paid.IsInDayOrder,
                TopUp = topUp,
                Guarantee = register.Guarantee,
            };
        // A loan that was paid before its write-off was never lost.
        if (after.IsStopped && !isRecovery && after.Resumed().IsRepaid)
            return Accept<ILoanEvent>(
                [taken, .. Correcting.UndoWriteOff(loan.Apply(taken), meta.By, null, after.AsOf, meta)]);
        return Accept<ILoanEvent>([taken, .. Consequences(loan, after, register.On, meta)]);
    }

    private static Decision<ILoanEvent> Reverse(Loan loan, ReverseRepayment reverse, EventMeta meta)
    {
        if (loan.Account is not { } account || loan.Status == LoanStatus.Cancelled)
            return loan.IllegalIn("have a repayment reversed");
        if (!loan.Receipts.TryGetValue(reverse.PaymentKey, out var known))
            return Refuse(Codes.NotFound, $"This loan has no repayment {reverse.PaymentKey}.");
        if (known.Payment.IsReversed) return AlreadyDone<ILoanEvent>();
        var after = account.Reverse(reverse.PaymentKey);
        if (Recounting.IsNeeded(after))
            return Recounting.Before(loan, reverse, known.Payment.On, meta);
        if (after.IsPyramiding)
            return Recounting.Before(loan, reverse, known.Payment.On, meta, endsPyramiding: true);
        if (after.HasMissedRebate)
            return Recounting.Before(loan, reverse, known.Payment.On, meta, givesRebate: true);
        var reversed = new RepaymentReversed(meta, loan.Key, reverse.PaymentKey, known.Payment.Amount, reverse.Reason, after.Outstanding,
            Reallocated(account, after)) { On = reverse.On, Guarantee = known.Payment.Guarantee };
        // No day's end ages a loan that is written off.
        if (loan.Status == LoanStatus.WrittenOff && Ageing.OverdraftDueAgain(loan.Apply(reversed), meta) is { } aged)
            return Accept<ILoanEvent>(reversed, aged);
        if (loan.Status != LoanStatus.Repaid) return Accept<ILoanEvent>(reversed);
        if (WritingOff.Again(loan, reversed, meta) is { } lostAgain)
            return Accept(lostAgain);
        return after.IsRepaid
            ? Accept<ILoanEvent>([reversed, .. Consequences(loan, after, after.AsOf, meta)])
            : Accept<ILoanEvent>([reversed, .. Curing.Reopen(loan, after, meta)]);
    }
}
