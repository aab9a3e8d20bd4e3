using Growr.Features.Rails.Watching;
using Growr.Host.Run;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>A node with two rails in memory, for a class of tests. It starts when the first one needs it.</summary>
public sealed class WalletHouse : IAsyncDisposable
{
    private static readonly NodeFeatures WithRails =
        new([.. Composition.Features.Assemblies, typeof(MemoryRail).Assembly]);

    internal MemoryRails Rails { get; init; } = new();

    internal Func<NodeSettings, NodeSettings> Changed { get; init; } = usual => usual;

    internal PortalNode Portal { get; private set; } = null!;

    internal async Task<PortalNode> StartAsync() => Portal ??= await PortalNode.StartAsync(
        usual => Changed(usual.With(Rails).With(new Explorers(new() { ["CHAIN"] = "https://chain.example/{tx}" }))),
        WithRails);

    /// <summary>A new organization without wallets.</summary>
    internal async Task<WalletOffice> OfficeAsync(string currency = "SAT") =>
        await WalletOffice.FoundAsync((await StartAsync()).Api.Gate, currency);

    public async ValueTask DisposeAsync()
    {
        if (Portal is not null)
            await Portal.DisposeAsync();
        Portal = null!;
    }
}
