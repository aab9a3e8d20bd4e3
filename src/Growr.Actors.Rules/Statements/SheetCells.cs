using System.Globalization;
using ExcelDataReader;

namespace Growr.Actors.Statements;

/// <summary>Turns the row at which the reader stands into texts.</summary>
internal sealed class SheetCells(IExcelDataReader book, CellNumbers numbers)
{
    private readonly Dictionary<int, CellFormat> _formats = [];

    public Row RowAt(int line, SheetOutline sheet)
    {
        var cells = new string[Math.Min(book.FieldCount, sheet.Width)];
        List<Rounding>? roundings = null;
        Dictionary<int, string>? bareNumbers = null;
        for (var place = 0; place < cells.Length; place++)
        {
            var text = TextAt(place, sheet, out var rounding);
            cells[place] = text.Length > 0 ? text : sheet.Lost.At(line, place);
            if (rounding is not null)
                (roundings ??= []).Add(rounding with { Place = place });
            if (WholeNumberAt(place) is { } bare && bare != text)
                (bareNumbers ??= [])[place] = bare;
        }
        return new Row(line, cells)
        {
            IsHidden = sheet.HiddenLines?.Contains(line) ?? book.RowHeight == 0,
            Roundings = roundings?.ToArray() ?? [],
            BareNumbers = bareNumbers,
        };
    }

    private string? WholeNumberAt(int place) =>
        book.GetValue(place) is double number and > 0 && double.IsInteger(number)
            ? number.ToString("0", CultureInfo.InvariantCulture)
            : null;

    private string TextAt(int place, SheetOutline sheet, out Rounding? rounding)
    {
        rounding = null;
        return book.GetValue(place) switch
        {
            null => "",
            string text => Row.Clean(text),
            DateTime at => TextOf(at + sheet.DateShift),
            double days and >= 0 and < DaysMax when FormatAt(place).IsDate && sheet.DayZero is { } zero =>
                TextOf(zero.AddSeconds(Math.Round(days * TimeSpan.SecondsPerDay))),
            double number => numbers.Read(number, FormatAt(place), out rounding),
            var other => Convert.ToString(other, CultureInfo.InvariantCulture) ?? "",
        };
    }

    private CellFormat FormatAt(int place)
    {
        var index = book.GetNumberFormatIndex(place);
        if (!_formats.TryGetValue(index, out var format))
            _formats[index] = format = new CellFormat(index, book.GetNumberFormatString(place));
        return format;
    }

    private static string TextOf(DateTime at) =>
        at.ToString(at.TimeOfDay == TimeSpan.Zero ? "yyyy-MM-dd" : "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);

    // Dates end with the year 9999.
    private const double DaysMax = 2_950_000;
}
