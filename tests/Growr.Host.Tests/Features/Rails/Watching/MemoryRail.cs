using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;
using Growr.Node.Running;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Host.Tests.Features.Rails.Watching;

/// <summary>A chain or a Lightning wallet without a network. Its cursor counts the sightings that it has told.
/// </summary>
internal class MemoryRail(string name, PaymentRail rail) : IWatchedRail
{
    private ImmutableList<Sighting> _told = [];

    public string Name => name;
    public string Title => $"{rail}";
    public PaymentRail Rail => rail;
    public bool IsOffered { get; init; } = true;
    public bool HasInvoices => rail == PaymentRail.Lightning;
    public IReadOnlyList<ProviderSetting> Settings => [new(HasInvoices ? "connection" : "xpub", HasInvoices)];
    public IReadOnlyList<RailToken> Tokens { get; } = [new("BTC", 8) { UnitsMin = 10 }, new("DOC", 18, IsDollar: true)];

    /// <summary>Runs at the start of each poll of an organization. It can stall or throw.</summary>
    public ConcurrentDictionary<TenantId, Func<Watch, Task>> OnPoll { get; } = [];

    /// <summary>Runs once, while this address is derived.</summary>
    public ConcurrentDictionary<string, Func<Task>> OnAddress { get; } = [];

    /// <summary>Hashes for the next invoices, instead of random ones.</summary>
    public ConcurrentQueue<string> NextInvoices { get; } = [];

    public static string AddressAt(string key, Branch branch, int number) =>
        $"0x{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{key}/{branch}/{number}")))[..40]}";

    public static string NewHash() => RandomNumberGenerator.GetHexString(64, lowercase: true);

    /// <summary>A confirmed payment that is not told yet.</summary>
    public static Sighting Payment(string place, object units, string token = "BTC") =>
        new($"{NewHash()}:0", place, token, $"{units}", 3);

    public void Tell(Sighting seen) => ImmutableInterlocked.Update(ref _told, told => told.Add(seen));

    /// <summary>It leaves the chain, and nobody is told.</summary>
    public void Lose(Sighting seen) => ImmutableInterlocked.Update(
        ref _told, told => told.ConvertAll(one => one.Proof == seen.Proof ? one with { Place = "" } : one));

    public string? AddressOf(string typed) => typed.Length == 42 ? typed.ToLowerInvariant() : null;

    public string? UriOf(string place, string units) => $"memory:{place}?units={units}";

    public int ConfirmationsFor(string token, string units) => HasInvoices ? 1 : 3;

    public Task<WalletCheck> CheckAsync(IReadOnlyDictionary<string, string> settings, CancellationToken stop) =>
        Task.FromResult(new WalletCheck(settings.Values.First(), Enum.GetValues<Branch>().Where(_ => !HasInvoices)
            .ToDictionary(one => one, one => AddressAt(settings.Values.First(), one, 0))));

    public virtual IWatched Open(Wallet wallet) => new Adapter(this, wallet);

    internal sealed class Adapter(MemoryRail rail, Wallet wallet) : IWatched
    {
        /// <summary>An invoice is its own hash.</summary>
        public async Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop)
        {
            if (rail.HasInvoices && (rail.NextInvoices.TryDequeue(out var next) ? next : NewHash()) is var hash)
                return new(hash, hash);
            var address = AddressAt(wallet.Settings.Values.First(), wish.Branch, wish.Number);
            if (rail.OnAddress.TryRemove(address, out var meanwhile))
                await meanwhile();
            return new(address);
        }

        public async Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop)
        {
            if (rail.OnPoll.TryGetValue(wallet.Tenant, out var first))
                await first(watch);
            var (told, read) = (rail._told, int.TryParse(watch.Cursor, out var count) ? count : 0);
            var news = told.Skip(read).Where(one => one.IsOut || watch.Places.ContainsKey(one.Place));
            return new($"{told.Count}", [.. news]) { Height = rail.HasInvoices ? null : told.Count };
        }
    }
}

/// <summary>Settings with which a node offers two rails in memory.</summary>
internal sealed record MemoryRails(MemoryRail Chain, MemoryRail Invoices)
{
    public MemoryRails() : this(new("CHAIN", PaymentRail.Rootstock), new("INVOICES", PaymentRail.Lightning)) { }
}

internal sealed class MemoryRailsFeature : IFeature
{
    public void AddTo(NodeBuilder node) =>
        node.Add(Rail(rails => rails.Chain)).Add(Rail(rails => rails.Invoices)).CapitalListener<HeardCapital>();

    private static ServiceDescriptor Rail(Func<MemoryRails, MemoryRail> pick) =>
        ServiceDescriptor.Singleton<IWatchedRail>(services =>
            services.Get<GrowrNode>().Settings.Find<MemoryRails>() is { } rails
                ? pick(rails)
                : new("OFF", PaymentRail.Bitcoin) { IsOffered = false });
}

internal sealed class HeardCapital : ICapitalListener
{
    public ConcurrentDictionary<string, BookedCapital> ByPlace { get; } = [];

    public string? FailsAt { get; set; }

    public Task HearAsync(BookedCapital capital, CancellationToken stop) => capital.Place == FailsAt
        ? throw new InvalidOperationException("It fails.")
        : Task.FromResult(ByPlace[capital.Place] = capital);
}
