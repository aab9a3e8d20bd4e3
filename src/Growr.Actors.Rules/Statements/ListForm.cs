using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>How the values of a column are written.</summary>
public enum ListValue
{
    /// <summary>As they are.</summary>
    Text,

    /// <summary>Days that cannot be in the future.</summary>
    PastDay,

    /// <summary>Dates of birth.</summary>
    Birthday,

    /// <summary>Days.</summary>
    Day,

    /// <summary>Amounts of money.</summary>
    Amount,
}

/// <summary>A column that a list may have.</summary>
/// <param name="Name">By which it is asked for; null for one that is left aside.</param>
/// <param name="Value">How its values are written.</param>
/// <param name="Headings">What people call it: phrases between commas, without accents. One with "=" is a heading by
/// itself alone.</param>
/// <param name="Meaning">What it is taken for, in a sentence.</param>
public sealed record ListColumn(string? Name, ListValue Value, string Headings, string Meaning = "");

/// <summary>What a kind of list contains.</summary>
/// <param name="Columns">Where a heading fits two, the first one counts.</param>
/// <param name="Needed">Of each of these groups one column must be there.</param>
/// <param name="Example">Headings that would do.</param>
/// <param name="RowsMax">A list with more is refused.</param>
public sealed record ListForm(
    ImmutableArray<ListColumn> Columns,
    ImmutableArray<ImmutableArray<string>> Needed,
    string Example,
    int RowsMax
)
{
    /// <summary>
    /// Looks at all headings of a table together, after each was taken for the column whose phrase it has. It returns
    /// one for each, in their order.
    /// </summary>
    public Func<ListHeading[], Currency, ListHeading[]> Review { get; init; } = (headings, _) => headings;

    /// <summary>The same once more, with the cells at each place.</summary>
    public Func<ListHeading[], Func<int, IEnumerable<string>>, Currency, ListHeading[]> ReviewValues { get; init; } =
        (headings, _, _) => headings;

    /// <summary>
    /// All that a sender can say a column is, each with its plain heading. By default that is the first phrase of each
    /// column, the general ones first.
    /// </summary>
    public ImmutableArray<ListHeading> Meanings { get; init; } =
    [
        .. from column in Columns.Reverse()
           where column.Meaning.Length > 0
           select new ListHeading(Capitalized(column.Headings.Split(',')[0].Trim('=')), column.Name, column.Meaning),
    ];

    /// <summary>The plain headings that a sender can choose for a column that is in doubt.</summary>
    public Func<string, IEnumerable<ListHeading>> Readings { get; init; } = _ => [];

    /// <summary>Columns of numbers such as 0045. If one is missing, unused columns like it are asked about.</summary>
    public ImmutableArray<string> Numbers { get; init; } = [];

    /// <summary>The heading by which a refusal names a missing column.</summary>
    public Func<string, string> HeadingOf { get; init; } = Capitalized;

    /// <summary>The reading that adds amounts to a column; null if the column takes only one.</summary>
    internal ListHeading? AdditionTo(string? column) =>
        Meanings.FirstOrDefault(reading => reading.Heading == ListHeading.AddedTo(column ?? ""));

    /// <summary>Takes a heading for the column whose phrase it has.</summary>
    internal ListHeading Find(string heading) =>
        Index.TryFind(heading.Replace("#", " no ", StringComparison.Ordinal), out var place)
        && Columns[place] is { Name: not null } column
            ? new ListHeading(heading, column.Name, column.Meaning)
            : ListHeading.Unused(heading);

    private static string Capitalized(string text) => $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    private HeadingIndex<int> Index { get; } =
        new(Columns.Select((column, place) => (place, column.Headings)), place => place, WordsMax);

    // "Balance of the loan as at 31 December 2025" is a heading, too.
    private const int WordsMax = 12;
}
