using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>A node on the tests' chain, with the real clock. It starts when the first test needs it.</summary>
public sealed class BitcoinHouse(RegtestChain regtest) : IAsyncDisposable
{
    public const string Rail = "BITCOIN";

    private readonly TestFolder _folder = new();
    private GrowrNode? _node;
    private ApiServer? _api;

    internal string Folder => _folder.Path;

    /// <summary>A proxy in front of the chain node; null for none.</summary>
    internal Uri? Rpc { get; init; }

    internal TestLog Log { get; } = new();

    internal async Task<ApiServer> StartAsync()
    {
        _node ??= await OwnNode.StartAsync(
            new NodeSettings { DataFolder = Folder, Http = new(System.Net.IPAddress.Loopback, 0), Log = Log }
                .With(regtest.Settings with { Rpc = Rpc ?? regtest.Settings.Rpc }));
        return _api ??= await ApiServer.StartAsync(_node, _node.Settings.Http!);
    }

    /// <summary>A new organization with a project in SAT. Its ID is the seed of its wallet.</summary>
    internal async Task<WalletOffice> OfficeAsync()
    {
        var gate = (await StartAsync()).Gate;
        await gate.PauseWalletsAsync();
        var office = await WalletOffice.FoundAsync(gate);
        var (wallet, seed) = (regtest.Wallet, office.Tenant.Value);
        var proposed = await office.DoAsync(new ConnectRail(
            Rail, null, [.. (await wallet.SettingsAsync(seed)).Select(one => new RailSetting(one.Key, one.Value))]));
        await office.DoAsync(new ConfirmRail(Rail, proposed.Wallet!.Proposal!.Id,
            await wallet.AddressAsync(seed, 0), await wallet.AddressAsync(seed, 1)), office.Lender.SecondAdmin);
        return office;
    }

    internal async Task StopAsync()
    {
        if (_api is not null) await _api.DisposeAsync();
        if (_node is not null) await _node.DisposeAsync();
        (_api, _node) = (null, null);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Dispose();
    }
}
