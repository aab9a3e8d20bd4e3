using System.Collections.Immutable;
using Growr.Actors.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// Cash that the people of an organization took from borrowers and, below zero, gave back to them. Loans are paid out
/// of the organization's own cash.
/// </summary>
internal sealed class CashMovements(Call call, ILookup<ActorId, Money> moved)
{
    public IEnumerable<ActorId> People => moved.Select(person => person.Key);

    public static async Task<CashMovements> ReadAsync(Call call)
    {
        var moved = new List<(ActorId By, Money Amount)>();
        foreach (var payment in (await call.Get<OfficeRegisters>().Of(call.OwnTenant).PaymentsAsync()).Values)
            if (payment is not { Rail: PaymentRail.Cash, Status: PaymentStatus.Confirmed })
                continue;
            else if (payment.Direction == PaymentDirection.Repayment)
                moved.Add((payment.By, payment.Amount));
            // Whoever entered the borrower's code has handed the money over.
            else if (payment is { Method: ConfirmationMethod.AgentCode, ConfirmedBy: { } giver }
                && payment.Direction != PaymentDirection.Disbursement)
                moved.Add((giver, -payment.Amount));
        return new CashMovements(call, moved.ToLookup(one => one.By, one => one.Amount));
    }

    /// <summary>What a person has brought to the bank, oldest first.</summary>
    public static async Task<ImmutableArray<CashDeposit>> DepositsAsync(Call call, ActorId person) =>
        (await call.Node.Entities.Query<CashFloatView>(
            new CashFloatQueries.GetCashFloat(CashFloat.IdOf(call.OwnTenant, person))))?.Deposits ?? [];

    /// <summary>Taken less given back.</summary>
    public Money NetOf(ActorId person, Currency currency) => Sum(moved[person], currency);

    /// <summary>The cash of a person, in each currency.</summary>
    public async Task<IReadOnlyList<CashFloatOf>> OfAsync(ActorId person)
    {
        var (own, deposits) = (moved[person], await DepositsAsync(call, person));
        return
        [
            .. own.Concat(deposits.Select(deposit => deposit.Amount)).Select(amount => amount.Currency).Distinct()
                .Select(currency => CashFloatOf.Of(
                    person, Sum(own.Where(one => one.IsPositive), currency),
                    -Sum(own.Where(one => one.IsNegative), currency), CashFloat.Sum(deposits, currency))),
        ];
    }

    private static Money Sum(IEnumerable<Money> amounts, Currency currency) =>
        amounts.Where(one => one.Currency == currency).Aggregate(Money.Zero(currency), (sum, one) => sum + one);
}
