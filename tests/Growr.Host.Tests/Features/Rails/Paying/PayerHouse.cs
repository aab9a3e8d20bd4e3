using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rates;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Features.Rails.Paying;

/// <summary>A lender with wallets on a chain and on Lightning, and a fund whose node has neither.</summary>
public sealed class PayerHouse : IAsyncLifetime
{
    private WalletPeer? _peer;
    private WebhookInbox? _rates;

    internal RegtestChain Chain { get; } = new();

    internal TwoNodes Nodes { get; } = new() { Round = TimeSpan.FromSeconds(2) };

    internal WalletOffice Office { get; private set; } = null!;

    internal SimWallet Sim { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        await Chain.InitializeAsync();
        Sim = await (_peer = await WalletPeer.StartAsync()).WalletAsync();
        var explorers = new Explorers(new() { ["BITCOIN"] = "https://chain.example/{tx}" });
        Nodes.LenderSettings = usual => LightningHouse.WithLightning(usual).With(Chain.Settings).With(explorers);
        (_rates = await WebhookInbox.OpenAsync()).Answer = (_, http) => http.WriteAsync(RateSourceTests.Answer);
        Nodes.FundSettings = usual =>
            usual.With(new LightningSettings("regtest")).With(explorers).With(RateSourceTests.At(_rates));
        await Nodes.OfferAsync();
        Office = await WalletOffice.FoundAsync(Nodes.Lender.Gate);
        await Office.ConnectAsync("BITCOIN", new(await Chain.Wallet.SettingsAsync("payers")));
        await Office.ConnectAsync("LIGHTNING", new() { ["connection"] = Sim.Connection });
    }

    internal async Task MineAsync(int blocks)
    {
        await Chain.MineAsync(blocks);
        await Office.PollAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in ((IAsyncDisposable?[])[Nodes, _rates, _peer, Chain]).OfType<IAsyncDisposable>())
            await part.DisposeAsync();
    }
}
