using System.Text.Json;
using System.Threading.Channels;
using Growr.Actors.Common;
using Growr.Features.Rails.Providers;
using Growr.Node.Outbound;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>A server for an adapter's tests: it takes callbacks, and plays a provider with one fixed answer.</summary>
internal sealed class ProviderBench : IAsyncDisposable
{
    private readonly Channel<(string, JsonElement)> _calls = Channel.CreateUnbounded<(string, JsonElement)>();
    private readonly OutsideWeb _web = new(isLoopbackAllowed: true);
    private readonly WebApplication _server;
    private (int Status, string Body) _answer;
    private MomoSim? _sim;

    public ProviderBench()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _server = builder.Build();
        _server.Urls.Add("http://127.0.0.1:0");
        _server.Run(AnswerAsync);
    }

    public Uri Url => new(_server.Urls.First());

    public MomoSim Sim => _sim ?? throw new InvalidOperationException("The simulator was not started.");

    public static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));

    public Task StartAsync() => _server.StartAsync();

    public async Task<IMoneyProvider> SimulatedAsync(ProviderKind kind, IReadOnlyDictionary<string, string> settings)
    {
        _sim ??= await MomoSim.StartAsync();
        return kind.Open(new ProviderAccount(_sim.Url, settings, _web, TimeProvider.System));
    }

    public IMoneyProvider Answering(
        ProviderKind kind, IReadOnlyDictionary<string, string> settings, int status, string body,
        bool isRegistered = false)
    {
        _answer = (status, body);
        return kind.Open(new ProviderAccount(Url, settings, _web, TimeProvider.System) { IsRegistered = isRegistered });
    }

    public RailOrder Order(OrderKind kind, string reference = "AB12CD") =>
        new(kind, Guid.Parse($"00000000-0000-4000-8000-00000000000{(int)kind}"), Kes("500"), new Uri(Url, "back/"))
        {
            Phone = "+254712345678",
            Reference = reference,
        };

    public Task<(string Ending, JsonElement Body)> NextCallAsync() =>
        _calls.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(30));

    public async ValueTask DisposeAsync()
    {
        if (_sim is not null) await _sim.DisposeAsync();
        _web.Dispose();
        await _server.DisposeAsync();
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var path = context.Request.Path.Value ?? "";
        var (status, body) = _answer;
        if (path.StartsWith("/back/", StringComparison.Ordinal))
        {
            using var json = await JsonDocument.ParseAsync(context.Request.Body);
            await _calls.Writer.WriteAsync((path["/back/".Length..], json.RootElement.Clone()));
            (status, body) = (200, "{}");
        }
        else if (path is "/oauth/v1/generate" or "/collection/token/" or "/disbursement/token/")
        {
            (status, body) = (200, """{"access_token":"token","expires_in":3600}""");
        }
        context.Response.StatusCode = status;
        await context.Response.WriteAsync(body);
    }
}
