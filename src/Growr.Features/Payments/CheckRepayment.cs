using System.Text.Json.Serialization;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Whether a repayment looks like a typing mistake, so that a person can be asked before it is entered. Null if it
/// looks usual.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount that was typed.</param>
/// <param name="Proof">Its reference, unless it is cash. A payment is not compared with itself.</param>
/// <param name="ValueDate">The day the money moved; by default the business date.</param>
[Named("repaymentCheck"), Needs(Act.ReadLoans), Essential]
internal sealed record CheckRepayment(LoanKey LoanKey, Money Amount, string? Proof = null, DateOnly? ValueDate = null)
    : Query<UnusualAmount?>
{
    protected override async Task<UnusualAmount?> RunAsync(Call call)
    {
        var today = await call.TodayAsync();
        // The payoff is read first: if a repeat of this entry has lowered it, the loan shows that payment.
        var owed = await call.Node.Lending.PayoffOn(call.Tenant, LoanKey, today);
        var (loan, on) = (await call.LoanAsync(LoanKey), ValueDate ?? today);
        if (owed?.Payoff is not { } payoff || payoff.Currency != Amount.Currency || !Amount.IsPositive)
            return null;
        if (on < today && on >= owed.DisbursedOn
            && await call.Node.Lending.PayoffOn(call.Tenant, LoanKey, on) is { } then)
            (payoff, loan) = (Money.Min(payoff, then.Payoff), await call.LoanAsync(LoanKey));
        var expected = Amount == payoff ? null : ExpectedOf(loan);
        payoff += loan.OwedToGuarantors();
        var alike = loan.Payments.Where(paid => !paid.IsReversed && paid.Amount == Amount).ToList();
        foreach (var paid in Proof is null ? [] : alike)
            if (await call.Node.Payments.Find(call.Tenant, paid.PaymentKey) is { Proof: { } known }
                && Reference.IsSame(known, Proof!))
                return null;
        return UnusualAmount.Of(Amount, payoff, expected, alike.Exists(paid => paid.On == on));
    }

    /// <summary>A whole instalment is usual also when only a rest of one is due.</summary>
    private static Money? ExpectedOf(LoanView loan) => loan.AmountDue is { } due
        ? loan.Schedule.Where(line => line.Unpaid().IsPositive).Take(1).Select(line => line.Total())
            .Aggregate(due, Money.Max)
        : null;
}

/// <summary>An amount that a person should look at again.</summary>
/// <param name="Doubt">What is unusual about it.</param>
/// <param name="Compared">The amount that it was compared with.</param>
public sealed record UnusualAmount(AmountDoubt Doubt, Money Compared)
{
    internal static UnusualAmount? Of(Money amount, Money payoff, Money? expected, bool isRepeated) =>
        amount > payoff ? new(AmountDoubt.AboveOwed, payoff)
        : isRepeated ? new(AmountDoubt.Repeated, amount)
        : amount != payoff && expected is { } usual && amount > usual + usual + usual
            ? new(AmountDoubt.FarAboveDue, usual)
        : null;
}

/// <summary>What is unusual about a repayment.</summary>
[JsonConverter(typeof(CodeEnumConverter<AmountDoubt>))]
public enum AmountDoubt
{
    /// <summary>It is more than what settles the loan.</summary>
    AboveOwed,

    /// <summary>The loan already has a payment of this amount on this day.</summary>
    Repeated,

    /// <summary>It is more than three times both the instalment and what is due, and is not the payoff.</summary>
    FarAboveDue,
}
