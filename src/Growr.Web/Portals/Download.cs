using System.Text.Json;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>A file that a page answers with.</summary>
/// <param name="Name">Made by the page, never of what somebody typed.</param>
/// <param name="MediaType">Of its content.</param>
/// <param name="Content">All of it.</param>
internal sealed record Download(string Name, string MediaType, byte[] Content)
{
    public static Download Of(string name, DocumentView document) =>
        new(name, document.MediaType, Convert.FromBase64String(document.Content));

    /// <summary>Texts that a spreadsheet would run as formulas stay texts.</summary>
    public static async Task<Download> CsvAsync(
        string name, string[] head, IEnumerable<IReadOnlyList<object?>> rows, bool isSandbox = false)
    {
        using var file = new MemoryStream();
        var table = new ExportTable(name, [.. head], rows);
        await CsvExport.WriteAsync(isSandbox ? table.Marked() : table, file, CancellationToken.None);
        return new(isSandbox ? $"{ExportTable.SandboxMark}-{name}.csv"
            : $"{name}.csv", CsvExport.MediaType, file.ToArray());
    }

    /// <summary>With the names that the API gives the same record.</summary>
    public static Download Json<T>(string name, T value) =>
        new($"{name}.json", "application/json", JsonSerializer.SerializeToUtf8Bytes(value, Wire));

    public async Task WriteAsync(HttpContext http)
    {
        http.Response.Headers.ContentDisposition = $"attachment; filename=\"{Name}\"";
        (http.Response.ContentType, http.Response.ContentLength) = (MediaType, Content.Length);
        await http.Response.Body.WriteAsync(Content, http.RequestAborted);
    }

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
