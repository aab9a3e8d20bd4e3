using System.Text.Json.Serialization;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>What became of a row of a list of guarantors or of collateral, or would.</summary>
/// <param name="Line">Of the file or its sheet, from 1.</param>
/// <param name="Sheet">Of a workbook, from 1.</param>
/// <param name="Outcome">In a word.</param>
internal sealed record SecurityImportRow(int Line, int Sheet, LoanOutcomeOfImport Outcome) : IImportRow
{
    public LoanKey? LoanKey { get; init; }

    public BorrowerName? Borrower { get; init; }

    /// <summary>What is guaranteed, or what the item is worth.</summary>
    public Money? Amount { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BorrowerName? Guarantor { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NewCollateral? Item { get; init; }

    /// <summary>What looks odd, and is taken all the same.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning { get; init; }

    /// <summary>Why it is not taken.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Reason { get; init; }

    /// <summary>The row of the file, if it has an item.</summary>
    [JsonIgnore]
    public ListRow? Listed { get; init; }

    public SecurityImportRow Refused(ImportFault reason) =>
        this with { Outcome = LoanOutcomeOfImport.Refused, Reason = reason };

    public SecurityImportRow Refused(Refusal refusal) =>
        Refused(new ImportFault(refusal.Code, refusal.Field ?? "loan", "", refusal.Message));

    /// <summary>The loan has it already. A list never changes that, nor brings back what was released.</summary>
    public SecurityImportRow Known(bool isInForce) => this with
    {
        Outcome = LoanOutcomeOfImport.Known,
        Warning = isInForce ? null : "This is here already, but is not in force. A list does not change that.",
    };

    public SecurityImportRow Unlike(Money here) => Refused(new ImportFault(Codes.Conflict, "amount", $"{Amount}",
        $"This is here already with {here}. A list does not change that. Correct it on the loan's page."));

    public override string ToString() => $"line {Line}: {Outcome}";
}
