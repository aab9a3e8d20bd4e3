using System.Text.Json.Nodes;
using Growr.Actors.Accounting;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Features.Registers;

namespace Growr.Features.Accounting;

/// <summary>Reads what the journal needs from rows of the books.</summary>
internal static class LedgerRows
{
    public static LedgerPayment PaymentOf(JsonObject row)
    {
        var entry = PaymentEntry.Of(row);
        return new LedgerPayment(
            entry.Key,
            entry.Direction,
            entry.Rail,
            entry.Status,
            entry.Amount,
            entry.On,
            entry.Proof,
            SplitOf(row, entry.Amount.Currency) ?? PaymentSplit.None(entry.Amount.Currency)
        );
    }

    /// <summary>Where the money of a repayment went; null for what is none, or does not count yet.</summary>
    public static PaymentSplit? SplitOf(JsonObject row, Currency currency)
    {
        if (row["allocation"]?.AsObject() is not { } allocation)
            return null;
        var lines = allocation["lines"]!.AsArray().OfType<JsonObject>().ToList();
        return new PaymentSplit(
            Sum("principal"),
            Sum("interest"),
            Sum("fee"),
            Sum("penalty"),
            allocation["deposited"] is null ? Money.Zero(currency) : allocation.Amount("deposited", currency),
            allocation.Amount("credited", currency)
        );

        Money Sum(string part) =>
            lines.Aggregate(Money.Zero(currency), (sum, line) => sum + line.Amount(part, currency));
    }

    public static Posting DepositsUsedOf((string Key, JsonObject Value) row) =>
        CapitalPostings.OfDepositsUsed(
            new ProjectKey(row.Value.Text("projectKey")),
            row.Key,
            row.Value.Day("on"),
            row.Value.Amount("amount", Currency.Parse(row.Value.Text("currency")))
        );

    /// <summary>Rows of capital without the entries that were reversed as of their own day, and those reversals.
    /// </summary>
    /// <param name="capital">Rows of the book.</param>
    /// <param name="mayGo">Whether such an entry and its reversal can still be left out.</param>
    public static IEnumerable<JsonObject> WithoutMistakes(
        List<JsonObject> capital, Func<JsonObject, JsonObject, bool> mayGo)
    {
        var mistakes =
            from reversal in capital
            join entry in capital on reversal.TextOrNull("reverts") equals entry.Text("key")
            where entry.Day("valueDate") == reversal.Day("valueDate") && mayGo(entry, reversal)
            from row in (JsonObject[])[entry, reversal]
            select row;
        return capital.Except(mistakes);
    }

    /// <summary>The entries that release 1.5.0 has stored although it refused them. No reversal names them.</summary>
    public static IEnumerable<JsonObject> Refused(List<JsonObject> capital) => capital
        .Where(row => row.Code<FundingRowStatus>("status") == FundingRowStatus.Reverted)
        .ExceptBy(capital.Select(row => row.TextOrNull("reverts")), row => row.Text("key"));

    public static FundingRowView CapitalOf(JsonObject row) =>
        new(
            new FundingRow
            {
                Key = new FundingKey(row.Text("key")),
                PaymentType = row.Code<FundingDirection>("paymentType"),
                Amount = row.Amount("amount", Currency.Parse(row.Text("currency"))),
                Kind = row.Code<FundingKind>("kind"),
                FundingId = row.TextOrNull("fundingId"),
                FundingNetwork = row.Code<FundingNetwork>("fundingNetwork"),
                Tranche = row["tranche"] is null ? null : row.Code<Tranche>("tranche"),
                IntentId = row.TextOrNull("intentId"),
                Proof = row.TextOrNull("proof"),
                ValueDate = row.Day("valueDate"),
                Reverts = row.TextOrNull("reverts") is { } other ? new FundingKey(other) : null,
                OfImportedLoans = row["ofImportedLoans"] is not null,
                BankAccount = row["bankAccount"]?.GetValue<int>(),
                WithheldTax = row["withheldTax"] is null
                    ? null
                    : row.Amount("withheldTax", Currency.Parse(row.Text("currency"))),
            },
            row.Code<FundingRowStatus>("status"),
            null,
            null,
            row["at"]!.GetValue<DateTimeOffset>()
        );
}
