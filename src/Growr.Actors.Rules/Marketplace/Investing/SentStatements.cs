using System.Text.Json.Serialization;

namespace Growr.Actors.Marketplace.Investing;

/// <summary>A lender's answer to a step or to <c>statements</c>. Nothing in it is checked yet.</summary>
public sealed record SentStatements(IReadOnlyList<string> Statements)
{
    /// <summary>Set if the statements do not fit into one answer. The list is then not the statements.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StatementParts? Parts { get; init; }
}

/// <summary>Statements that are joined to one text, which the investor fetches part by part.</summary>
/// <param name="Id">Names the text.</param>
/// <param name="Count">How many parts it has.</param>
public sealed record StatementParts(string Id, int Count)
{
    public const char Separator = ' ';

    /// <summary>Of one part. An answer has at most 1 MiB.</summary>
    public const int CharsMax = 1_000_000;

    /// <summary>The investor holds them all in memory. Thirty years of a new project each month take ten.</summary>
    public const int CountMax = 32;
}

/// <summary>The answer to <c>statements</c> with the ID and the number of a part.</summary>
public sealed record StatementPart(string Text);
