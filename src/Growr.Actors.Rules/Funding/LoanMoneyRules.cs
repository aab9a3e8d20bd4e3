using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Funding.FundingCommands;
using static Growr.Actors.Funding.FundingEvents;

namespace Growr.Actors.Funding;

/// <summary>Rules of money that goes out to borrowers and comes back. A loan or a payment is its own idempotency key.</summary>
internal static class LoanMoneyRules
{
    public static Decision<IFundingEvent> Decide(FundingAccount account, IFundingCommand command, EventMeta meta) => command switch
    {
        ReserveForLoan reserve => Reserve(account, reserve, meta),
        ReleaseReservation release when account.Loans.Released.ContainsKey(release.LoanKey) =>
            AlreadyDone<IFundingEvent>(),
        ReleaseReservation release => Accept<IFundingEvent>(new ReservationReleased(meta, account.Key, release.LoanKey,
            account.Loans.Held.GetValueOrDefault(release.LoanKey, Money.Zero(account.Capital!.Currency)))),
        ConfirmDisbursement confirm => Confirm(account, confirm, meta),
        ReverseDisbursement reverse => TakeBack(account, reverse, meta),
        RegisterCollection register => Collect(account, register, meta),
        ReverseCollection reverse => Uncollect(account, reverse, meta),
        ReallocateCollection reallocate => Reallocate(account, reallocate, meta),
        NoteOverdrawn note => Note(account, note, meta),
        NoteCapitalised note when !IsMoneyOf(account, note.Amount) || note.Amount.IsNegative => Invalid(account),
        NoteCapitalised note =>
            Accept<IFundingEvent>(new CapitalisedNoted(meta, account.Key, note.LoanKey, note.Amount)),
        NoteLent lent when account.Loans.IsPaidOut(lent.LoanKey) => AlreadyDone<IFundingEvent>(),
        NoteLent lent when !IsMoneyOf(account, lent.Amount) || lent.Amount.IsNegative => Invalid(account),
        NoteLent lent => Accept<IFundingEvent>(new LentNoted(meta, account.Key, lent.LoanKey, lent.Amount)),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public static FundingAccount Apply(FundingAccount account, IFundingEvent @event)
    {
        var after = Applied(account, @event);
        LoanKey? moved = @event switch
        {
            FundsDisbursed e => e.LoanKey,
            DisbursementReversed e => e.LoanKey,
            LentNoted e => e.LoanKey,
            CapitalisedNoted e => e.LoanKey,
            CollectionRegistered e => e.LoanKey,
            CollectionReallocated e => e.LoanKey,
            CollectionReversed e => e.LoanKey,
            _ => null,
        };
        if (moved is not { } loan) return after;
        var earned = after.Loans.Loans[loan].Earned;
        if (account.Loans.Loans.TryGetValue(loan, out var before)) earned -= before.Earned;
        return after with { Balance = after.Balance with { PrincipalEarned = after.Balance.PrincipalEarned + earned } };
    }

    private static FundingAccount Applied(FundingAccount account, IFundingEvent @event)
    {
        var (balance, loans) = (account.Balance, account.Loans);
        return @event switch
        {
            FundsReserved e => account with { Balance = balance with { Reserved = balance.Reserved + e.Amount }, Loans = loans.Hold(e.LoanKey, e.Amount) },
            ReservationReleased e => account with { Balance = balance with { Reserved = balance.Reserved - e.Amount }, Loans = loans.Release(e.LoanKey) },
            FundsDisbursed e => account with
            {
                Balance = balance with { Reserved = balance.Reserved - e.Amount, Disbursed = balance.Disbursed + e.Amount },
                Loans = loans.PayOut(e.PaymentKey, e.LoanKey, e.Amount),
            },
            DisbursementReversed e => account with
            {
                Balance = balance with
                {
                    Reserved = loans.Released.ContainsKey(e.LoanKey) ? balance.Reserved : balance.Reserved + e.Amount,
                    Disbursed = balance.Disbursed - e.Amount,
                },
                Loans = loans.TakeBack(e.PaymentKey),
            },
            LentNoted e => account with { Loans = loans.NoteLent(e.LoanKey, e.Amount) },
            CollectionRegistered e => account with { Balance = balance.Collect(e.Parts), Loans = loans.Collect(e.PaymentKey, e.LoanKey, e.Parts) },
            CollectionReallocated e => account with
            {
                Balance = balance.Uncollect(e.From).Collect(e.Parts), Loans = loans.Reallocate(e.PaymentKey, e.Parts),
            },
            CollectionReversed e => account with { Balance = balance.Uncollect(e.Parts), Loans = loans.Uncollect(e.PaymentKey) },
            OverdrawnNoted e => Noted(account, e),
            CapitalisedNoted e => account with { Loans = loans.NoteCapitalised(e.LoanKey, e.Amount) },
            _ => throw new UnreachableException(@event.GetType().Name),
        };
    }

    private static Decision<IFundingEvent> Reserve(FundingAccount account, ReserveForLoan reserve, EventMeta meta)
    {
        if (!IsMoneyOf(account, reserve.Amount) || !reserve.Amount.IsPositive) return Invalid(account);
        if (account.Loans.Held.TryGetValue(reserve.LoanKey, out var held))
            return held == reserve.Amount
                ? AlreadyDone<IFundingEvent>()
                : Refuse(Codes.Conflict, $"{held} is already reserved for this loan, not {reserve.Amount}.");
        if (account.IsClosed) return Refuse(Codes.IllegalState, "The project's capital account is closed.");
        if (account.Loans.Released.ContainsKey(reserve.LoanKey))
            return Refuse(Codes.IllegalState, "This loan has ended, so it cannot be paid out any more.");
        if (account.Loans.IsPaidOut(reserve.LoanKey))
            return Refuse(Codes.IllegalState, "This loan has already been paid out.");
        if (account.Senior is { State: HealthState.Stopped }) return SeniorRules.Stopped;
        var reserved = new FundsReserved(meta, account.Key, reserve.LoanKey, reserve.Amount);
        var free = MissingCashShares.FreeToLend(account.Balance.Available, account.Balance.Income, account.Missing);
        return reserve.Amount > free
            ? Refuse(Codes.InsufficientFunds, $"The project has too little free capital "
                + $"for {reserve.Amount}: {free} is free.")
            : account.Senior is { } terms ? SeniorRules.Reserve(terms, reserved, reserve.Plan ?? [])
            : Accept<IFundingEvent>(reserved);
    }

    private static Decision<IFundingEvent> Confirm(FundingAccount account, ConfirmDisbursement confirm, EventMeta meta)
    {
        if (account.Loans.Payouts.TryGetValue(confirm.PaymentKey, out var known))
            return known == new LoanMoney.Payout(confirm.LoanKey, confirm.Amount, IsReversed: false)
                ? AlreadyDone<IFundingEvent>()
                : Refuse(Codes.IllegalState, "This payment was used for something else or was reversed. Make a new "
                    + "payment.");
        return account.Loans.Held.TryGetValue(confirm.LoanKey, out var held) && held == confirm.Amount
            ? Accept<IFundingEvent>(new FundsDisbursed(meta, account.Key, confirm.LoanKey, confirm.PaymentKey, confirm.Amount))
            : Refuse(Codes.IllegalState, $"{confirm.Amount} is not reserved for this loan.");
    }

    private static Decision<IFundingEvent> TakeBack(FundingAccount account, ReverseDisbursement reverse, EventMeta meta) =>
        account.Loans.Payouts.GetValueOrDefault(reverse.PaymentKey) switch
        {
            null => Refuse(Codes.NotFound, $"Payment {reverse.PaymentKey} did not pay out a loan of this project."),
            { IsReversed: true } => AlreadyDone<IFundingEvent>(),
            var payout => Accept<IFundingEvent>(new DisbursementReversed(meta, account.Key, payout.Loan, reverse.PaymentKey, payout.Amount)),
        };

    private static Decision<IFundingEvent> Collect(FundingAccount account, RegisterCollection register, EventMeta meta)
    {
        if (account.Loans.Collections.TryGetValue(register.PaymentKey, out var known))
            return known == new LoanMoney.Collection(register.LoanKey, register.Parts, IsReversed: false)
                ? AlreadyDone<IFundingEvent>()
                : Refuse(Codes.IllegalState, "This payment was used for something else or was reversed. Make a new "
                    + "payment.");
        return AreMoneyOf(account, register.Parts)
            ? Accept<IFundingEvent>(new CollectionRegistered(meta, account.Key, register.LoanKey, register.PaymentKey, register.Parts))
            : Invalid(account);
    }

    private static Decision<IFundingEvent> Reallocate(FundingAccount account, ReallocateCollection reallocate, EventMeta meta)
    {
        if (account.Loans.Collections.GetValueOrDefault(reallocate.PaymentKey) is not { } collection)
            return Refuse(Codes.NotFound, "No loan of this project was repaid by this payment.");
        if (collection.IsReversed || collection.Parts == reallocate.Parts) return AlreadyDone<IFundingEvent>();
        return AreMoneyOf(account, reallocate.Parts)
            ? Accept<IFundingEvent>(new CollectionReallocated(meta, account.Key, collection.Loan, reallocate.PaymentKey, collection.Parts, reallocate.Parts))
            : Invalid(account);
    }

    private static Decision<IFundingEvent> Uncollect(FundingAccount account, ReverseCollection reverse, EventMeta meta)
    {
        if (account.Loans.Collections.GetValueOrDefault(reverse.PaymentKey) is not { } collection)
            return Refuse(Codes.NotFound, "No loan of this project was repaid by this payment.");
        return collection.IsReversed
            ? AlreadyDone<IFundingEvent>()
            : Accept<IFundingEvent>(new CollectionReversed(meta, account.Key, collection.Loan, reverse.PaymentKey, collection.Parts));
    }

    private static Decision<IFundingEvent> Note(FundingAccount account, NoteOverdrawn note, EventMeta meta)
    {
        if (!IsMoneyOf(account, note.Amount) || note.Amount.IsNegative) return Invalid(account);
        var known = account.Loans.Overdrawn.GetValueOrDefault(note.LoanKey, Money.Zero(note.Amount.Currency));
        var none = Money.Zero(account.Capital!.Currency);
        return known == note.Amount
            && account.Loans.CashBackOwed.GetValueOrDefault(note.LoanKey, none) == (note.CashBack ?? none)
            ? AlreadyDone<IFundingEvent>()
            : Accept<IFundingEvent>(
                new OverdrawnNoted(meta, account.Key, note.LoanKey, known, note.Amount) { CashBack = note.CashBack });
    }

    /// <summary>Cash-back that is owed again is no cost any more, but money that lacks until it is back.</summary>
    private static FundingAccount Noted(FundingAccount account, OverdrawnNoted e)
    {
        var (balance, loans, none) = (account.Balance, account.Loans, Money.Zero(account.Capital!.Currency));
        var more = (e.CashBack ?? none) - loans.CashBackOwed.GetValueOrDefault(e.LoanKey, none);
        return account with
        {
            Balance = balance with
            {
                Overdrawn = balance.Overdrawn - e.From + e.Amount, CashBackOut = balance.CashBackOut - more,
            },
            Loans = loans with
            {
                Overdrawn = loans.Overdrawn.SetItem(e.LoanKey, e.Amount),
                CashBackOwed = loans.CashBackOwed.SetItem(e.LoanKey, e.CashBack ?? none),
            },
        };
    }

    private static bool AreMoneyOf(FundingAccount account, CollectedParts parts) =>
        new[] { parts.Principal, parts.Interest, parts.Fee, parts.Penalty }.All(part => IsMoneyOf(account, part) && !part.IsNegative);

    private static bool IsMoneyOf(FundingAccount account, Money amount) => amount.Currency == account.Capital!.Currency;

    private static Refusal Invalid(FundingAccount account) =>
        Refuse(Codes.Validation, $"The amount must be in {account.Capital!.Currency} and not below zero.");
}
