using System.Text.Json;
using GraphQL;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Growr.Web.Api.Live;

/// <summary>An answer that goes on: server-sent events, one writer. Waits with the client; a client that reads too slowly for long is cut off.</summary>
internal sealed class EventWriter(HttpContext http, GraphQLRunner runner, CancellationToken stop)
{
    public async Task StartAsync()
    {
        http.Features.GetRequiredFeature<IHttpResponseBodyFeature>().DisableBuffering();
        http.Response.ContentType = $"{AnswerForm.EventStream}; charset=utf-8";
        http.Response.Headers["X-Accel-Buffering"] = "no";      // proxies must not collect events
        await TextAsync(Ping);
    }

    /// <summary>A result of an operation of the stream; its id is null where it is the only one.</summary>
    public async Task NextAsync(string? id, ExecutionResult result)
    {
        await http.Response.WriteAsync($"event: next\ndata: {(id is null ? "" : $"{{\"id\":{JsonSerializer.Serialize(id)},\"payload\":")}", stop);
        await runner.WriteAsync(http.Response.Body, result, stop);
        await TextAsync(id is null ? "\n\n" : "}\n\n");
    }

    public Task CompleteAsync(string? id) => TextAsync($"event: complete\ndata: {(id is null ? "" : $"{{\"id\":{JsonSerializer.Serialize(id)}}}")}\n\n");

    /// <summary>Waits for something, and meanwhile shows that the connection stands.</summary>
    public async Task<T> WhilePingingAsync<T>(Task<T> awaited)
    {
        while (await Task.WhenAny(awaited, Task.Delay(PingEvery, stop)) != awaited)
        {
            stop.ThrowIfCancellationRequested();
            await TextAsync(Ping);
        }
        return await awaited;
    }

    private async Task TextAsync(string text)
    {
        await http.Response.WriteAsync(text, stop);
        await http.Response.Body.FlushAsync(stop);
    }

    private const string Ping = ":\n\n";
    private static readonly TimeSpan PingEvery = TimeSpan.FromSeconds(12);
}
