using Growr.Actors.Books;
using Growr.Actors.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>Tax that was kept back from the yield of all projects.</summary>
internal static class WithheldTax
{
    /// <summary>A payment of it lowers no project's cash, so a larger one would hide money that is gone.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static async Task RequireOwedAsync(Call call, Money amount)
    {
        await call.Books.WholeAsync();
        var withheld =
            from row in call.Books.Read("funding").Rows(BookKeys.AllFunding).Select(stored => stored.Value)
            where row["withheldTax"] is not null && row["reverts"] is null && row.Text("status") == "CONFIRMED"
            select row.Amount("withheldTax", Currency.Parse(row.Text("currency")));
        var paid =
            from entry in await CashBook.OfAsync(call.Node, call.FloatOf(null))
            where entry.Facts.Kind == CashEntryKind.TaxPayment
                && entry.Status is CashEntryStatus.Posted or CashEntryStatus.Proposed
            select -entry.Facts.Amount;
        var owed = withheld.Concat(paid).Where(change => change.Currency == amount.Currency)
            .Aggregate(Money.Zero(amount.Currency), (sum, change) => sum + change);
        if (amount > owed)
            throw RefusedError.Invalid("amount", $"Only {owed} of withheld tax is owed. Enter the yield first.");
    }
}
