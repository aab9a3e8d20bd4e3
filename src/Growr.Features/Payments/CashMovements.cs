using System.Collections.Immutable;
using Growr.Actors.Payments;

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
        var lists = await call.Node.ListsAsync(call.OwnTenant);
        var moved =
            from sum in lists.Sums(Tables.Payments, new(SumKind.Cash) { IsByPart = true })
            from amount in (Money[])[sum[0], -sum[1]]
            select (By: new ActorId(sum.Key.Part), Amount: amount);
        return new CashMovements(call, moved.ToLookup(one => one.By, one => one.Amount));
    }

    /// <summary>What a person has brought to the bank, oldest first.</summary>
    public static async Task<ImmutableArray<CashDeposit>> DepositsAsync(Call call, ActorId person) =>
        (await FloatAsync(call, person)).Deposits;

    /// <summary>Taken less given back.</summary>
    public Money NetOf(ActorId person, Currency currency) => Sum(moved[person], currency);

    /// <summary>The cash of a person, in each currency.</summary>
    public async Task<IReadOnlyList<CashFloatOf>> OfAsync(ActorId person)
    {
        var (own, book) = (moved[person], await FloatAsync(call, person));
        var (deposits, handovers) = (book.Deposits, book.Handovers ?? []);
        return
        [
            .. own.Concat(deposits.Concat(handovers).Select(slip => slip.Amount)).Concat(book.Differences ?? [])
                .Select(amount => amount.Currency).Distinct()
                .Select(currency => CashFloatOf.Of(
                    person, Sum(own.Where(one => one.IsPositive), currency),
                    -Sum(own.Where(one => one.IsNegative), currency), CashFloat.Sum(deposits, currency),
                    CashFloat.Sum(handovers, currency), Sum(book.Differences ?? [], currency))),
        ];
    }

    private static async Task<CashFloatView> FloatAsync(Call call, ActorId person) =>
        await call.Node.Entities.Query<CashFloatView>(new CashFloatQueries.GetCashFloat(call.FloatOf(person)))
        ?? new([], 0);

    private static Money Sum(IEnumerable<Money> amounts, Currency currency) =>
        amounts.Where(one => one.Currency == currency).Aggregate(Money.Zero(currency), (sum, one) => sum + one);
}
