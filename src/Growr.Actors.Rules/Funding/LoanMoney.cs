using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Funding;

/// <summary>
/// What the account holds for loans, which loans will need nothing any more, and which payments moved its money. Each payment
/// counts once.
/// </summary>
public sealed record LoanMoney
{
    public static readonly LoanMoney None = new();

    public Items<LoanKey, Money> Held { get; private init; } = new();
    public Items<PaymentKey, Payout> Payouts { get; private init; } = new();
    public Items<PaymentKey, Collection> Collections { get; private init; } = new();
    public Items<LoanKey, bool> Released { get; private init; } = new();
    public Items<LoanKey, Lent> Loans { get; private init; } = new();

    /// <summary>What loans gave back and are owed again.</summary>
    public Items<LoanKey, Money> Overdrawn { get; init; } = new();

    /// <summary>Cash-back that loans have paid and that is no longer earned.</summary>
    public Items<LoanKey, Money> CashBackOwed { get; init; } = new();

    private long ImportedBackMinorUnits { get; init; }
    private long UnreturnedMinorUnits { get; init; }

    /// <summary>What has come back of imported loans, which were lent before there was any capital here.</summary>
    public Money ImportedBack(Currency currency) => new(ImportedBackMinorUnits, currency);

    /// <summary>What was paid out here and has not come back, whether it is lost or not.</summary>
    public Money Unreturned(Currency currency) => new(UnreturnedMinorUnits, currency);

    public sealed record Payout(LoanKey Loan, Money Amount, bool IsReversed);

    /// <summary>Parts as the loan counts them now.</summary>
    public sealed record Collection(LoanKey Loan, CollectedParts Parts, bool IsReversed);

    /// <summary>What a loan got, and the principal it gave back.</summary>
    public sealed record Lent(Money PaidOut, Money Repaid)
    {
        /// <summary>Principal of an imported loan when it was taken over.</summary>
        public Money? Imported { get; init; }

        /// <summary>The part of the payout that has settled the interest and charges of a late loan.</summary>
        public long CapitalisedMinorUnits { get; init; }

        internal long ImportedBack => Imported is { } lent ? Math.Max(0, Money.Min(Repaid, lent).MinorUnits) : 0;

        internal long Unreturned => Imported is null ? Math.Max(0, (PaidOut - Repaid).MinorUnits) : 0;

        /// <summary>
        /// Nothing while the payout is still on its way here. Below zero until capitalised arrears are repaid, because
        /// the earlier loan has counted them as collected.
        /// </summary>
        public Money Earned => PaidOut.IsPositive
            ? Money.Max(None, Repaid - PaidOut)
                - Money.Max(None, new Money(CapitalisedMinorUnits, None.Currency) - Repaid)
            : None;

        private Money None => Money.Zero(PaidOut.Currency);
    }

    public bool IsPaidOut(LoanKey loan) => Loans.TryGetValue(loan, out var lent) && lent.PaidOut.IsPositive;

    public LoanMoney Hold(LoanKey loan, Money amount) => this with { Held = Held.SetItem(loan, amount) };

    public LoanMoney Free(LoanKey loan) => this with { Held = Held.Remove(loan) };

    /// <summary>The loan is over before its payout: a question that comes late finds nothing to hold any more.</summary>
    public LoanMoney Release(LoanKey loan) => Free(loan) with { Released = Released.SetItem(loan, true) };

    public LoanMoney PayOut(PaymentKey payment, LoanKey loan, Money amount) =>
        Moved(loan, amount, Money.Zero(amount.Currency)).Free(loan) with { Payouts = Payouts.SetItem(payment, new Payout(loan, amount, IsReversed: false)) };

    /// <summary>What a loan had got before this account knew it.</summary>
    public LoanMoney NoteLent(LoanKey loan, Money principal) =>
        Moved(loan, principal, Money.Zero(principal.Currency), imported: principal);

    public LoanMoney NoteCapitalised(LoanKey loan, Money amount)
    {
        var none = Money.Zero(amount.Currency);
        var lent = Loans.GetValueOrDefault(loan, new Lent(none, none));
        return this with { Loans = Loans.SetItem(loan, lent with { CapitalisedMinorUnits = amount.MinorUnits }) };
    }

    /// <summary>The payout came back; it is held again unless the loan ended meanwhile.</summary>
    public LoanMoney TakeBack(PaymentKey payment)
    {
        var payout = Payouts[payment];
        var moved = Moved(payout.Loan, -payout.Amount, Money.Zero(payout.Amount.Currency));
        var held = Released.ContainsKey(payout.Loan) ? moved : moved.Hold(payout.Loan, payout.Amount);
        return held with { Payouts = Payouts.SetItem(payment, payout with { IsReversed = true }) };
    }

    public LoanMoney Collect(PaymentKey payment, LoanKey loan, CollectedParts parts) =>
        Repaid(loan, parts.Principal) with { Collections = Collections.SetItem(payment, new Collection(loan, parts, IsReversed: false)) };

    public LoanMoney Reallocate(PaymentKey payment, CollectedParts parts)
    {
        var before = Collections[payment];
        return Repaid(before.Loan, parts.Principal - before.Parts.Principal) with { Collections = Collections.SetItem(payment, before with { Parts = parts }) };
    }

    public LoanMoney Uncollect(PaymentKey payment)
    {
        var before = Collections[payment];
        return Repaid(before.Loan, -before.Parts.Principal) with { Collections = Collections.SetItem(payment, before with { IsReversed = true }) };
    }

    private LoanMoney Repaid(LoanKey loan, Money principal) => Moved(loan, Money.Zero(principal.Currency), principal);

    private LoanMoney Moved(LoanKey loan, Money paidOut, Money repaid, Money? imported = null)
    {
        var before = Loans.GetValueOrDefault(loan, new Lent(Money.Zero(paidOut.Currency), Money.Zero(paidOut.Currency)));
        var after = new Lent(before.PaidOut + paidOut, before.Repaid + repaid)
        {
            Imported = imported ?? before.Imported,
            CapitalisedMinorUnits = before.CapitalisedMinorUnits,
        };
        return this with
        {
            Loans = Loans.SetItem(loan, after),
            ImportedBackMinorUnits = checked(ImportedBackMinorUnits - before.ImportedBack + after.ImportedBack),
            UnreturnedMinorUnits = checked(UnreturnedMinorUnits - before.Unreturned + after.Unreturned),
        };
    }
}
