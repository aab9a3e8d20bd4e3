using System.Text.Json;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Demo;
using Growr.Node.Outbound;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>One process of simulated wallets for a class of tests.</summary>
public sealed class SharedWallets : IAsyncLifetime
{
    internal WalletPeer Peer { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Peer = await WalletPeer.StartAsync();

    public ValueTask DisposeAsync() => Peer.DisposeAsync();
}

/// <summary>Gives each test the adapter and a simulated wallet, without a node.</summary>
public abstract class WalletBench(SharedWallets wallets) : IAsyncLifetime, IClassFixture<SharedWallets>
{
    private readonly OutsideWeb _web = new(isLoopbackAllowed: true);
    private string? _cursor;

    internal static DateTimeOffset Start => new(2026, 1, 12, 1, 0, 0, TimeSpan.Zero);
    internal static string Mark => InvoiceChecks.MarkOf(new("ahero"));
    internal DemoClock Clock { get; } = new(Start);
    internal Dictionary<string, WatchedPlace> Places { get; } = [];
    internal SimWallet Sim { get; private set; } = null!;
    internal LightningWallet Wallet { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Sim = await wallets.Peer.WalletAsync();
        Wallet = Open(Sim.Connection);
    }

    public ValueTask DisposeAsync()
    {
        Wallet.Dispose();
        _web.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    internal static JsonElement Json(string text) => JsonSerializer.Deserialize<JsonElement>(text.Replace('\'', '"'));

    internal LightningWallet Open(string connection, double seconds = 30, WalletTraits? traits = null) =>
        new(ClientOf(connection, seconds), "regtest", Mark, _web, Clock) { Traits = traits ?? new() };

    internal NwcClient ClientOf(string connection, double seconds = 30) =>
        new(NwcLink.Read(connection, _web)!, _web, Clock, TimeSpan.FromSeconds(seconds));

    /// <summary>The adapter forgets all that is not in the cursor.</summary>
    internal void Restart()
    {
        Wallet.Dispose();
        Wallet = Open(Sim.Connection);
    }

    /// <summary>A watched invoice for 5,000 sat.</summary>
    internal async Task<PayPlace> InvoiceAsync(string? hashedText = null)
    {
        var wish = new PlaceWish(Branch.Loans, 0) { Units = "5000", Lifetime = TimeSpan.FromHours(1) };
        var place = (await Wallet.PlaceAsync(wish with { HashedText = hashedText }, default))!;
        Places[place.Place] = default;
        return place;
    }

    internal Task<InvoiceNews> PayAsync(string invoice) =>
        Wallet.PayAsync(invoice, Wallet.RequestFor(invoice, feeSatMax: 50), default);

    /// <summary>Reads up to the present, or only the first portion.</summary>
    internal async Task<List<Sighting>> PollAsync(DateTimeOffset? restoredFrom = null, bool isCut = false)
    {
        var sighted = (await Wallet.WatchAsync(new(_cursor, Start, Places) { RestoredFrom = restoredFrom }, default))!;
        _cursor = sighted.Cursor;
        return [.. sighted.News, .. sighted.HasMore && !isCut ? await PollAsync(restoredFrom) : []];
    }
}
