using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using ExcelDataReader;
using Growr.Actors.Common;
using Growr.Features.Exports;

namespace Growr.Host.Tests.Features.Exports;

/// <summary>
/// What others met when their exports were opened in a spreadsheet: formulas that ran, numbers with apostrophes,
/// references without zeros, letters of another alphabet, days of another zone.
/// </summary>
public sealed class ExportFileTests
{
    private static readonly string[] Dangerous =
    [
        "=1+1",
        "=HYPERLINK(\"http://x.example\",\"Pay\")",
        "+254711000001",
        "-2+3",
        "@SUM(A1)",
        "\tx",
        "\rx",
    ];
    private static readonly string[] Plain =
    [
        "0071234",
        "123456789012345678",
        "1E10",
        "2026-01-02",
        "Muthoni, \"Wanjirũ\"\nPO Box 1",
        "'quoted",
        " spaced ",
        "አበበ",
    ];

    [Fact]
    public async Task In_CSV_what_could_be_a_formula_is_marked_and_everything_else_is_as_it_was()
    {
        var text = Encoding.UTF8.GetString(await WriteAsync(CsvExport.WriteAsync, Table));
        Assert.StartsWith("\ufeffText,Amount,Day,Time,Number\r\n", text, StringComparison.Ordinal);
        using var reader = CsvHelper.CsvReader.Create(new StringReader(text.TrimStart('\ufeff')));
        var rows = Rows(reader).ToList();
        Assert.Equal([.. Dangerous.Select(one => $"'{one}"), .. Plain], rows.Select(row => row[0]));
        Assert.All(rows, row => Assert.Equal(["-1234.50", "2026-01-31", "2026-01-31 23:59:00", "-7"], row[1..]));
    }

    [Fact]
    public async Task In_a_workbook_texts_are_texts_amounts_numbers_and_days_days()
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance); // the reader looks for those of old workbooks
        using var file = new MemoryStream(await WriteAsync(XlsxExport.WriteAsync, Table));
        using var reader = ExcelReaderFactory.CreateOpenXmlReader(file);
        Assert.True(reader.Read());
        Assert.Equal("Text", reader.GetString(0));
        foreach (var wanted in (string[])[.. Dangerous, .. Plain])
        {
            Assert.True(reader.Read());
            Assert.Equal(
                wanted.Replace("\r", "\n", StringComparison.Ordinal),
                reader.GetString(0).Replace("\r", "\n", StringComparison.Ordinal)
            ); // XML has one line break
            Assert.Equal(
                (-1234.5, new DateTime(2026, 1, 31), new DateTime(2026, 1, 31, 23, 59, 0), -7.0),
                (reader.GetDouble(1), reader.GetDateTime(2), reader.GetDateTime(3), reader.GetDouble(4))
            );
        }
        Assert.False(reader.Read());
    }

    [Fact]
    public async Task A_table_that_no_sheet_can_hold_continues_on_the_next_one()
    {
        const int sheetRowsMax = 1_048_576;
        var rows = Enumerable.Range(1, sheetRowsMax).Select(number => (IReadOnlyList<object?>)[number]);
        using var file = new MemoryStream(await WriteAsync(XlsxExport.WriteAsync, new("Journal", ["Line"], rows)));
        await using var parts = new ZipArchive(file);

        Assert.Contains("name=\"Journal 2\"", await TextAsync("xl/workbook.xml"), StringComparison.Ordinal);
        Assert.Equal($"Line{sheetRowsMax}", Regex.Replace(await TextAsync("xl/worksheets/sheet2.xml"), "<[^>]*>", ""));

        async Task<string> TextAsync(string part)
        {
            using var text = new StreamReader(await parts.GetEntry(part)!.OpenAsync());
            return await text.ReadToEndAsync();
        }
    }

    private static ExportTable Table =>
        new(
            "Sheet",
            ["Text", "Amount", "Day", "Time", "Number"],
            Dangerous
                .Concat(Plain)
                .Select(text =>
                    (IReadOnlyList<object?>)
                        [
                            text,
                            Money.Parse("-1234.50", Currency.Parse("KES")),
                            new DateOnly(2026, 1, 31),
                            new DateTime(2026, 1, 31, 23, 59, 0),
                            -7,
                        ]
                )
        );

    private static async Task<byte[]> WriteAsync(
        Func<ExportTable, Stream, CancellationToken, Task> write,
        ExportTable table
    )
    {
        using var file = new MemoryStream();
        await write(table, file, CancellationToken.None);
        return file.ToArray();
    }

    private static IEnumerable<string[]> Rows(CsvHelper.CsvReader reader)
    {
        reader.ReadHeader();
        while (reader.Read())
            yield return [.. Enumerable.Range(0, 5).Select(at => reader.GetString(at))];
    }
}
