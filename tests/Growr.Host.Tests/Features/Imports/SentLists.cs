using System.IO.Pipelines;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Core.Wording;
using Growr.Features.Imports;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Imports;

/// <summary>Sends lists with bars between their lines, and gives the rows as the API writes them.</summary>
internal static class SentLists
{
    public const string Real = "dryRun=false";

    public static async Task<List<JsonNode>> SendMembersAsync(this Lender lender, string list, params string[] fields)
    {
        var given = fields.Select(one => one.Split('=')).ToDictionary(one => one[0], one => one[1]);
        var form = ImportForm.Of(given.GetValueOrDefault);
        using var content = new MemoryStream(Encoding.UTF8.GetBytes(list.Replace('|', '\n')));
        var answer = await lender.Gate.Get<FileTurns>().WorkAsync(
            lender.Tenant,
            content,
            file => lender.Gate.Get<MemberImport>().RunAsync(lender.Admin, Scope.UsersOfOwnOrganization, file, form),
            default);
        return await answer.WrittenRowsAsync();
    }

    public static async Task<List<JsonNode>> WrittenRowsAsync(this ImportAnswer answer)
    {
        using var json = new MemoryStream();
        await answer.WriteAsync(PipeWriter.Create(json), Translation.English, default);
        return [.. JsonNode.Parse(json.ToArray())!["rows"]!.AsArray().OfType<JsonNode>()];
    }

    public static string Outcomes(this List<JsonNode> rows) => string.Join(' ', rows.Select(row => row["outcome"]));

    public static string Remark(this JsonNode row) => $"{row["reason"]?["message"]}{row["warning"]}";
}
