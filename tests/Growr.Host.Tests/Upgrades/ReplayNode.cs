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
        // A request that needs a new argument is no repeat of the one that used its ID, and changes nothing.
        if (call.TryGetProperty("query", out var query) && Upgraded($"{query}") != $"{query}"
            && present.Contains(".errors[0].extensions.code: String CONFLICT"))
            return [];
        return
        [
            .. recorded.Except(present).Where(value => !IsReplacing(value, "False")).Select(value => $"had {value}"),
            .. present.Except(recorded).Where(value => !IsNewInImportedRow(value) && !IsReplacing(value, "True"))
                .Select(value => $"has {value}"),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        await node.DisposeAsync();
    }

    // The guarantor of a late loan can now be replaced.
    private static bool IsReplacing(string value, string flag) =>
        value.EndsWith($".canBeReplaced: {flag} {flag}", StringComparison.Ordinal);

    // The answer to an import has gained these fields since the recordings.
    private static bool IsNewInImportedRow(string value) => value.Split('.', ':', '[') is ["", "rows", _, var name, ..]
        && name is "amount" or "paidOutOn" or "duration" or "interestRate" or "interestPaid" or "penaltiesPaid";

    private async Task<JsonElement> AnswerAsync(JsonElement call)
    {
        var client = call.GetProperty("by").GetString() is { } name ? await SessionAsync(name) : new(api.Endpoint);
        if (call.TryGetProperty("query", out var query))
            return await client.AskAsync(
                Upgraded($"{query}").Replace(" hasSafeguards ", " ", StringComparison.Ordinal));
        var path = $"{call.GetProperty("path")}";
        if (call.TryGetProperty("form", out var form))
            return await UploadAsync(client, new(api.Endpoint, path), form);
        return JsonSerializer.SerializeToElement(
            office.IsOfVersion1 ? await BasicChart.DownloadAsync(client, path) : await DownloadAsync(client, path));
    }

    private async Task<string> DownloadAsync(ApiClient client, string path)
    {
        using var file = await client.SendAsync(null, method: HttpMethod.Get, to: new(api.Endpoint, path));
        return await file.Content.ReadAsStringAsync();
    }

    /// <summary>Follows the changelog's steps for programs.</summary>
    private static string Upgraded(string query) => query.Contains("enteredWrongly", StringComparison.Ordinal)
        ? query
        : query.Replace("reversePayment(", "reversePayment(enteredWrongly: false, ", StringComparison.Ordinal);

    private async Task<JsonElement> UploadAsync(ApiClient client, Uri address, JsonElement fields)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(ListOf(address, fields)), "file", "list.csv" },
        };
        foreach (var field in fields.EnumerateObject().Where(field => field.Name != "file"))
            form.Add(new StringContent($"{field.Value}"), field.Name);
        using var answer = await client.SendAsync(form, to: address);
        return JsonElement.Parse(await answer.Content.ReadAsStringAsync());
    }

    /// <summary>A list of loans that a release before 2.0.0 has read needs a 0 where it has left the interest out.
    /// </summary>
    private string ListOf(Uri address, JsonElement fields)
    {
        var list = $"{fields.GetProperty("file")}";
        var isOldListOfLoans = office.IsOfVersion1 && address.AbsolutePath == "/imports/loans";
        if (!isOldListOfLoans || list.Contains("Interest owed", StringComparison.Ordinal))
            return list;
        var lines = list.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return string.Join('\n', lines.Select((line, index) => index == 0 ? $"{line},Interest owed" : $"{line},0"));
    }

    /// <summary>Lists every value with its path. The wording of errors and explanations may change.</summary>
    private static IEnumerable<string> Values(JsonElement value, string path = "") => value.ValueKind switch
    {
        _ when path is ".errors[0].message" or ".errors[0].extensions.traceId" => [],
        // They count auditors now.
        _ when path is ".data.memberCounts" or ".data.members.totalCount" => [],
        JsonValueKind.Object when Has(value, "heading", "Interest owed") => [],
        _ when path.EndsWith(".hasSafeguards", StringComparison.Ordinal) => [],
        JsonValueKind.String when path.EndsWith(".lastLoginAt", StringComparison.Ordinal) => [path],
        JsonValueKind.String when path.EndsWith(".meaning", StringComparison.Ordinal) => [path],
        JsonValueKind.Object => value.EnumerateObject().Where(part => !IsChanged(value, part.Name))
            .SelectMany(part => Values(part.Value, $"{path}.{part.Name}")),
        JsonValueKind.Array => value.EnumerateArray().Where(item => !IsNewInTimeline(item))
            .SelectMany((item, index) => Values(item, $"{path}[{index}]")),
        var kind => [$"{path}: {kind} {value}"],
    };

    private static bool IsNewInTimeline(JsonElement edge) => edge.ValueKind == JsonValueKind.Object
        && edge.TryGetProperty("node", out var entry) && Has(entry, "kind", "GUARANTOR_SIGNED");

    /// <summary>Whether the upgrade may have changed this field of a record.</summary>
    private static bool IsChanged(JsonElement record, string field) => field switch
    {
        // The step from BASIC to STRICT is a change of the organization.
        "version" => record.TryGetProperty("timeZone", out _),
        // Only admins had it.
        "setUpBy" => !Has(record, "type", "ORIGINATOR_ADMIN"),
        // A payout that is on its way has no target in the list.
        "facts" => Has(record, "status", "PENDING")
            && Has(record.GetProperty("facts"), "rail", "MOBILE_MONEY"),
        _ => false,
    };

    private static bool Has(JsonElement record, string field, string text) =>
        record.TryGetProperty(field, out var value) && $"{value}" == text;
}
