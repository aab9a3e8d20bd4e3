using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Watching;

/// <summary>What tests ask of a node that watches others.</summary>
internal static class Watcher
{
    /// <summary>Joins and trusts some nodes. Its rounds are so long that the test decides when it visits.</summary>
    public static NetworkSettings Of(params ScriptedNode[] nodes) => new("test")
    {
        Join = [.. nodes.Select(one => one.Address)],
        Trusted = [.. nodes.Select(one => one.Did)],
    };

    public static async Task VisitAsync(this Gate watcher, string did)
    {
        await Wait.UntilAsync(async () => await watcher.Get<KnownNodes>().FindAsync(did) is { IsWatched: true });
        await watcher.Get<RoundJob>().VisitNowAsync(did);
    }

    /// <summary>One field of each item on the first page of a list, sorted.</summary>
    public static async Task<List<string>> ListAsync(this ApiClient client, string list, string field) =>
    [
        .. (await client.FieldAsync($"{list} {{ edges {{ node {{ it: {field} }} }} }}")).GetProperty("edges")
            .EnumerateArray().Select(edge => $"{edge.GetProperty("node").GetProperty("it")}")
            .Order(StringComparer.Ordinal),
    ];

    public static async Task<JsonElement> FieldAsync(this ApiClient client, string field) =>
        (await client.DataAsync($"{{ it: {field} }}")).GetProperty("it");

    public static async Task<string> RecordAsync(this ApiClient client, ScriptedLender lender, string fields) =>
        $"{await client.FieldAsync($$"""reputation(organizationDid: "{{lender.Did}}") { {{fields}} }""")}"
            .Replace("\"", "", StringComparison.Ordinal);

    /// <summary>The length at which rows are proven; null if they are not.</summary>
    public static async Task<ulong?> ProvenAsync(this ApiClient client, ScriptedBook book, string prefix) =>
        await client.FieldAsync(
            $$"""bookProof(book: "{{book.Core.Key.ToId()}}", prefix: "{{prefix}}") { lengthBlocks }""")
            is { ValueKind: JsonValueKind.Object } proof
            ? proof.GetProperty("lengthBlocks").GetUInt64()
            : null;
}
