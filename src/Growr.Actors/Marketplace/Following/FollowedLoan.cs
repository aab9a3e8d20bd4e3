using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Marketplace.Following;

/// <summary>A row of another node's <see cref="InvestorsBook"/> whose form has been checked.</summary>
public sealed record FollowedLoan(
    string LoanRef, string Status, Money ContractAmount, int Duration, string? PaidOutIn, Money Repaid,
    Money OutstandingPrincipal, string Bucket)
{
    /// <summary>Null unless the project has senior terms.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanRisk? Risk { get; init; }

    /// <returns>Null if the row is malformed.</returns>
    public static FollowedLoan? Of(JsonElement row) =>
        row.Text("loanRef") is { } loanRef && Ids.IsValid(loanRef)
        // A later release may have more statuses.
        && row.Text("status") is { Length: > 0 and <= StatusCharsMax } status
        && status.All(letter => char.IsAsciiLetterUpper(letter) || letter == '_')
        && row.Text("bucket") is ("CURRENT" or "1-30" or "31-60" or "61-90" or "91-180" or "181-365" or ">365")
            and var bucket
        && row.Whole("duration") is >= 0 and <= int.MaxValue and var duration
        && (row.Member("paidOutIn") is null or { ValueKind: JsonValueKind.Null } || IsMonth(row.Text("paidOutIn")))
        && AmountIn(row, "contractAmount") is { } amount && AmountIn(row, "repaid") is { } repaid
        && AmountIn(row, "outstandingPrincipal") is { } owed
        && RiskIn(row, status is "DISBURSED" or "DEFAULTED" ? owed : Money.Zero(owed.Currency)) is var risk
        && (risk is null) == (row.Member("isAtRisk") is null)
            ? new(loanRef, status, amount, (int)duration, row.Text("paidOutIn"), repaid, owed, bucket) { Risk = risk }
            : null;

    private static LoanRisk? RiskIn(JsonElement row, Money principal) =>
        row.Member("isAtRisk") is { ValueKind: JsonValueKind.True or JsonValueKind.False } isAtRisk
        && AmountIn(row, "writtenOff") is { } lost
        && (row.Member("writtenOffIn") is null ? lost.IsZero : IsMonth(row.Text("writtenOffIn")))
            ? new(principal, isAtRisk.GetBoolean(), lost, row.Text("writtenOffIn"))
            : null;

    internal static Money? AmountIn(JsonElement row, string name) =>
        Currency.TryParse(row.Text("currency"), out var currency)
        && Money.TryParse(row.Text(name), currency, out var amount) && amount.MinorUnits is >= 0 and <= MinorUnitsMax
            ? amount
            : null;

    private static bool IsMonth(string? text) =>
        DateOnly.TryParseExact(text, "yyyy-MM", CultureInfo.InvariantCulture, DateTimeStyles.None, out _);

    private const int StatusCharsMax = 32;

    // Rounding and adding such amounts cannot overflow.
    private const long MinorUnitsMax = 100_000_000_000_000;
}
