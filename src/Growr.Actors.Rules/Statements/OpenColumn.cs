using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A column of figures that is not used, or whose meaning is a guess.</summary>
/// <param name="Name">Its heading, or else its letter in a spreadsheet.</param>
/// <param name="Place">Its place in the table, from 0.</param>
internal sealed partial record OpenColumn(string Name, int Place)
{
    internal static string NameOf(string heading, int place) => heading.Length > 0 ? heading : LettersOf(place);

    /// <summary>False for a first column that only numbers the rows.</summary>
    internal static bool HasFigures(IReadOnlyCollection<Row> rows, int place, Currency usual) =>
        rows.Any(row => LooseFigure.IsIn(row[place], usual))
        && !(place == 0 && LooseFigure.IsSerial(rows.Select(row => row[place])));

    /// <summary>Whether a column has numbers such as 0045 or M-12, most of them only once.</summary>
    internal static bool HasNumbers(IReadOnlyCollection<Row> rows, int place)
    {
        var cells = rows.Select(row => row[place]).Where(cell => cell.Any(char.IsDigit)).ToList();
        return cells.Where(IsNumber).Distinct().Count() * 2 > cells.Count;
    }

    internal static bool IsNumber(string cell) => Number().IsMatch(cell);

    // Phone numbers are longer, and plain numbers are figures.
    [GeneratedRegex(@"^(?:0(?=0*[1-9])|\p{L}{1,6}[-/.]?)[0-9]{1,7}(?:[-/][0-9]{1,4})?$")]
    private static partial Regex Number();

    private static string LettersOf(int place) =>
        place < 0 ? "" : $"{LettersOf(place / Letters - 1)}{(char)('A' + place % Letters)}";

    private const int Letters = 26;
}
