using System.Text.Json;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>The books of a stopped node, by key, as <c>growr book audit</c> finds them.</summary>
internal static class AuditedBooks
{
    public static Task<GrowrResult> AuditAsync(string folder) =>
        InProcess.RunAsync("book", "audit", "--data", folder, "--json");

    public static Dictionary<string, (ulong Length, string TreeHash)> Of(JsonElement audit) =>
        audit.GetProperty("books").EnumerateArray().ToDictionary(book => book.GetProperty("key").GetString()!, Head);

    public static async Task<Dictionary<string, (ulong Length, string TreeHash)>> ReadAsync(string folder) =>
        Of((await AuditAsync(folder)).Json);

    /// <summary>Runs the node until its books are as long as they were.</summary>
    public static async Task WriteAsync(
        string folder, Dictionary<string, (ulong Length, string TreeHash)> books, string? database = null)
    {
        var settings = new NodeSettings { DataFolder = folder, Database = database };
        await using var node = await OwnNode.StartAsync(settings);
        var written = node.BooksOf(node.Organizations.Single().Id).Handles;
        await Wait.UntilAsync(() => written.All(book => book.Core.Head.LengthBlocks >= books[book.Key.ToId()].Length));
    }

    private static (ulong Length, string TreeHash) Head(JsonElement book) =>
        (book.GetProperty("length").GetUInt64(), book.GetProperty("treeHash").GetString()!);
}
