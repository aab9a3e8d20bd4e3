using Growr.Node.Hosting;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Core;

/// <summary>The services of a node without HTTP, for clients in this process. They end before the node does.</summary>
internal sealed class LocalServices : IAsyncDisposable
{
    private readonly IHost _host;

    private LocalServices(IHost host) => _host = host;

    public Gate Gate => _host.Services.Get<Gate>();

    /// <inheritdoc cref="FeatureServices.AddFeatures"/>
    public static async Task<LocalServices> StartAsync(GrowrNode node, TextWriter log)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddFeatures(node, log);
        var services = new LocalServices(builder.Build());
        try
        {
            await services._host.StartAsync();
            return services;
        }
        catch
        {
            await services.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await using ((IAsyncDisposable)_host)
            await _host.StopAsync();
    }
}
