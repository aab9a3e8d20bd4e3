using System.Collections.Concurrent;
using System.Numerics;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>A rail in memory that pays. A PSBT or an invoice is the sighting that it would lead to.</summary>
internal sealed class PayingRail(string name, PaymentRail rail) : MemoryRail(name, rail), IHasTargets
{
    public const string BySignature = "signing";
    public const string OfAnotherNetwork = "0xff00000000000000000000000000000000000001";

    private readonly ConcurrentDictionary<TenantId, Outside> _outside = [];

    public static MemoryRails Both =>
        new(new PayingRail("CHAIN", PaymentRail.Rootstock), new PayingRail("INVOICES", PaymentRail.Lightning));

    public static Sighting SightingOf(string text) =>
        JsonSerializer.Deserialize<Sighting>(Convert.FromBase64String(text))!;

    public Outside Of(TenantId tenant) => _outside.GetOrAdd(tenant, _ => new());

    public string? TargetOf(string typed) => typed == OfAnotherNetwork ? null : AddressOf(typed);

    public override IWatched Open(Wallet wallet) => HasInvoices ? new Hot(this, wallet)
        : wallet.Settings.Values.Any(key => key.StartsWith(BySignature, StringComparison.Ordinal))
            ? new Cold(this, wallet)
        : new Plain(this, wallet);

    /// <summary>What happens beyond the node of one organization.</summary>
    internal sealed class Outside
    {
        public ConcurrentQueue<Sighting> Spends { get; } = [];

        /// <summary>Each broadcast, and each request to pay.</summary>
        public ConcurrentQueue<Sighting> Sent { get; } = [];

        public InvoiceNews Answer { get; set; } = new(InvoiceState.Paid, FeeSat: 3);

        public string? Trouble { get; set; }
        public bool HasUnreadSpends { get; set; }
        public bool IsBehind { get; set; }
        public string? Hash { get; set; }

        /// <summary>Null while the wallet does not tell it.</summary>
        public long? BalanceSat { get; set; }

        public TimeProvider Clock { get; set; } = TimeProvider.System;
    }

    private class Plain(PayingRail rail, Wallet wallet) : IWatched, IPaying, IHasBalance
    {
        public IReadOnlyList<string> Tokens => ["BTC", "DOC"];

        protected Outside Outside => rail.Of(wallet.Tenant);

        public string? TargetOf(string typed) => rail.TargetOf(typed);

        public TimeSpan BalanceEvery => TimeSpan.FromDays(1);

        public bool IsBehind => Outside.IsBehind;

        public Task<Dictionary<string, BigInteger>> BalanceAsync(
            IReadOnlyList<string> addresses, long? height, CancellationToken stop) =>
            Task.FromResult<Dictionary<string, BigInteger>>(
                Outside.BalanceSat is { } sat ? new() { ["BTC"] = sat } : []);

        public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) =>
            new Adapter(rail, wallet).PlaceAsync(wish, stop);

        public Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop)
        {
            var (all, read) = (Outside.Spends.ToArray(), int.TryParse(watch.Cursor, out var count) ? count : 0);
            return Task.FromResult<Sighted?>(new($"{all.Length}", all[read..])
            {
                Trouble = Outside.Trouble,
                Height = all.Length + 1,
                HasUnreadSpends = Outside.HasUnreadSpends,
            });
        }

        // It takes a moment, in which another payout could be prepared.
        protected async Task<Answer<Prepared>> PreparedAsync(Sighting seen, int others = 0)
        {
            await Task.Delay(20);
            return new Prepared(Convert.ToBase64String(JsonSerializer.SerializeToUtf8Bytes(seen)), seen.Proof)
            {
                OtherProofs = [.. Enumerable.Range(1, others).Select(at => $"{seen.Proof.Split(':')[0]}:{at}")],
                Inputs = seen.Inputs,
                FeeSat = seen.FeeSat,
                Until = Outside.Clock.GetUtcNow().AddHours(2),
            };
        }
    }

    private sealed class Cold(PayingRail rail, Wallet wallet) : Plain(rail, wallet), IPayingBySignature
    {
        public Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop) =>
            PreparedAsync(Payment(wish.Target, wish.Sat) with
            {
                IsOut = true,
                FeeSat = 141 * (wish.FeeRate ?? 1),
                Inputs = wish.Replaces is { } earlier ? SightingOf(earlier).Inputs
                    : [Enumerable.Range(0, 99).Select(one => $"coin:{one}").Except(wish.Reserved).First()],
            }, wish.Others.Count);

        public Answer<string> Finish(string prepared, string signed) => signed == prepared
            ? signed
            : RefusedError.Invalid("psbt", "This is too large for a signed transaction.").Refusal;

        public Task<bool> HasCoinsFromAsync(long height, long tipHeight) => Task.FromResult(true);

        public Task<string?> BroadcastAsync(string finished, CancellationToken stop)
        {
            Outside.Sent.Enqueue(SightingOf(finished));
            return Task.FromResult<string?>(null);
        }
    }

    private sealed class Hot(PayingRail rail, Wallet wallet) : Plain(rail, wallet), IPayingByInvoice
    {
        public long PayoutsUpTo => 70_000;

        public long PayoutsPerDay => 150_000;

        public Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop) =>
            PreparedAsync(new(Outside.Hash ?? NewHash(), "", "BTC", $"{wish.Sat}", 1, IsOut: true));

        public string RequestFor(string invoice, long feeSatMax) => NewHash();

        public Task<InvoiceNews> PayAsync(string invoice, string request, CancellationToken stop)
        {
            Outside.Sent.Enqueue(SightingOf(invoice));
            return LookUpAsync(invoice, stop);
        }

        public Task<InvoiceNews> LookUpAsync(string invoice, CancellationToken stop) => Task.FromResult(
            Outside.Sent.Any(one => one.Proof == SightingOf(invoice).Proof) ? Outside.Answer
                : new(InvoiceState.Unknown));
    }
}
