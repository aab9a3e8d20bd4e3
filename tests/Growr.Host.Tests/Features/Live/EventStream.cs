using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Live;

/// <summary>An open answer of server-sent events, read line by line.</summary>
internal sealed class EventStream : IDisposable
{
    private static readonly HttpClient Http = new() { Timeout = Timeout.InfiniteTimeSpan };
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly HttpResponseMessage _answer;
    private readonly StreamReader _lines;

    private EventStream(HttpResponseMessage answer, Stream body) => (_answer, _lines) = (answer, new StreamReader(body));

    /// <summary>Sends a document and takes events.</summary>
    public static Task<EventStream> OpenAsync(ApiClient client, string query, object? variables = null) =>
        OpenAsync(client, HttpMethod.Post, client.Endpoint, JsonContent.Create(new { query, variables }));

    public static async Task<EventStream> OpenAsync(ApiClient client, HttpMethod method, Uri to, HttpContent? content = null)
    {
        using var request = new HttpRequestMessage(method, to) { Content = content };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", client.Token);
        request.Headers.Accept.ParseAdd("text/event-stream");
        var answer = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        answer.EnsureSuccessStatusCode();
        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType?.MediaType);
        return new EventStream(answer, await answer.Content.ReadAsStreamAsync());
    }

    /// <summary>The next event and its data; null at the end.</summary>
    public async Task<(string Event, string Data)?> NextAsync()
    {
        using var deadline = new CancellationTokenSource(Patience);
        var (name, data) = ("", "");
        while (await _lines.ReadLineAsync(deadline.Token) is { } line)
        {
            if (line.StartsWith("event: ", StringComparison.Ordinal)) name = line[7..];
            else if (line.StartsWith("data: ", StringComparison.Ordinal)) data = line[6..];
            else if (line.Length == 0 && name.Length > 0) return (name, data);
        }
        return null;
    }

    /// <summary>The data of the next result, which must have no errors.</summary>
    public async Task<JsonElement> DataAsync()
    {
        var (name, data) = Assert.NotNull(await NextAsync());
        Assert.Equal("next", name);
        var result = JsonDocument.Parse(data).RootElement;
        Assert.False(result.TryGetProperty("errors", out _), data);
        return result.GetProperty("data");
    }

    /// <summary>The code of the next result, after which the stream is complete and ends.</summary>
    public async Task<string> LastCodeAsync()
    {
        var (name, data) = Assert.NotNull(await NextAsync());
        Assert.Equal("next", name);
        var code = ApiClient.CodeOf(JsonDocument.Parse(data).RootElement);
        Assert.Equal(("complete", ""), await NextAsync());
        Assert.Null(await NextAsync());
        return code;
    }

    public void Dispose()
    {
        _lines.Dispose();
        _answer.Dispose();
    }
}
