using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Growr.Actors.Common;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>One person, who asks the members in turn, renews a lost session and repeats what may be repeated.</summary>
internal sealed class Client(IReadOnlyList<NodeProcess> nodes, CancellationToken stop, string? refreshToken = null)
{
    private static readonly HttpClient Http =
        new(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false })
        {
            // The first search of a large organization takes minutes.
            Timeout = TimeSpan.FromMinutes(15),
        };

    private string? _access;
    private string? _refresh = refreshToken;
    private int _sent;

    public IReadOnlyList<NodeProcess> Nodes { get; set; } = nodes;

    /// <summary>For how long a request is repeated.</summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromMinutes(3);

    /// <summary>Whether a request is also repeated if its member is down, or ends before it answers.</summary>
    public bool RepeatsLostRequests { get; set; }

    /// <summary>The answers after which a request was sent again.</summary>
    public ConcurrentQueue<string> Repeats { get; } = [];

    public string AccessToken => _access!;

    public string RefreshToken => _refresh!;

    public TenantId Tenant => new(_refresh!.Split('~')[0]);

    /// <summary>Sends a mutation, whose variable <c>$id</c> is a new command ID.</summary>
    public Task<JsonElement> ChangeAsync(string field) =>
        AskAsync($"mutation($id: ID!) {{ {field} }}", new { id = Ids.NewRandom() });

    public void Use(JsonElement signedIn) => (_access, _refresh) =
        (signedIn.GetProperty("accessToken").GetString(), signedIn.GetProperty("refreshToken").GetString());

    public async Task RenewAsync()
    {
        _access = null;
        Use(await AskAsync(Renew, new { id = Ids.NewRandom(), token = _refresh }));
    }

    /// <returns>The value of the document's only field.</returns>
    public async Task<JsonElement> AskAsync(string query, object? variables = null)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(BetweenTries, stop))
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, Nodes[_sent++ % Nodes.Count].Endpoint);
            request.Headers.Authorization = _access is null ? null : new("Bearer", _access);
            request.Content = JsonContent.Create(new { query, variables });
            using var answer = await SendAsync(request);
            var text = await answer.Content.ReadAsStringAsync(stop);
            if (answer.IsSuccessStatusCode
                && JsonElement.Parse(text) is var all && !all.TryGetProperty("errors", out _))
                return all.GetProperty("data").EnumerateObject().Single().Value;
            var isSignedOut = answer.StatusCode == HttpStatusCode.Unauthorized && _access is not null;
            if (Stopwatch.GetElapsedTime(began) > Patience || !(isSignedOut || MayRepeat(answer.StatusCode, text)))
                throw new InvalidOperationException($"{query}: {answer.StatusCode} {text}");
            Repeats.Enqueue(text);
            if (isSignedOut)
                await RenewAsync();
        }
    }

    /// <summary>Reads a page or a file to its end.</summary>
    /// <returns>Its length in bytes.</returns>
    public async Task<long> GetAsync(string place)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Nodes[0].Endpoint, place));
        if (place.StartsWith("/office", StringComparison.Ordinal))
            request.Headers.Add("Cookie", $"__Host-growr={_access}");
        else if (_access is not null) request.Headers.Authorization = new("Bearer", _access);
        using var answer = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stop);
        var body = await answer.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(stop);
        var (buffer, length) = (new byte[1 << 16], 0L);
        while (await body.ReadAsync(buffer, stop) is > 0 and var read) length += read;
        return length;
    }

    /// <summary>Uploads a list.</summary>
    public async Task PostAsync(string place, IEnumerable<string> lines)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(Nodes[0].Endpoint, place));
        request.Headers.Authorization = new("Bearer", _access);
        request.Content = new StringContent(string.Join('\n', lines));
        using var answer = await Http.SendAsync(request, stop);
        if (!answer.IsSuccessStatusCode)
            throw new InvalidOperationException($"{place}: {await answer.Content.ReadAsStringAsync(stop)}");
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request)
    {
        try { return await Http.SendAsync(request, stop); }
        catch (HttpRequestException) when (RepeatsLostRequests) { return new(HttpStatusCode.ServiceUnavailable); }
    }

    private static bool MayRepeat(HttpStatusCode status, string text) =>
        status is HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout or HttpStatusCode.TooManyRequests
        || text.Contains("\"retryable\":true", StringComparison.Ordinal);

    private const string Renew = """
        mutation($id: ID!, $token: String!) {
          refreshToken(commandId: $id, refreshToken: $token) { accessToken refreshToken } }
        """;

    private static readonly TimeSpan BetweenTries = TimeSpan.FromMilliseconds(50);
}
