using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A node that offers Lightning, and simulated wallets, for a class of tests.</summary>
public class LightningHouse : IAsyncLifetime
{
    internal PortalNode Portal { get; private set; } = null!;

    internal WalletPeer Peer { get; private set; } = null!;

    internal DemoClock? Clock { get; init; }

    public async ValueTask InitializeAsync()
    {
        Peer = await WalletPeer.StartAsync();
        Portal = await PortalNode.StartAsync(WithLightning, clock: Clock);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in ((IAsyncDisposable?[])[Portal, Peer]).OfType<IAsyncDisposable>())
            await part.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    internal static NodeSettings WithLightning(NodeSettings usual) => (usual with { AsksLoopback = true })
        .With(new LightningSettings("regtest") { AnswerWithin = TimeSpan.FromMinutes(1) });
}
