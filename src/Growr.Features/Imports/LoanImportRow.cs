using System.Text.Json.Serialization;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>What becomes of a row of a list of loans.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanOutcomeOfImport>))]
internal enum LoanOutcomeOfImport
{
    /// <summary>A loan that was not here yet.</summary>
    New,

    /// <summary>Here already; nothing changes.</summary>
    Known,

    /// <summary>Not taken.</summary>
    Refused,

    /// <summary>Not a running loan: a note, a sum below the table, or a loan whose status says so.</summary>
    Ignored,
}

/// <summary>What became of a row of a list of loans, or would.</summary>
/// <param name="Line">Of the file or its sheet, from 1.</param>
/// <param name="Sheet">Of a workbook, from 1.</param>
/// <param name="Outcome">In a word.</param>
internal sealed record LoanImportRow(int Line, int Sheet, LoanOutcomeOfImport Outcome) : IImportRow
{
    public LoanKey? LoanKey { get; init; }

    /// <summary>The number the loan had before.</summary>
    public string? Reference { get; init; }

    public BorrowerName? Borrower { get; init; }

    /// <summary>What was lent.</summary>
    public Money? Amount { get; init; }

    public DateOnly? PaidOutOn { get; init; }

    /// <summary>Instalments in all.</summary>
    public int? Duration { get; init; }

    /// <summary>In percent a year.</summary>
    public RateE4? InterestRate { get; init; }

    public Money? InterestPaid { get; init; }

    public Money? PenaltiesPaid { get; init; }

    /// <summary>What is owed on the day of the balances, as the list has it.</summary>
    public LoanOpening? Opening { get; init; }

    /// <summary>What settles the loan on that day.</summary>
    public Money? Payoff { get; init; }

    /// <summary>Everything to pay until the last instalment, with the interest to come.</summary>
    public Money? Outstanding { get; init; }

    public int? DaysPastDue { get; init; }

    /// <summary>Due date of the next instalment that is not late.</summary>
    public DateOnly? NextDueOn { get; init; }

    /// <summary>What is to pay with it.</summary>
    public Money? NextInstalment { get; init; }

    /// <summary>Instalments with something unpaid.</summary>
    public int? InstalmentsLeft { get; init; }

    public DateOnly? EndsOn { get; init; }

    /// <summary>The loan that is here already, and that the warning or the reason is about.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LoanKey? OtherLoanKey { get; init; }

    /// <summary>What looks odd, and is taken all the same.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning { get; init; }

    /// <summary>What the stated instalment means for the end of the loan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? InstalmentNote { get; init; }

    /// <summary>Who has guaranteed it on paper, as the list has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ImportedGuarantor>? Guarantors { get; init; }

    /// <summary>Names a column of guarantors that was not read.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? GuarantorNote { get; init; }

    /// <summary>Why it is not taken.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Reason { get; init; }

    /// <summary>The row of the file, unless it is refused or ignored at once.</summary>
    [JsonIgnore]
    public ListRow? Listed { get; init; }

    public override string ToString() => $"line {Line}: {Outcome}";
}

/// <summary>A member whom a list names as a guarantor, with the most that they pay.</summary>
internal sealed record ImportedGuarantor(string Name, Money Amount)
{
    public override string ToString() => $"guarantor of {Amount}";
}
