using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>
/// What the account holds for loans, which loans will need nothing any more, and which payments moved its money. Each payment
/// counts once.
/// </summary>
public sealed record LoanMoney(ImmutableDictionary<LoanKey, Money> Held, ImmutableDictionary<PaymentKey, LoanMoney.Payout> Payouts,
    ImmutableDictionary<PaymentKey, LoanMoney.Collection> Collections, ImmutableHashSet<LoanKey> Released, ImmutableDictionary<LoanKey, LoanMoney.Lent> Loans)
{
    public static readonly LoanMoney None = new(ImmutableDictionary<LoanKey, Money>.Empty, ImmutableDictionary<PaymentKey, Payout>.Empty,
        ImmutableDictionary<PaymentKey, Collection>.Empty, [], ImmutableDictionary<LoanKey, Lent>.Empty);

    /// <summary>What loans gave back and are owed again.</summary>
    public ImmutableDictionary<LoanKey, Money> Overdrawn { get; init; } = ImmutableDictionary<LoanKey, Money>.Empty;

    /// <summary>Principal of imported loans when they were taken over.</summary>
    public ImmutableDictionary<LoanKey, Money> Imported { get; init; } = ImmutableDictionary<LoanKey, Money>.Empty;

    /// <summary>What has come back of it: the organization lent it before there was any capital here.</summary>
    public Money ImportedBack(Currency currency) => Imported.Aggregate(
        Money.Zero(currency),
        (sum, one) => sum + Money.Max(Money.Zero(currency), Money.Min(Loans[one.Key].Repaid, one.Value))
    );

    /// <summary>What was paid out here and has not come back, whether it is lost or not.</summary>
    public Money Unreturned(Currency currency) => Loans.Where(one => !Imported.ContainsKey(one.Key)).Aggregate(
        Money.Zero(currency), (sum, one) =>
            sum + Money.Max(Money.Zero(currency), one.Value.PaidOut - one.Value.Repaid));

    public sealed record Payout(LoanKey Loan, Money Amount, bool IsReversed);

    /// <summary>Parts as the loan counts them now.</summary>
    public sealed record Collection(LoanKey Loan, CollectedParts Parts, bool IsReversed);

    /// <summary>What a loan got, and the principal it gave back.</summary>
    public sealed record Lent(Money PaidOut, Money Repaid)
    {
        /// <summary>Nothing while the payout is still on its way here.</summary>
        public Money Earned => PaidOut.IsPositive && Repaid > PaidOut ? Repaid - PaidOut : Money.Zero(PaidOut.Currency);
    }

    public bool IsPaidOut(LoanKey loan) => Loans.TryGetValue(loan, out var lent) && lent.PaidOut.IsPositive;

    public LoanMoney Hold(LoanKey loan, Money amount) => this with { Held = Held.SetItem(loan, amount) };

    public LoanMoney Free(LoanKey loan) => this with { Held = Held.Remove(loan) };

    /// <summary>The loan is over before its payout: a question that comes late finds nothing to hold any more.</summary>
    public LoanMoney Release(LoanKey loan) => Free(loan) with { Released = Released.Add(loan) };

    public LoanMoney PayOut(PaymentKey payment, LoanKey loan, Money amount) =>
        Moved(loan, amount, Money.Zero(amount.Currency)).Free(loan) with { Payouts = Payouts.SetItem(payment, new Payout(loan, amount, IsReversed: false)) };

    /// <summary>What a loan had got before this account knew it.</summary>
    public LoanMoney NoteLent(LoanKey loan, Money principal) =>
        Moved(loan, principal, Money.Zero(principal.Currency)) with { Imported = Imported.SetItem(loan, principal) };

    /// <summary>The payout came back; it is held again unless the loan ended meanwhile.</summary>
    public LoanMoney TakeBack(PaymentKey payment)
    {
        var payout = Payouts[payment];
        var moved = Moved(payout.Loan, -payout.Amount, Money.Zero(payout.Amount.Currency));
        var held = Released.Contains(payout.Loan) ? moved : moved.Hold(payout.Loan, payout.Amount);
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

    private LoanMoney Moved(LoanKey loan, Money paidOut, Money repaid)
    {
        var before = Loans.GetValueOrDefault(loan, new Lent(Money.Zero(paidOut.Currency), Money.Zero(paidOut.Currency)));
        return this with { Loans = Loans.SetItem(loan, new Lent(before.PaidOut + paidOut, before.Repaid + repaid)) };
    }
}
