using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Accounting;

/// <summary>
/// The postings of one loan. Each event books the money that it moved and all that it changed in the loan's
/// <see cref="LoanBalances"/>, so the accounts agree with the loan on every day, and no posting is ever rewritten.
/// </summary>
/// <param name="loan">Before its first day.</param>
/// <param name="calendar">Of its organization.</param>
/// <param name="wayOf">A payment's account of money, and its reference. What was only moved has no account.</param>
public sealed class LoanPostings(
    PastLoan loan, BookingCalendar calendar, Func<PaymentKey, (LedgerAccount? Account, string? Proof)> wayOf)
{
    private PostingLine[] _balances = [];
    private Valuation? _valued, _imported;
    private Money _paidOut;
    private Money? _unearned;
    private int? _movedTo;

    /// <summary>The branch in whose accounts the loan is.</summary>
    public int Branch => _movedTo ?? loan.State.Application!.Branch;

    /// <summary>Takes the loan to the end of a day.</summary>
    /// <returns>The postings since the last call.</returns>
    public List<Posting> Until(DateOnly day)
    {
        var postings = new List<Posting>();
        loan.GoTo(day, step => postings.AddRange(step is { IsVoid: true } ? [] : Of(step?.Event)));
        return postings;
    }

    /// <summary>How the valuation has changed since it was last booked; null for a loan that has none.</summary>
    public Valuation? Revalue()
    {
        (var before, _valued) = (_valued, Valuation.Of(loan, calendar));
        return Valuation.Sum(_valued, before?.Negated());
    }

    /// <summary>Ends a day, after its valuation, on which the loan may have gone to another branch.</summary>
    /// <returns>The postings that take its balances there.</returns>
    public Posting[] Move()
    {
        if (loan.State is not { Application: not null, Branch: var to } || to == Branch)
            return [];
        var lines = _balances.Concat(_valued?.AsOpening() ?? []).Where(line => OfBorrower.Contains(line.Account))
            .SelectMany(line => (PostingLine[])[line, new(LedgerAccount.BetweenBranches, -line.Amount)]);
        var arrival = Posted("Loan taken over from another branch", loan.State.Key.Value, lines);
        _movedTo = to;
        return arrival.Lines.IsEmpty
            ? []
            : [arrival.Reversed(loan.On, "Loan passed to another branch"), arrival with { Branch = to }];
    }

    private IEnumerable<Posting> Of(ILoanEvent? @event)
    {
        var state = loan.State;
        var guarantee = GuaranteeOf(@event, state);
        var text = TextOf(@event, state, isGuarantors: guarantee is not null && loan.On >= calendar.PresentJournalFrom);
        (var before, _balances) = (_balances, LoanBalances.Of(state, loan.On));
        var lines = LoanBalances.Change(before, _balances).ToList();
        if (MoneyOf(@event) is var (payment, amount))
        {
            var (account, proof) = wayOf(payment);
            lines.Insert(amount.IsPositive ? 0 : Math.Min(1, lines.Count), new(account ?? LedgerAccount.Held, amount));
            yield return Posted(text, payment.Value, lines) with { Reference = proof, Guarantee = guarantee };
        }
        else if (lines is not [])
            yield return Posted(text, state.Key.Value, lines) with { Guarantee = guarantee };
        if (NeverEarned(state.Account) is { IsZero: false } interest)
            yield return Posted(interest.IsPositive ? Unearned : Back + Unearned, state.Key.Value,
                [new(LedgerAccount.Interest, interest), new(LedgerAccount.Losses, -interest)]);
        if (TakenOver(@event) is { } opening)
        {
            _valued = Valuation.Sum(_valued, opening);
            yield return Posted(
                @event is LoanImported ? Brought : Back + Brought, state.Key.Value, opening.AsOpening());
        }
    }

    private Posting Posted(string text, string document, IEnumerable<PostingLine> lines)
    {
        var state = loan.State;
        return Posting.Of(loan.On, text, document, lines) with
        {
            ProjectKey = state.Application!.ProjectKey,
            LoanKey = state.Key,
            Branch = _movedTo ?? state.Application.Branch,
        };
    }

    /// <summary>A write-off ends the suspense of capitalised interest, which must not become income by that.</summary>
    /// <returns>That interest at the write-off, and its negative when the write-off is undone.</returns>
    private Money? NeverEarned(LoanAccount? account)
    {
        var before = _unearned;
        _unearned = account is not { IsStopped: true } ? null
            : before ?? (loan.On < calendar.PresentRulesFrom ? account.Zero : account.CapitalisedOn(loan.On));
        return _unearned - before ?? _unearned ?? -before;
    }

    private Valuation? TakenOver(ILoanEvent? @event) => @event switch
    {
        LoanImported => _imported = Valuation.Of(loan, calendar),
        ImportTakenBack => _imported?.Negated(),
        _ => null,
    };

    /// <summary>The payment of an event, and what came in by it.</summary>
    private (PaymentKey, Money)? MoneyOf(ILoanEvent? @event) => @event switch
    {
        LoanDisbursed e => (e.PaymentKey, -(_paidOut = e.Amount)),
        DisbursementReversed e => (e.PaymentKey, _paidOut),
        RepaymentRegistered e => (e.PaymentKey, e.Amount),
        RecoveryReceived e => (e.PaymentKey, e.Amount),
        RepaymentReversed e => (e.PaymentKey, -e.Amount),
        MoneyReturned e => (e.PaymentKey, -e.Amount),
        ReturnReversed e => (e.PaymentKey, e.Amount),
        _ => null,
    };

    private static int? GuaranteeOf(ILoanEvent? @event, Loan after) => @event switch
    {
        RepaymentRegistered e => e.Guarantee,
        RecoveryReceived e => e.Guarantee,
        RepaymentReversed e => e.Guarantee,
        MoneyReturned e => e.Guarantee,
        ReturnReversed e => after.Returns[e.PaymentKey].Guarantee,
        GuaranteeEvents.RefundWrittenOff e => e.Number,
        _ => null,
    };

    private static string TextOf(ILoanEvent? @event, Loan after, bool isGuarantors) => @event switch
    {
        null => "Interest that became principal",
        LoanImported => Imported,
        ImportTakenBack => Back + Imported,
        LoanDisbursed => PaidOut,
        DisbursementReversed => Back + PaidOut,
        RepaymentRegistered e => TextOf(e.PaymentKey, after, isGuarantors),
        RecoveryReceived e => TextOf(e.PaymentKey, after, isGuarantors),
        RepaymentReversed e => Back + TextOf(e.PaymentKey, after, isGuarantors),
        MoneyReturned e => TextOf(e.Direction, isGuarantors),
        ReturnReversed e => Back + TextOf(e.Direction, isGuarantors),
        RestWaived => "Rest that was waived",
        ChargeWaived { Number: not null } => Waived,
        WaiverUndone => Back + Waived,
        LoanWrittenOff => WrittenOff,
        WriteOffUndone => Back + WrittenOff,
        GuaranteeEvents.RefundWrittenOff => "Refund to a guarantor written off",
        LoanRescheduled => "New plan",
        PlanUndone => Back + "New plan",
        _ => "Loan counted again",
    };

    private static string TextOf(PaymentKey payment, Loan loan, bool isGuarantors) =>
        loan.Account!.IsStopped && loan.Receipts[payment].Payment.IsRecovery
            ? isGuarantors ? "Recovery from a guarantor" : "Recovery of a loan that was written off"
            : isGuarantors ? "Repayment by a guarantor" : "Repayment";

    private static string TextOf(PaymentDirection returned, bool isGuarantors) => returned switch
    {
        _ when isGuarantors => "Refund to a guarantor",
        PaymentDirection.CashBack => "Cash-back to the borrower",
        PaymentDirection.DepositReturn => "Risk deposit returned",
        _ => "Credit returned",
    };

    // Income, losses and the charges that the office must pass on stay where they arose.
    private static readonly LedgerAccount[] OfBorrower =
    [
        LedgerAccount.Loans, LedgerAccount.Accrued, LedgerAccount.Suspended, LedgerAccount.Unearned,
        LedgerAccount.Allowance, LedgerAccount.Credit, LedgerAccount.Deposits, LedgerAccount.Ahead,
    ];

    private const string Back = "Taken back: ", PaidOut = "Loan paid out", WrittenOff = "Loan written off";
    private const string Unearned = "Capitalised interest written off";
    private const string Waived = "Waiver";
    private const string Imported = "Loan taken over from earlier books";
    private const string Brought = "Interest and provision of a loan from earlier books";
}
