using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Lending;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>What became of a row of a list of repayments, or would.</summary>
/// <param name="Line">Of the file or its sheet, from 1.</param>
/// <param name="Sheet">Of a workbook, from 1.</param>
/// <param name="Outcome">The money of a refused row stays in the undivided rest.</param>
internal sealed record RepaymentImportRow(int Line, int Sheet, LoanOutcomeOfImport Outcome) : IImportRow
{
    public BorrowerName? Borrower { get; init; }

    /// <summary>The loan that the row names.</summary>
    public LoanKey? LoanKey { get; init; }

    /// <summary>Null for a note or a sum, and for a row that leaves it open how much money came.</summary>
    public Money? Amount { get; init; }

    /// <summary>What looks odd, and is taken all the same.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning { get; init; }

    /// <summary>Why it is not posted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Reason { get; init; }

    public override string ToString() => $"line {Line}: {Outcome}";
}

/// <summary>What a list of repayments makes of its transfer.</summary>
/// <param name="Sum">Of all rows, also refused ones.</param>
/// <param name="Total">The money that came.</param>
/// <param name="Rest">What stays undivided; below zero if the list exceeds the money.</param>
/// <param name="Members">Those whose rows are posted.</param>
/// <param name="Missing">Members of the payer's groups who have something due, and no row.</param>
internal sealed record DividedList(
    Money Sum, Money Total, Money Rest, ImmutableArray<ListedMember> Members, ImmutableArray<ListedMember> Missing)
{
    /// <summary>Why the list as a whole would be refused.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Problem { get; init; }
}

/// <summary>All rows of one member.</summary>
/// <param name="Borrower">The member.</param>
/// <param name="Asked">What was due on their loans.</param>
/// <param name="Amount">What the list has for them.</param>
/// <param name="Parts">What their loans get of it.</param>
/// <param name="Held">What is held in their name.</param>
internal sealed record ListedMember(
    BorrowerName Borrower, Money Asked, Money Amount, ImmutableArray<LoanShare> Parts, Money Held);
