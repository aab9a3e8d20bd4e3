using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A node that offers Lightning, and simulated wallets, for a class of tests.</summary>
public class LightningHouse : IAsyncLifetime
{
    // Each day that a story skips is closed for all organizations of its node.
    private const int OfficesPerNode = 30;

    private int _offices;

    internal PortalNode Portal { get; private set; } = null!;

    internal WalletPeer Peer { get; private set; } = null!;

    internal Func<DemoClock?> NewClock { get; init; } = () => null;

    public async ValueTask InitializeAsync()
    {
        Peer = await WalletPeer.StartAsync();
        Portal = await PortalNode.StartAsync(WithLightning, clock: NewClock());
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in ((IAsyncDisposable?[])[Portal, Peer]).OfType<IAsyncDisposable>())
            await part.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    internal async Task<LightningOffice> OfficeAsync(string? profile)
    {
        if (++_offices % OfficesPerNode == 0)
        {
            await Portal.DisposeAsync();
            Portal = await PortalNode.StartAsync(WithLightning, clock: NewClock());
        }
        return await LightningOffice.FoundAsync(Portal, Peer, profile);
    }

    internal static NodeSettings WithLightning(NodeSettings usual) => (usual with { AsksLoopback = true })
        .With(new LightningSettings("regtest") { AnswerWithin = TimeSpan.FromMinutes(1) });
}
