using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A column of figures that is not used, or whose meaning is a guess.</summary>
/// <param name="Name">Its heading, or else its letter in a spreadsheet.</param>
/// <param name="Place">Its place in the table, from 0.</param>
internal sealed record OpenColumn(string Name, int Place)
{
    internal static string NameOf(string heading, int place) => heading.Length > 0 ? heading : LettersOf(place);

    /// <summary>False for a first column that only numbers the rows.</summary>
    internal static bool HasFigures(IReadOnlyCollection<Row> rows, int place, Currency usual) =>
        rows.Any(row => LooseFigure.IsIn(row[place], usual))
        && !(place == 0 && LooseFigure.IsSerial(rows.Select(row => row[place])));

    private static string LettersOf(int place) =>
        place < 0 ? "" : $"{LettersOf(place / Letters - 1)}{(char)('A' + place % Letters)}";

    private const int Letters = 26;
}
