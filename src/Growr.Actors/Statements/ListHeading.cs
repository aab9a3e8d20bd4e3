using System.Text.Json.Serialization;

namespace Growr.Actors.Statements;

/// <summary>A heading of a list, and what it was taken for.</summary>
/// <param name="Heading">As the file has it.</param>
/// <param name="Contains">The column; null for one that is not used.</param>
/// <param name="Meaning">The same in a sentence.</param>
public sealed record ListHeading(string Heading, string? Contains, string Meaning)
{
    public static ListHeading Unused(string heading) => new(heading, null, "Not used.");

    /// <summary>Refuses the list, unless the column has nothing but zeros, or the values of its rival.</summary>
    [JsonIgnore]
    public string? Question { get; init; }

    /// <summary>The place of the heading that the question is about, and the column that it may be.</summary>
    [JsonIgnore]
    public (int Place, string Column)? Doubt { get; init; }

    /// <summary>The column that this one could be, too.</summary>
    [JsonIgnore]
    public string? Rival { get; init; }
}
