using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>A file that a page answers with.</summary>
/// <param name="Name">Made by the page, never of what somebody typed.</param>
/// <param name="MediaType">Of its content.</param>
/// <param name="Content">All of it, unless it is a table or an upload.</param>
internal sealed record Download(string Name, string MediaType, byte[] Content)
{
    private ExportTable? Table { get; init; }

    /// <summary>What somebody has uploaded. If a browser shows it anyway, it can run and load nothing.</summary>
    private Stream? Upload { get; init; }

    public bool IsMadeWhileSent => Table is not null;

    public static Download Of(string name, DocumentView document) =>
        new(name, document.MediaType, Convert.FromBase64String(document.Content));

    /// <summary>An attachment of a member's file. It is in the audit log before it leaves.</summary>
    public static async Task<Download> OfAttachmentAsync(Call call, ActorId member, string id, ProfileReason? reason)
    {
        var (shown, content) = await call.Get<Attachments>().ReadAsync(call, member, id, reason);
        return new(shown.FileName, shown.MediaType, []) { Upload = content };
    }

    /// <summary>Texts that a spreadsheet would run as formulas stay texts.</summary>
    public static async Task<Download> CsvAsync(
        string name, string[] head, IEnumerable<IReadOnlyList<object?>> rows, bool isSandbox = false)
    {
        using var file = new MemoryStream();
        var download = Csv(new(name, [.. head], rows), isSandbox);
        await CsvExport.WriteAsync(download.Table!, file, CancellationToken.None);
        return download with { Content = file.ToArray(), Table = null };
    }

    /// <summary>The same for a long table, whose rows are made while they are sent.</summary>
    public static Download Csv(ExportTable table, bool isSandbox) =>
        new(isSandbox ? $"{ExportTable.SandboxMark}-{table.Name}.csv" : $"{table.Name}.csv", CsvExport.MediaType, [])
        {
            Table = isSandbox ? table.Marked() : table,
        };

    /// <summary>With the names that the API gives the same record.</summary>
    public static Download Json<T>(string name, T value) =>
        new($"{name}.json", "application/json", JsonSerializer.SerializeToUtf8Bytes(value, Wire));

    public async Task WriteAsync(HttpContext http)
    {
        http.Response.Headers.ContentDisposition = $"attachment; filename=\"{Name}\"";
        http.Response.ContentType = MediaType;
        http.Response.ContentLength = Table is null ? Upload?.Length ?? Content.Length : null;
        if (Table is not null)
            await CsvExport.WriteAsync(Table, http.Response.Body, http.RequestAborted);
        else if (Upload is not null)
        {
            http.Response.RegisterForDispose(Upload);
            http.Response.Headers.ContentSecurityPolicy = "sandbox; default-src 'none'; frame-ancestors 'none'";
            await Upload.CopyToAsync(http.Response.Body, ScratchFile.ChunkBytes, http.RequestAborted);
        }
        else
            await http.Response.Body.WriteAsync(Content, http.RequestAborted);
    }

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
