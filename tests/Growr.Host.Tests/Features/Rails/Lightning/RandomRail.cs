using System.Collections.Concurrent;
using System.Numerics;
using Growr.Actors.Common;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Outbound;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>The real Lightning adapter on a <see cref="RandomWallet"/> for each organization.</summary>
internal sealed class RandomRail(OutsideWeb web, TimeProvider clock) : MemoryRail(Provider, PaymentRail.Lightning)
{
    public const string Provider = "INVOICES";

    public ConcurrentDictionary<TenantId, RandomWallet> Wallets { get; } = [];

    public override IWatched Open(Wallet wallet) => new WithPayee(
        new(Wallets[wallet.Tenant], "regtest", InvoiceChecks.MarkOf(wallet.Tenant), web, clock),
        Wallets[wallet.Tenant]);

    /// <summary>Any target gives a new invoice each time, as a Lightning address does.</summary>
    private sealed class WithPayee(LightningWallet real, RandomWallet random)
        : IWatched, IPayingByInvoice, IHasBalance, IDisposable
    {
        public long PayoutsUpTo => int.MaxValue;
        public long PayoutsPerDay => int.MaxValue;
        public IReadOnlyList<string> Tokens => real.Tokens;
        public TimeSpan BalanceEvery => real.BalanceEvery;
        public bool IsBehind => real.IsBehind;

        public Task<Dictionary<string, BigInteger>> BalanceAsync(
            IReadOnlyList<string> addresses, long? height, CancellationToken stop) =>
            real.BalanceAsync(addresses, height, stop);

        public string? TargetOf(string typed) => typed;

        public Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop) =>
            real.PrepareAsync(wish with { Target = random.PayeeInvoice(wish.Sat) }, stop);

        public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) => real.PlaceAsync(wish, stop);

        public Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop) => real.WatchAsync(watch, stop);

        public string RequestFor(string invoice, long feeSatMax) => real.RequestFor(invoice, feeSatMax);

        public Task<InvoiceNews> PayAsync(string invoice, string request, CancellationToken stop) =>
            real.PayAsync(invoice, request, stop);

        public Task<InvoiceNews?> LateAnswerAsync(string invoice, string request, CancellationToken stop) =>
            real.LateAnswerAsync(invoice, request, stop);

        public Task<InvoiceNews> LookUpAsync(string invoice, CancellationToken stop) => real.LookUpAsync(invoice, stop);

        public void Dispose() => real.Dispose();
    }
}
