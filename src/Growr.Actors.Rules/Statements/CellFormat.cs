using System.Buffers;
using System.Globalization;
using ExcelNumberFormat;

namespace Growr.Actors.Statements;

/// <summary>The number format of a cell. A library applies it, and this class only looks at what comes out.</summary>
internal sealed class CellFormat
{
    private readonly NumberFormat? _format;

    /// <param name="index">Of the format in its workbook.</param>
    /// <param name="code">Null if the reader has none for this index.</param>
    public CellFormat(int index, string? code)
    {
        if (code is { Length: <= CodeLengthMax } and not "General" && new NumberFormat(code) is { IsValid: true } valid)
            _format = valid;
        // These built-in formats are dates whose look depends on the country, so a workbook has no code for them.
        IsDate = _format?.IsDateTimeFormat ?? index is >= 27 and <= 36 or >= 50 and <= 58 or >= 71 and <= 81;
        var sample = _format?.Format(1_234_567.0, Marked) ?? "";
        IsOfAmounts = sample.Contains(Group, StringComparison.Ordinal)
            || sample.Contains($"{Point}00", StringComparison.Ordinal);
    }

    public bool IsDate { get; }

    /// <summary>Whether it groups thousands or shows cents.</summary>
    public bool IsOfAmounts { get; }

    /// <summary>Without separators of thousands; null for General, and for a format that is not understood.</summary>
    public ShownNumber? Show(double number)
    {
        if (_format is null)
            return null;
        var marked = _format.Format(number, Marked).Replace(Group, "", StringComparison.Ordinal).Trim();
        var start = marked.AsSpan().IndexOfAny(OfNumbers);
        if (start < 0)
            return new ShownNumber(marked, "", "", "");
        var end = marked.AsSpan().LastIndexOfAny(OfNumbers) + 1;
        var middle = marked[start..end];
        var digits = middle.AsSpan().ContainsAnyExcept(OfNumbers)
            ? string.Concat(middle.Where(OfNumbers.Contains))
            : middle;
        return new ShownNumber(marked[..start], middle.Replace(Point, '.'), marked[end..], digits.Replace(Point, '.'));
    }

    private static readonly SearchValues<char> OfNumbers = SearchValues.Create($"0123456789{Point}");

    // With these marks, a number's separators differ from the points and commas that a format adds as text.
    private static readonly CultureInfo Marked = new("")
    {
        NumberFormat = { NumberDecimalSeparator = $"{Point}", NumberGroupSeparator = Group },
    };

    private const char Point = '\u0001';
    private const string Group = "\u0002";

    // Spreadsheets take no longer one.
    private const int CodeLengthMax = 255;
}
