using System.Text.RegularExpressions;
using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>A value of a list that a message is about.</summary>
internal sealed partial record Cell(string Column, string Heading, string Value)
{
    /// <inheritdoc cref="ListRow.BareNumber"/>
    public string BareNumber { get; init; } = "";

    public string QuotedHeading => TypedText.Quoted(Heading);

    public string QuotedValue => TypedText.Quoted(Value);

    /// <summary>Numbers are compared without punctuation, so 12.0 would find member 120.</summary>
    public ImportFault? DecimalsFault => WithDecimals().IsMatch(Value)
        ? Fault($"A spreadsheet has added decimals to {QuotedValue}. Format the column as text.")
        : null;

    /// <summary>Says why a calculated amount, such as 1083.333333, is not taken; null for other values.</summary>
    public ImportFault? FractionFault => WithFraction().IsMatch(Value)
        ? Fault($"{QuotedValue} has too many decimals for an amount. Format the column with the decimals of its "
            + $"currency, and save the file again.")
        : null;

    public static Cell Of(ListRow row, string column) =>
        new(column, row.HeadingOf(column), row[column]) { BareNumber = row.BareNumber(column) };

    public ImportFault Fault(string message) => ImportFault.Invalid(Column, Value, message);

    [GeneratedRegex(@"^\d+[.,]00?$")]
    private static partial Regex WithDecimals();

    [GeneratedRegex(@"^\d+[.,]\d{4,}$")]
    private static partial Regex WithFraction();
}
