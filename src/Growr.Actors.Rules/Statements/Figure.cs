using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>An amount as a statement prints it, with what stands around its digits.</summary>
/// <param name="Digits">With their separators.</param>
/// <param name="IsNegative">A minus before or behind, or parentheses.</param>
/// <param name="IsCredit">What CR or DR behind it says; null for neither.</param>
/// <param name="Currency">That it names; null for none.</param>
internal readonly record struct Figure(string Digits, bool IsNegative, bool? IsCredit, Currency? Currency)
{
    /// <summary>False for anything else than one number.</summary>
    public static bool TryParse(string text, Currency usual, out Figure figure)
    {
        figure = default;
        var plain = TypedText.WithPlainDigits(TypedText.Visible(text));
        var (first, last) = (
            plain.AsSpan().IndexOfAnyInRange('0', '9'),
            plain.AsSpan().LastIndexOfAnyInRange('0', '9')
        );
        if (first < 0)
            return false;
        var (before, after) = (plain[..first].Trim(), plain[(last + 1)..].Trim());
        if (before is "." or "," or "-." or "-,")
            (first, before) = (first - 1, before[..^1]); // .50
        foreach (var noCents in NoCents)
            if (after.StartsWith(noCents, StringComparison.Ordinal))
                after = after[noCents.Length..];
        var isNegative =
            before.Any(IsMinus)
            || after.Any(IsMinus)
            || (before.Contains('(', StringComparison.Ordinal) && after.Contains(')', StringComparison.Ordinal));
        bool? isCredit = null;
        Currency? currency = null;
        foreach (var word in (string[])[Bare(before), Bare(after)])
        {
            if (word.Length == 0)
                continue;
            if (Directions.Mark(word) is { } mark)
                isCredit = mark;
            else if (CurrencyNames.TryParse(word, usual, out var named))
                currency = named;
            else
                return false;
        }
        var digits = plain[first..(last + 1)];
        figure = new Figure(digits[0] is '.' or ',' ? $"0{digits}" : digits, isNegative, isCredit, currency);
        return true;
    }

    /// <summary>Cells that say "nothing" in an amount's column.</summary>
    public static bool IsNothing(string cell) =>
        cell.All(c => c is ' ' or '.' or '*' or '_' || IsMinus(c))
        || cell.Equals("nil", StringComparison.OrdinalIgnoreCase)
        || cell.Equals("n/a", StringComparison.OrdinalIgnoreCase);

    /// <summary>Those of them that can also hide an amount, unless the row has its amount elsewhere.</summary>
    public static bool IsUnknown(string cell) => IsNothing(cell) && cell.Any(c => c is '/' or '*');

    private static string Bare(string around) =>
        string.Concat(around.Where(c => !IsMinus(c) && c is not ('(' or ')' or '+' or ':'))).Trim();

    private static bool IsMinus(char c) => c is '-' or '\u2212' or '\u2013' or '\u2014';

    // Whole shillings, rupees and francs.
    private static readonly string[] NoCents = ["/=", "/-", ".-", ".\u2013", ",-"];
}
