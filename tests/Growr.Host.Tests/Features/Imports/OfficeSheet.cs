using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Exports;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>A sheet as an office has it, saved in the ways that spreadsheets offer.</summary>
/// <param name="Lines">Values with bars between them; a line without one is a title or a note.</param>
internal sealed partial record OfficeSheet(params string[] Lines)
{
    /// <summary>How it is saved, in the order of the theories that use it.</summary>
    public static readonly string[] Ways = ["xlsx", "semicolons", "utf16"];

    public async Task<byte[]> SavedAsync(string way) =>
        way switch
        {
            "semicolons" => Encoding.Latin1.GetBytes(Cents().Replace(Text(";"), ",")),
            "utf16" => [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Text("\t"))],
            _ => await WorkbookAsync(),
        };

    private string Text(string separator) =>
        string.Join("\r\n", Lines.Select(line => string.Join(separator, line.Split('|')))) + "\r\n";

    private async Task<byte[]> WorkbookAsync()
    {
        using var file = new MemoryStream();
        var width = Lines.Max(line => line.Split('|').Length);
        // The first row of an export is its head, so the first line of the sheet goes there.
        string[] head = [.. Lines[0].Split('|'), .. Enumerable.Repeat("", width - Lines[0].Split('|').Length)];
        await XlsxExport.WriteAsync(
            new ExportTable(
                "Sheet1",
                [.. head],
                Lines.Skip(1).Select(line => (IReadOnlyList<object?>)[.. line.Split('|').Select(Cell)])
            ),
            file,
            CancellationToken.None
        );
        return file.ToArray();
    }

    /// <summary>As Excel takes what is typed: days and whole numbers are not texts, and a number loses its zero.</summary>
    private static object? Cell(string value) =>
        value.Length == 0 ? null
        : DateOnly.TryParseExact(value, "dd/MM/yyyy", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
        : Money.TryParse(value, Kes, out var amount) && value.Contains('.', StringComparison.Ordinal) ? amount
        : int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number
        : value;

    private static readonly Currency Kes = Currency.Parse("KES");

    /// <summary>Where semicolons stand between values, a comma begins the cents.</summary>
    [GeneratedRegex(@"(?<=\d)\.(?=\d\d(;|\r))")]
    private static partial Regex Cents();
}
