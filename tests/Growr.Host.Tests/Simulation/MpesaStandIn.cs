using System.Collections.Concurrent;
using System.Net;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Simulation;

/// <summary>Accepts every request, and counts each organization's orders to pay. Moves report the results.</summary>
internal sealed class MpesaStandIn : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _paths = [];
    private WebApplication _app = null!;

    public string Url => _app.Urls.First();

    public int PayoutsOf(TenantId tenant) => _paths.Count(path => path == $"/{tenant}/mpesa/b2c/v3/paymentrequest");

    public Task StartAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _app = builder.Build();
        _app.Run(http =>
        {
            // The node tries its keys with an empty order.
            if (http.Request.ContentLength != "{}".Length)
                _paths.Enqueue(http.Request.Path);
            return http.Response.WriteAsync("""{"access_token": "token", "expires_in": "3599", "ResponseCode": "0"}""");
        });
        return _app.StartAsync();
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();
}
