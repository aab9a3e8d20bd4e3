using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Tells the figures of a column that nobody has named from its dates, phones, codes and texts.</summary>
public static partial class LooseFigure
{
    /// <summary>Whether a cell has an amount, a rate or a count other than zero, or may have had one.</summary>
    public static bool IsIn(string cell, Currency usual) => SizeOf(cell, usual) > 0 || LostCells.IsError(cell);

    /// <summary>The size of a figure, without its sign. It is a guess, because the separators are not known.</summary>
    /// <returns>Null for a cell without a figure.</returns>
    public static decimal? SizeOf(string cell, Currency usual)
    {
        if (cell.Length > Headings.LengthMax || !cell.Any(char.IsDigit))
            return null;
        var plain = TypedText.WithPlainDigits(TypedText.Visible(cell));
        var digits = Figure.TryParse(plain, usual, out var figure) ? figure.Digits : WithUnit().Match(plain).Value;
        if (Number().Match(digits) is not { Success: true } number)
            return null;
        var whole = string.Concat(number.Groups["whole"].Value.Where(char.IsAsciiDigit));
        return decimal.Parse($"{whole}.{number.Groups["part"].Value}0", CultureInfo.InvariantCulture);
    }

    /// <summary>Whether cells only count 1, 2, 3 and so on.</summary>
    internal static bool IsSerial(IEnumerable<string> cells) => cells.Where(cell => cell.Any(char.IsDigit)).Index()
        .All(number => number.Item.TrimEnd('.') == $"{number.Index + 1}");

    // "12% p.a." and "700 (late)".
    [GeneratedRegex(@"^[0-9][0-9.,]*(?=\s*[%(]\D*$|\s\D*$)")]
    private static partial Regex WithUnit();

    // A leading zero or eleven digits in a row make a phone or an account. Indian groups have two digits.
    [GeneratedRegex(@"^(?<whole>0|[1-9][0-9]{0,9}|[1-9][0-9]{0,2}(?:[\s.,'’][0-9]{2}){0,3}(?:[\s.,'’][0-9]{3}){1,4})"
        + @"(?:[.,](?<part>[0-9]{1,2}|[0-9]{4,17})|(?<=^0)[.,](?<part>[0-9]{3})|[.,][0-9]{3})?$")]
    private static partial Regex Number();
}
