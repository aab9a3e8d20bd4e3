using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>Money that goes back to the borrower: cash-back, credit, deposit. A payment is its own idempotency key.</summary>
internal static class Returning
{
    public static Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, EventMeta meta) => command switch
    {
        RegisterReturn register => Register(loan, register, meta),
        ReverseReturn reverse => Reverse(loan, reverse, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    /// <summary>What a repaid loan earned and the borrower has not got.</summary>
    public static Money CashBackDue(Loan loan, Money none) => Money.Max(none, (loan.CashBack ?? none) - loan.Returns.Values
        .Where(one => one is { Direction: PaymentDirection.CashBack, IsReversed: false }).Aggregate(none, (sum, one) => sum + one.Amount));

    /// <summary>Without the returned money: a fact for credit and deposit, and a sum for cash-back.</summary>
    public static LoanAccount Returned(
        LoanAccount account, PaymentDirection direction, PaymentKey payment, Money amount, DateOnly on,
        Money? premium = null, int? guarantee = null) =>
        direction == PaymentDirection.CashBack
            ? account with { CashBackPaidMinorUnits = account.CashBackPaidMinorUnits + amount.MinorUnits }
            : account.Add(new AccountFact.Returned(on, payment, amount, direction == PaymentDirection.DepositReturn)
            {
                Premium = premium,
                Guarantee = guarantee,
            });

    /// <summary>As if the money had never gone back.</summary>
    public static LoanAccount Reversed(LoanAccount account, LoanReturn one) =>
        (one.Direction == PaymentDirection.CashBack
            ? Returned(account, one.Direction, one.PaymentKey, -one.Amount, one.On)
            : account).ReverseReturn(one.PaymentKey);

    private static Decision<ILoanEvent> Register(Loan loan, RegisterReturn register, EventMeta meta)
    {
        if (loan.Returns.TryGetValue(register.PaymentKey, out var known))
            return known == new LoanReturn(register.PaymentKey, register.Direction, register.Amount, register.On, IsReversed: false)
                { Guarantee = register.Guarantee }
                ? AlreadyDone<ILoanEvent>()
                : Refuse(Codes.Conflict, $"Payment {register.PaymentKey} was registered with another amount or day, "
                    + $"or was reversed. Use a new payment.");
        // What is under way was right when it began, and the borrower has the money: what became too much since is owed again.
        if (loan.PayoutUnderWay != register.PaymentKey
            && Fault(loan, register.PaymentKey, register.Direction, register.Amount, register.On, register.Guarantee)
                is { } fault) return fault;
        var after = Returned(loan.Account!, register.Direction, register.PaymentKey, register.Amount, register.On,
            guarantee: register.Guarantee);
        var returned = new MoneyReturned(meta, loan.Key, register.PaymentKey, register.Direction, register.Amount, register.On, after.Outstanding)
        {
            Premium = register.Direction == PaymentDirection.Refund ? loan.Account!.PremiumIn(register.Amount) : null,
            Guarantee = register.Guarantee,
        };
        return loan.Status == LoanStatus.Repaid && !after.IsRepaid
            ? Accept<ILoanEvent>(returned, new LoanReopened(meta, loan.Key))
            : Accept<ILoanEvent>(returned);
    }

    /// <summary>Why a payment cannot give this back to the borrower.</summary>
    public static Refusal? Fault(
        Loan loan, PaymentKey payment, PaymentDirection direction, Money amount, DateOnly on, int? guarantee)
    {
        if (loan.Account is not { } account) return loan.IllegalIn("have money paid back to the borrower");
        if (loan.VoidPayouts.Contains(payment))
            return Refuse(Codes.IllegalState, $"Payment {payment} has failed. Make a new payment.");
        if (!amount.IsPositive || amount.Currency != account.Currency)
            return Refuse(Codes.Validation, $"{amount} cannot be paid back. Give an amount above zero "
                + $"in {account.Currency}.") with { Field = "amount" };
        if (on < account.BeganOn) return Repaying.TooEarly(on, account.BeganOn, account.IsImported);
        return direction switch
        {
            PaymentDirection.Refund when Demanding.RefundFault(loan, guarantee, amount) is { } claimed => claimed,
            not PaymentDirection.Refund when guarantee is not null =>
                Refusal.Invalid("guarantee", "A guarantor can only get a refund."),
            PaymentDirection.CashBack when CashBackDue(loan, account.Zero) is var due && amount != due =>
                Refuse(Codes.AmountMismatch, $"The cash-back to pay is {due}, not {amount}.") with { Field = "amount" },
            PaymentDirection.Refund when amount > account.CreditBalance =>
                Refuse(Codes.LimitExceeded, $"{amount} is more than the borrower's credit. Give at "
                    + $"most {account.CreditBalance}.") with { Field = "amount" },
            PaymentDirection.DepositReturn when amount > account.RiskDeposit =>
                Refuse(Codes.LimitExceeded, $"{amount} is more than the borrower's deposit. Give at "
                    + $"most {account.RiskDeposit}.") with { Field = "amount" },
            PaymentDirection.CashBack or PaymentDirection.Refund or PaymentDirection.DepositReturn => null,
            _ =>
                Refuse(Codes.Validation, "Money goes back to the borrower as CASHBACK, REFUND or DEPOSIT_RETURN. "
                    + "Choose one of them.") with { Field = "direction" },
        };
    }

    private static Decision<ILoanEvent> Reverse(Loan loan, ReverseReturn reverse, EventMeta meta)
    {
        if (!loan.Returns.TryGetValue(reverse.PaymentKey, out var known))
            return Refuse(Codes.NotFound, $"Payment {reverse.PaymentKey} did not pay anything back on this loan.");
        if (known.IsReversed) return AlreadyDone<ILoanEvent>();
        var after = Reversed(loan.Account!, known);
        var reversed = new ReturnReversed(
            meta, loan.Key, reverse.PaymentKey, known.Direction, known.Amount, reverse.Reason, after.Outstanding)
        {
            On = reverse.On,
        };
        return Accept<ILoanEvent>([reversed, .. Repaying.Consequences(loan, after, after.AsOf, meta)]);
    }
}
