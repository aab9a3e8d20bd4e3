using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// Writes the numbers of a workbook as a person would type what the cells show. A format that only shortens a number,
/// as "1,500K" and "2.5E+11" do, changes nothing.
/// </summary>
/// <param name="usual">The currency of amounts that name none.</param>
/// <param name="keepsCents">True if cents count although a cell does not show them.</param>
internal sealed class CellNumbers(Currency usual, bool keepsCents)
{
    /// <param name="stored">In the cell.</param>
    /// <param name="format">Of the cell.</param>
    /// <param name="rounding">Null unless the result is another number than the stored one.</param>
    public string Read(double stored, CellFormat format, out Rounding? rounding)
    {
        rounding = null;
        if (!(Math.Abs(stored) < 1e18))
            return stored.ToString(CultureInfo.InvariantCulture);
        var number = (decimal)stored;
        if (format.Show(stored) is not { } shown)
            return Plain(number);
        if (shown.IsCodeOf(number))
            return shown.Text;
        // A percent sign can be mere text, and then the number is not a fraction.
        if (shown.IsPercentage && shown.IsRoundingOf(number * 100))
            number *= 100;
        if (shown.IsRoundingOf(number))
            return Rounded(WithoutNoise(number), shown, format, out rounding);
        if (shown.Digits is not "" || keepsCents)
            return Plain(number);
        return shown.Text.Any(char.IsLetter) ? shown.Text : LostCells.Hidden;
    }

    private string Rounded(decimal stored, ShownNumber shown, CellFormat format, out Rounding? rounding)
    {
        var size = Math.Abs(stored);
        var isWholeCents = Math.Round(size, Math.Max(usual.Digits, CentDigits)) == size;
        var read = !keepsCents ? shown.Size
            : isWholeCents ? size
            : Math.Round(size, Math.Max(usual.Digits, shown.Size.Scale), MidpointRounding.AwayFromZero);
        rounding = read == size ? null : new Rounding(Plain(stored) + (shown.IsPercentage ? "%" : ""), isWholeCents);
        var sign = stored < 0 && read > 0 ? "-" : "";
        var worded = $"{shown.Before}{Written(read)}{shown.After}";
        var isAmount = Figure.TryParse(worded, usual, out var figure);
        if (isAmount && figure.IsCredit is not null)
            return worded;
        var needsWords = isAmount
            ? (figure.Currency ?? usual) != usual
            : shown.IsPercentage || (!format.IsOfAmounts && shown.Digits is not "");
        if (!needsWords)
            return sign + Plain(read);
        // Some formats show a negative number only by its colour.
        return shown.Before.AsSpan().ContainsAny('-', '(') ? worded : sign + worded;
    }

    private string Plain(decimal number) => Written(WithoutNoise(number));

    /// <summary>Binary numbers leave a rest after a subtraction. Like General, this keeps ten digits.</summary>
    private decimal WithoutNoise(decimal number)
    {
        var wholeDigits = (int)Math.Log10((double)Math.Max(Math.Abs(number), 1)) + 1;
        var decimals = Math.Max(GeneralDigits - wholeDigits, Math.Max(usual.Digits, DecimalsMin));
        // The division drops zeros at the end.
        return Math.Round(number, decimals, MidpointRounding.AwayFromZero) / 1.000000000000000000000000000m;
    }

    /// <summary>Three decimals could be taken for thousands, so they get a fourth.</summary>
    private static string Written(decimal number) =>
        number.ToString(CultureInfo.InvariantCulture) + (number.Scale == 3 ? "0" : "");

    private const int CentDigits = 2;
    private const int GeneralDigits = 10;
    private const int DecimalsMin = 4;
}
