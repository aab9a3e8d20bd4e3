using Growr.Features.Core;
using Growr.Features.Nostr;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Relays;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Nostr;

/// <summary>A node with its relay, a relay of strangers, and Lightning wallets.</summary>
public sealed class NostrHouse : IAsyncLifetime
{
    internal PortalNode Portal { get; private set; } = null!;
    internal TestRelay Relay { get; private set; } = null!;
    internal TestRelay Elsewhere { get; private set; } = null!;
    internal WalletPeer Wallets { get; private set; } = null!;
    internal HttpClient Http { get; } = new(new SocketsHttpHandler { UseProxy = false });
    internal Func<NodeSettings, NodeSettings> Changed { get; set; } = usual => usual;

    internal int Founded { get; set; }

    internal Gate Gate => Portal.Api.Gate;

    public async ValueTask InitializeAsync()
    {
        (Relay, Elsewhere) = (await TestRelay.StartAsync(), await TestRelay.StartAsync());
        Wallets = await WalletPeer.StartAsync();
        await StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        foreach (var part in ((IAsyncDisposable?[])[Portal, Relay, Elsewhere, Wallets]).OfType<IAsyncDisposable>())
            await part.DisposeAsync();
    }

    internal async Task StopAsync()
    {
        await Portal.DisposeAsync();
        Portal = null!;
    }

    /// <summary>For a house whose <see cref="Changed"/> names a folder.</summary>
    internal async Task RestartAsync(Func<Task>? meanwhile = null)
    {
        var now = Portal.Clock.GetUtcNow();
        await StopAsync();
        await (meanwhile?.Invoke() ?? Task.CompletedTask);
        await StartAsync();
        Portal.Clock.Advance(now.AddMinutes(1) - Portal.Clock.GetUtcNow());
    }

    // A request that waits for a stalling relay would outlast its test.
    internal NodeSettings OnNostr(NodeSettings usual) =>
        (usual with { AsksLoopback = true, PublicUrl = "https://coop.example" }).With(new LightningSettings("regtest"))
            .With(new NostrSettings([Relay.Url]) { Patience = TimeSpan.FromMinutes(10) });

    private async Task StartAsync() => Portal = await PortalNode.StartAsync(usual => Changed(OnNostr(usual)));
}

[CollectionDefinition, Requires(Need.Node)]
public sealed class OnNostr : ICollectionFixture<NostrHouse>;
