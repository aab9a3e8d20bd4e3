using Growr.Node.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace Growr.Web.Http;

/// <summary>The figures of this process as Prometheus reads them, at a place of their own: who may see them is not who may use the API.</summary>
internal sealed class MetricsServer : IAsyncDisposable
{
    public const string Path = "/metrics";

    private readonly WebApplication _app;
    private readonly MeterProvider _meters;

    private MetricsServer(WebApplication app, MeterProvider meters) => (_app, _meters) = (app, meters);

    public NodeMetrics Node { get; } = new();

    /// <summary>Where they are.</summary>
    public Uri Endpoint => new($"{_app.Services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.First()}{Path}");

    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<MetricsServer> StartAsync(MetricsSettings settings)
    {
        var meters = Sdk.CreateMeterProviderBuilder().AddMeter("Growr.*").AddPrometheusExporter().Build();
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>().AddOptions();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(settings.At, listen =>
            {
                listen.Protocols = HttpProtocols.Http1;
                listen.Use(KnownProxies.Only(settings.Collectors));
            });
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxConcurrentConnections = ConnectionsMax;
        });
        var app = builder.Build();
        var server = new MetricsServer(app, meters);
        app.Use(async (http, next) =>
        {
            await server.Node.RefreshAsync();
            await next(http);
        });
        app.UseOpenTelemetryPrometheusScrapingEndpoint(meters, predicate: null, Path, configureBranchedPipeline: null, optionsName: null);
        try
        {
            await app.StartAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _meters.Dispose();
        Node.Dispose();
    }

    private const int ConnectionsMax = 20;
}
