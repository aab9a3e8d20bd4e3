using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// The tax and the premiums that were deducted from payouts and are not passed on yet. Enter a remittance with
/// `proposeManualEntry`. The list is empty until a loan with charges is paid out.
/// </summary>
[Named("chargesOwed"), Needs(Act.MoveLoans), ForKeys(ApiRight.ReadAccounts)]
internal sealed record ListChargesOwed : Query<IReadOnlyList<ChargeOwed>>
{
    /// <summary>
    /// A remittance lowers no project's cash, so a larger one would hide money that is gone. One that is entered late
    /// may be as large as the debt of its own day.
    /// </summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task RequireAsync(Call call, CashFacts remittance)
    {
        var open = (await ReadAsync(call, until: null)).Concat(await ReadAsync(call, remittance.On))
            .Where(owed => owed.Kind == remittance.Remits() && owed.Amount.Currency == remittance.Amount.Currency)
            .Aggregate(Money.Zero(remittance.Amount.Currency),
                (most, owed) => Money.Max(most, owed.Amount - owed.Proposed));
        if (remittance.Amount > open)
            throw RefusedError.Invalid("amount", $"Only {open} is left to pass on. Check the amount and the kind.");
    }

    protected override async Task<IReadOnlyList<ChargeOwed>> RunAsync(Call call) => await ReadAsync(call, until: null);

    /// <summary>The charges up to a day, less the remittances of all days.</summary>
    private static async Task<List<ChargeOwed>> ReadAsync(Call call, DateOnly? until)
    {
        var lists = await call.Node.ListsAsync(call.OwnTenant);
        var deducted =
            from kind in Enum.GetValues<ChargeKind>()
            let query = new SumQuery(kind == ChargeKind.Tax ? SumKind.Tax : SumKind.Premiums, Until: until?.DayNumber)
            from sum in lists.Sums(Tables.Loans, query)
            where sum.Count > 0
            select new ChargeOwed(kind, sum[0], Money.Zero(sum.Currency));
        var remitted =
            from entry in await CashBook.OfAsync(call.Node, call.FloatOf(null))
            where entry.Facts.Remits() is not null && entry.Status is CashEntryStatus.Posted or CashEntryStatus.Proposed
            let none = Money.Zero(entry.Facts.Amount.Currency)
            select entry.Status == CashEntryStatus.Posted
                ? new ChargeOwed(entry.Facts.Remits()!.Value, -entry.Facts.Amount, none)
                : new ChargeOwed(entry.Facts.Remits()!.Value, none, entry.Facts.Amount);
        return
        [
            .. from part in deducted.Concat(remitted)
               group part by (part.Kind, part.Amount.Currency.Code) into same
               orderby same.Key.Kind, same.Key.Code
               select same.Aggregate((sum, part) =>
                   new(sum.Kind, sum.Amount + part.Amount, sum.Proposed + part.Proposed)),
        ];
    }
}

/// <summary>What is owed for one kind of charge, in one currency.</summary>
/// <param name="Kind">To whom it is owed.</param>
/// <param name="Amount">Below zero if charges were reversed or refunded after their remittance.</param>
/// <param name="Proposed">The remittances that wait for approval. They are not taken off `amount` yet.</param>
internal sealed record ChargeOwed(ChargeKind Kind, Money Amount, Money Proposed);
