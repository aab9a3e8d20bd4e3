using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>A gateway for text messages, on the loopback address of every member's machine.</summary>
internal sealed partial class SmsInbox : IAsyncDisposable
{
    public const string Url = "http://127.0.0.1:8025/";

    private readonly ConcurrentDictionary<string, ConcurrentQueue<Letter>> _byPhone = [];
    private WebApplication? _server;

    public IEnumerable<Letter> Letters => _byPhone.Values.SelectMany(letters => letters);

    public async Task StartAsync(IReadOnlyList<Machine> machines)
    {
        var sockets = new Queue<Socket>(machines.Select(machine => machine.OpenSocket()));
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, WithoutSignals>();
        builder.WebHost.UseKestrelCore()
            .ConfigureKestrel(server =>
            {
                foreach (var _ in machines)
                    server.Listen(IPEndPoint.Parse(new Uri(Url).Authority));
            })
            .UseSockets(transport => transport.CreateBoundListenSocket = place =>
            {
                sockets.Peek().Bind(place);
                return sockets.Dequeue();
            });
        _server = builder.Build();
        _server.Run(TakeAsync);
        await _server.StartAsync();
    }

    /// <summary>The code in the first message to a phone that contains some words.</summary>
    public async Task<string> CodeAsync(string phone, string words)
    {
        Letter? Find() => Of(phone).FirstOrDefault(letter => letter.Text.Contains(words, StringComparison.Ordinal));
        await Wait.UntilAsync($"{phone} gets a message with \"{words}\"", () => Find() is not null);
        return Code().Match(Find()!.Text).Groups[1].Value;
    }

    public bool HasAny(string phone) => !Of(phone).IsEmpty;

    /// <summary>How many such messages have come, repeats included.</summary>
    public int CountOf(News news) =>
        Of(news.To).Count(letter => !letter.HasCode && letter.Text.Contains(news.Words, StringComparison.Ordinal));

    public ValueTask DisposeAsync() => _server?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task TakeAsync(HttpContext http)
    {
        var sent = await JsonSerializer.DeserializeAsync<JsonElement>(http.Request.Body);
        var letter = new Letter(http.Request.Headers["Idempotency-Key"]!, sent.Text("to"), sent.Text("text"));
        Of(letter.To).Enqueue(letter);
    }

    private ConcurrentQueue<Letter> Of(string phone) => _byPhone.GetOrAdd(phone, _ => []);

    [GeneratedRegex(@"code (\S+)")]
    private static partial Regex Code();

    // By default a server takes the signals that should end the test.
    private sealed class WithoutSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
