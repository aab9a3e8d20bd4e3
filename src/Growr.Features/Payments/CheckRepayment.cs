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
/// <param name="Guarantee">Number of the guarantee whose guarantor has paid it.</param>
[Named("repaymentCheck"), Needs(Act.ReadLoans), Essential]
internal sealed record CheckRepayment(
    LoanKey LoanKey, Money Amount, string? Proof = null, DateOnly? ValueDate = null, int? Guarantee = null)
    : Query<UnusualAmount?>
{
    /// <summary>For a caller who is known to see the loan.</summary>
    public async Task<UnusualAmount?> FindAsync(Call call)
    {
        var today = await call.TodayAsync();
        var due = Guarantee is { } number
            ? (await call.Get<Guarantors>().OfAsync(await LoanAsync(call), number)).Figures.Payable
            : (Money?)null;
        // The payoff is read first: if a repeat of this entry has lowered it, the loan shows that payment.
        var owed = await call.Node.Lending.PayoffOn(call.Tenant, LoanKey, today);
        var (loan, on) = (await LoanAsync(call), ValueDate ?? today);
        if (owed?.Payoff is not { } payoff || payoff.Currency != Amount.Currency || !Amount.IsPositive)
            return null;
        if (on < today && on >= owed.DisbursedOn
            && await call.Node.Lending.PayoffOn(call.Tenant, LoanKey, on) is { } then)
            (payoff, loan) = (Money.Min(payoff, then.Payoff), await LoanAsync(call));
        var expected = Amount == payoff ? null : ExpectedOf(loan);
        payoff += loan.OwedToGuarantors();
        var alike = loan.Payments.Where(paid => !paid.IsReversed && paid.Amount == Amount && paid.On == on).ToList();
        foreach (var paid in Proof is null ? [] : alike)
            if (await call.Node.Payments.Find(call.Tenant, paid.PaymentKey) is { Proof: { } known }
                && Reference.IsSame(known, Proof!))
                return null;
        if (due is { } demanded)
            return Amount > demanded + demanded ? new(AmountDoubt.FarAboveDue, demanded) : null;
        return UnusualAmount.Of(Amount, payoff, expected, isRepeated: alike is not []);
    }

    protected override async Task<UnusualAmount?> RunAsync(Call call)
    {
        await call.LoanAsync(LoanKey);
        return await FindAsync(call);
    }

    private async Task<LoanView> LoanAsync(Call call) => (await call.FindAnyLoanAsync(LoanKey))!;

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

/// <summary>What is unusual about an amount.</summary>
[JsonConverter(typeof(CodeEnumConverter<AmountDoubt>))]
public enum AmountDoubt
{
    /// <summary>It is more than what settles the loan.</summary>
    AboveOwed,

    /// <summary>The loan already has a payment of this amount on this day.</summary>
    Repeated,

    /// <summary>
    /// It is more than three times both the instalment and what is due, and is not the payoff. For a guarantor, it is
    /// more than twice what is due.
    /// </summary>
    FarAboveDue,

    /// <summary>It is a withdrawal of more than the projects have for payouts.</summary>
    AboveCapital,

    /// <summary>It is a cost of more than its account holds.</summary>
    AboveBalance,
}
