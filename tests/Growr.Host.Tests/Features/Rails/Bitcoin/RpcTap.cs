using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>Stands between the adapter and the test's chain node: it counts calls, and changes answers.</summary>
internal sealed class RpcTap() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
{
    /// <summary>Each as its method, a space and its first argument.</summary>
    public ConcurrentQueue<string> Calls { get; } = [];

    /// <summary>By method: changes the answer, which has "result" and "error".</summary>
    public ConcurrentDictionary<string, Action<JsonNode>> Changes { get; } = [];

    /// <summary>By method: answers in place of the node.</summary>
    public ConcurrentDictionary<string, Func<CancellationToken, Task<HttpResponseMessage>>> Answers { get; } = [];

    public void Answer(string method, string body, int status = 200) => Answers[method] = _ => Task.FromResult(
        new HttpResponseMessage((System.Net.HttpStatusCode)status) { Content = new StringContent(body) });

    public void Stall(string method) =>
        Answers[method] = stop => new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(stop);

    public void Reset()
    {
        Changes.Clear();
        Answers.Clear();
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken stop)
    {
        var asked = JsonNode.Parse(await request.Content!.ReadAsStringAsync(stop))!;
        List<JsonNode?> calls = asked is JsonArray many ? [.. many] : [asked];
        var method = (string)calls[0]!["method"]!;
        foreach (var call in calls) Calls.Enqueue($"{method} {call!["params"]!.AsArray().FirstOrDefault()}");
        if (Answers.TryGetValue(method, out var instead)) return await instead(stop);
        var answer = await base.SendAsync(request, stop);
        if (!Changes.TryGetValue(method, out var change)) return answer;
        var json = JsonNode.Parse(await answer.Content.ReadAsStringAsync(stop))!;
        change(json);
        answer.Content = new StringContent(json.ToJsonString());
        return answer;
    }
}
