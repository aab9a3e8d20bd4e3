using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;

namespace Growr.Features.Imports;

/// <summary>What became of a row of a list of members, or would.</summary>
/// <param name="Line">Of the file or its sheet, from 1.</param>
/// <param name="Sheet">Of a workbook, from 1.</param>
/// <param name="Outcome">In a word.</param>
internal sealed record MemberImportRow(int Line, int Sheet, MemberOutcome Outcome) : IImportRow
{
    /// <summary>The account; null for a refusal, and for a new member of a dry run.</summary>
    public ActorId? UserId { get; init; }

    public string? Name { get; init; }

    /// <summary>With + and the country code.</summary>
    public string? Phone { get; init; }

    /// <summary>Null for a member with a phone, and for a new member of a dry run.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? CardNumber { get; init; }

    /// <summary>Whether the member has or gets a card. Of a row that is left out: whether it would get one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasNoPhone { get; init; }

    public Membership? Membership { get; init; }

    /// <summary>What the row adds to the member's file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FileDetails? Details { get; init; }

    /// <summary>The limit on guarantees that the row sets; null if the member has it already.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? GuaranteeLimit { get; init; }

    /// <summary>The name of the branch that the row gives; null if the member is there already.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Branch { get; init; }

    /// <summary>The branch in which the member is afterwards.</summary>
    [JsonIgnore]
    public int BranchNumber { get; init; }

    /// <summary>Whether a code goes to the phone.</summary>
    public bool IsInvited { get; init; }

    /// <summary>The group that the list names; null if it is full, or the member stays in another one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Group { get; init; }

    /// <summary>Why it is not taken.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportFault? Reason { get; init; }

    /// <summary>What is left out of a row that is taken, and what it changes.</summary>
    [JsonIgnore]
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>The same in one text.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning => Warnings.IsEmpty ? null : string.Join(' ', Warnings);

    public override string ToString() => $"line {Line}: {Outcome}";
}
