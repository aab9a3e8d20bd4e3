using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;

namespace Growr.Host.Tests.Upgrades;

/// <summary>This program on recorded data. It is sent recorded requests, each in the session of its sender.</summary>
internal sealed class ReplayNode(RecordedOffice office, GrowrNode node, ApiServer api) : IAsyncDisposable
{
    private readonly Dictionary<string, ApiClient> _sessions = [];

    public RecordedOffice Office => office;

    public GrowrNode Node => node;

    public static async Task<ReplayNode> StartAsync(RecordedOffice office, NodeSettings settings)
    {
        var node = await OwnNode.StartAsync(settings);
        ApiServer? api = null;
        try
        {
            api = await ApiServer.StartAsync(node, settings.Http!, await MemberHttp.OfAsync(node));
            if (node.Homes is { } homes)
            {
                homes.TakeRequestsAt(api.MemberAddress!);
                await homes.FindAsync(node.Organizations.Single().Id);
            }
            await Task.WhenAll(node.Books.Values.Select(books => books.WholeAsync()));
            return new(office, node, api);
        }
        catch
        {
            if (api is not null)
                await api.DisposeAsync();
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Moves the clock until the recording is so old.</summary>
    public Task AgeAsync(TimeSpan age)
    {
        _sessions.Clear();
        return node.AdvanceAsync(office.At + age - node.Now);
    }

    public async Task<ApiClient> SessionAsync(string name) =>
        _sessions[name] = _sessions.GetValueOrDefault(name) ?? await office.SignInAsync(api.Endpoint, name, node.Now);

    /// <returns>How the answer differs from the recorded one.</returns>
    public async Task<List<string>> DifferencesAsync(JsonElement call)
    {
        var recorded = Values(call.GetProperty("answer")).ToList();
        var present = Values(await AnswerAsync(call)).ToList();
        return
        [
            .. recorded.Except(present).Select(value => $"had {value}"),
            .. present.Except(recorded).Select(value => $"has {value}"),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        await node.DisposeAsync();
    }

    private async Task<JsonElement> AnswerAsync(JsonElement call)
    {
        var client = call.GetProperty("by").GetString() is { } name ? await SessionAsync(name) : new(api.Endpoint);
        if (call.TryGetProperty("query", out var query))
            return await client.AskAsync(Upgraded($"{query}").Replace(" hasSafeguards ", " ", StringComparison.Ordinal));
        var path = $"{call.GetProperty("path")}";
        if (call.TryGetProperty("form", out var form))
            return await UploadAsync(client, new(api.Endpoint, path), form);
        return JsonSerializer.SerializeToElement(await BasicChart.DownloadAsync(client, path));
    }

    /// <summary>Follows the changelog's steps for programs.</summary>
    private static string Upgraded(string query) => query.Contains("enteredWrongly", StringComparison.Ordinal)
        ? query
        : query.Replace("reversePayment(", "reversePayment(enteredWrongly: false, ", StringComparison.Ordinal);

    private static async Task<JsonElement> UploadAsync(ApiClient client, Uri address, JsonElement fields)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent($"{fields.GetProperty("file")}"), "file", "list.csv" },
        };
        foreach (var field in fields.EnumerateObject().Where(field => field.Name != "file"))
            form.Add(new StringContent($"{field.Value}"), field.Name);
        using var answer = await client.SendAsync(form, to: address);
        return JsonElement.Parse(await answer.Content.ReadAsStringAsync());
    }

    /// <summary>Lists every value with its path. The wording of errors and explanations may change.</summary>
    private static IEnumerable<string> Values(JsonElement value, string path = "") => value.ValueKind switch
    {
        _ when path is ".errors[0].message" or ".errors[0].extensions.traceId" => [],
        // They count auditors now.
        _ when path is ".data.memberCounts" or ".data.members.totalCount" => [],
        _ when path.EndsWith(".hasSafeguards", StringComparison.Ordinal) => [],
        JsonValueKind.String when path.EndsWith(".lastLoginAt", StringComparison.Ordinal) => [path],
        JsonValueKind.String when path.EndsWith(".meaning", StringComparison.Ordinal) => [path],
        JsonValueKind.Object => value.EnumerateObject().SelectMany(part => Values(part.Value, $"{path}.{part.Name}")),
        JsonValueKind.Array => value.EnumerateArray().SelectMany((item, index) => Values(item, $"{path}[{index}]")),
        var kind => [$"{path}: {kind} {value}"],
    };
}
