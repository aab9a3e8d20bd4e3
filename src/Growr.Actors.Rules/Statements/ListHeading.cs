using System.Text.Json.Serialization;

namespace Growr.Actors.Statements;

/// <summary>A heading of a list, and what it was taken for.</summary>
/// <param name="Heading">As the file has it.</param>
/// <param name="Contains">The column; null for one that is not used.</param>
/// <param name="Meaning">The same in a sentence.</param>
public sealed record ListHeading(string Heading, string? Contains, string Meaning)
{
    public static ListHeading Unused(string heading) => new(heading, null, NotUsed);

    /// <summary>Null for a heading that is used, or is not understood.</summary>
    internal string? ReasonForDisuse => Contains is null && Meaning != NotUsed ? Meaning : null;

    /// <summary>Asks which counts: this heading, or the one that was taken for a column.</summary>
    public ListHeading RivalOf(string column) => this with { Rival = column };

    /// <summary>Refuses the list, unless the column has nothing but zeros.</summary>
    [JsonIgnore]
    public string? Question { get; init; }

    /// <summary>The place of the heading that the question is about, and the column that it may be.</summary>
    [JsonIgnore]
    public (int Place, string Column)? Doubt { get; init; }

    /// <summary>The column that this one could be, too. The list is refused if their values differ.</summary>
    [JsonIgnore]
    public string? Rival { get; init; }

    /// <summary>True if the column is used, although its values suggest another meaning.</summary>
    [JsonIgnore]
    public bool IsGuessed { get; init; }

    /// <summary>The answer by which a sender adds a column to the others of its kind.</summary>
    public static string AddedTo(string column) => $"+{column}";

    private const string NotUsed = "Not used.";
}
