using System.Net;
using Growr.Node.Clustering;
using Growr.Web.Api;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Web.Http.Forwarding;

/// <summary>
/// Where a member of a cluster takes the requests that other members pass on. A server of its own, because its clients
/// are trusted: they have counted and limited the requests, and cut off who is slow.
/// </summary>
internal sealed class ClusterListener : IAsyncDisposable
{
    private readonly WebApplication _app;

    private ClusterListener(WebApplication app) => _app = app;

    public Uri Address =>
        new(_app.Services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>()
            .Addresses.First());

    /// <exception cref="IOException">The port is taken.</exception>
    /// <exception cref="UserError">Others than this machine could reach it without TLS.</exception>
    public static async Task<ClusterListener> OpenAsync(
        IPEndPoint at, MemberTls? tls, Action<IApplicationBuilder> serve)
    {
        if (tls is null && !IPAddress.IsLoopback(at.Address))
            throw new UserError(
                $"Members on several machines pass requests on over TLS only. To listen on {at}, give this member a "
                    + $"certificate, its key and the authority of the members, or use 127.0.0.1:{at.Port}.",
                UserError.Usage
            );
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>().AddRoutingCore();
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(at, listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                if (tls is not null)
                    listen.UseHttps(
                        new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(tls.AsServer()) }
                    );
            });
            kestrel.AddServerHeader = false;
            Widen(kestrel.Limits);
        });
        var app = builder.Build();
        serve(app);
        await app.StartAsync();
        return new ClusterListener(app);
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
    }

    /// <summary>
    /// Many clients share a connection, and whatever Kestrel objects to in HTTP/2 can end it for all of them. So what
    /// any client can do within the limits of the first member is within these, too.
    /// </summary>
    private static void Widen(KestrelServerLimits limits)
    {
        limits.MinRequestBodyDataRate = limits.MinResponseDataRate = null;
        limits.MaxRequestBodySize = GraphQLRequest.BodyBytesMax;
        limits.MaxRequestHeaderCount *= 2;
        limits.MaxRequestHeadersTotalSize *= 2;
        limits.Http2.MaxRequestHeaderFieldSize = limits.MaxRequestHeadersTotalSize;
        limits.Http2.KeepAlivePingDelay = TimeSpan.FromSeconds(10);
    }
}
