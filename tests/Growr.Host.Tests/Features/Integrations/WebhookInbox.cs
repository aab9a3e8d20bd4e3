using System.Net;
using System.Text.Json;
using System.Threading.Channels;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Features.Integrations;

/// <summary>One try of a webhook's message.</summary>
internal sealed record Heard(string Id, string Timestamp, string Signature, string Body)
{
    public string Type => JsonElement.Parse(Body).GetProperty("type").GetString()!;

    public JsonElement Data => JsonElement.Parse(Body).GetProperty("data");

    public string? Loan => Data.TryGetProperty("loanKey", out var key) ? key.GetString() : null;
}

/// <summary>A receiver of webhooks that shows each try to the test.</summary>
internal sealed class WebhookInbox(WebApplication app) : IAsyncDisposable
{
    private readonly Channel<Heard> _heard = Channel.CreateUnbounded<Heard>();

    /// <summary>Answers a try; by default with 200.</summary>
    public Func<Heard, HttpResponse, Task> Answer { get; set; } = (_, _) => Task.CompletedTask;

    public Uri Url => new($"{app.Urls.First()}/hook?token=abc");

    public static async Task<WebhookInbox> OpenAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var app = builder.Build();
        var inbox = new WebhookInbox(app);
        app.Run(inbox.TakeAsync);
        await app.StartAsync();
        return inbox;
    }

    public void AnswerWith(Func<Heard, int> status) =>
        Answer = (heard, answer) => Task.FromResult(answer.StatusCode = status(heard));

    public async Task<Heard> NextAsync() =>
        await _heard.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(120));

    /// <summary>All tries up to the first that fits.</summary>
    public async Task<List<Heard>> UntilAsync(Func<Heard, bool> isLast)
    {
        var all = new List<Heard>();
        do
            all.Add(await NextAsync());
        while (!isLast(all[^1]));
        return all;
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync();
        await app.DisposeAsync();
    }

    private async Task TakeAsync(HttpContext http)
    {
        using var body = new StreamReader(http.Request.Body);
        var head = http.Request.Headers;
        var heard = new Heard(
            head["webhook-id"]!, head["webhook-timestamp"]!, head["webhook-signature"]!, await body.ReadToEndAsync());
        var answering = Answer(heard, http.Response);
        await _heard.Writer.WriteAsync(heard);
        await answering;
    }
}
