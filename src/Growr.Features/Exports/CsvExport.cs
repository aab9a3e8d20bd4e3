using System.Globalization;
using CsvHelper;

namespace Growr.Features.Exports;

/// <summary>
/// A table as CSV (RFC 4180) in UTF-8, with the byte order mark by which Excel knows that. A text that a spreadsheet
/// would run as a formula gets an apostrophe before it; numbers never do, so that what is below zero stays a number.
/// </summary>
internal static class CsvExport
{
    public const string MediaType = "text/csv; charset=utf-8";

    public static async Task WriteAsync(ExportTable table, Stream to, CancellationToken stop)
    {
        await using var csv = CsvWriter.Create(to, Options, leaveOpen: true);
        await csv.WriteRecordAsync([.. table.Head], stop);
        await foreach (var row in table.Rows)
        {
            foreach (var value in row)
                switch (value)
                {
                    case Money money:
                        csv.WriteField(
                            (decimal)money.MinorUnits / money.Currency.MinorUnitsPerUnit,
                            $"F{money.Currency.Digits}",
                            CultureInfo.InvariantCulture
                        );
                        break;
                    case DateOnly day:
                        csv.WriteField(day, "yyyy-MM-dd");
                        break;
                    case DateTime time:
                        csv.WriteField(time, "yyyy-MM-dd HH:mm:ss");
                        break;
                    case RateE4 rate:
                        csv.WriteField($"{rate}%");
                        break;
                    case int number:
                        csv.WriteField(number, default, CultureInfo.InvariantCulture);
                        break;
                    default:
                        csv.WriteField((string?)value);
                        break;
                }
            await csv.EndRecordAsync(stop);
        }
        await csv.FlushAsync(stop);
    }

    private static readonly CsvWriterOptions Options = new()
    {
        Injection = CsvInjection.Escape,
        WriteByteOrderMark = true,
    };
}
