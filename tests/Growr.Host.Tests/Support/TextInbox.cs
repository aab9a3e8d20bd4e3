using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Threading.Channels;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Support;

/// <summary>A gateway of text messages that shows them to the test, by phone.</summary>
internal sealed partial class TextInbox : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly ConcurrentDictionary<string, Channel<string>> _phones = [];

    private TextInbox(WebApplication app) => _app = app;

    /// <summary>Whether messages are refused for now.</summary>
    public bool IsAway { get; set; }

    /// <summary>Whether a message that is taken gets no clear answer.</summary>
    public bool LosesAnswers { get; set; }

    /// <summary>All messages that were taken, with their Idempotency-Key.</summary>
    public ConcurrentQueue<(string Key, string Text)> Taken { get; } = [];

    public Uri Url => new(_app.Services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.First());

    public static async Task<TextInbox> OpenAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var inbox = new TextInbox(builder.Build());
        inbox._app.Run(inbox.TakeAsync);
        await inbox._app.StartAsync();
        return inbox;
    }

    /// <summary>The next message to a phone.</summary>
    public async Task<string> NextAsync(string phone) => await Phone(phone).Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(60));

    /// <summary>The messages to a phone that were not read yet.</summary>
    public List<string> Unread(string phone)
    {
        var texts = new List<string>();
        while (Phone(phone).Reader.TryRead(out var text))
            texts.Add(text);
        return texts;
    }

    /// <summary>The code in the next message to a phone.</summary>
    public async Task<string> CodeAsync(string phone) => CodeIn(await NextAsync(phone));

    public static string CodeIn(string text) => Code().Match(text).Value;

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    private async Task TakeAsync(HttpContext http)
    {
        using var message = await JsonDocument.ParseAsync(http.Request.Body);
        if (!IsAway)
            Taken.Enqueue(($"{http.Request.Headers["Idempotency-Key"]}", $"{message.RootElement.GetProperty("text")}"));
        if (LosesAnswers) http.Response.StatusCode = StatusCodes.Status500InternalServerError;
        else if (IsAway) http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        else await Phone(message.RootElement.GetProperty("to").GetString()!).Writer.WriteAsync(message.RootElement.GetProperty("text").GetString()!);
    }

    private Channel<string> Phone(string number) => _phones.GetOrAdd(number, _ => Channel.CreateUnbounded<string>());

    [GeneratedRegex("[0-9]{6}")]
    private static partial Regex Code();
}
