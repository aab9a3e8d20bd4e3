using System.Numerics;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Balances;

/// <summary>Adds up the transactions of a wallet that are booked, or listed for an admin.</summary>
internal sealed class ListedMoney(AccountsStore store, SpendingStore payouts)
{
    public async Task<Dictionary<string, ListedSums>> OfAsync(Wallet wallet)
    {
        // Payouts are read first, so one that ends meanwhile is among the spends.
        var open = (await payouts.PayoutsAsync(new(wallet.Tenant, wallet.Kind), row => row.IsListed))
            .Select(one => one.View).Where(one => one.IsOpen() && one.Manner() == PayoutManner.Invoice).ToList();
        var (came, left) = await store.DoAsync(async db => (await CameAsync(db, wallet), await LeftAsync(db, wallet)));
        var underWaySat = open.Sum(one => SetAsideFor(one.Drafts[0])) + left
            .Where(one => wallet.Kind.HasInvoices && one.MayBeCopy)
            .Aggregate(BigInteger.Zero, (sum, one) => sum + BalanceRow.Number(one.Units) + one.FeeSat);
        var sent = left.ToLookup(one => SpendMatching.TransactionOf(one.Proof));
        // A chain lists what the wallet sends to a watched address only as money that came.
        left.AddRange(came.Where(one => !wallet.Kind.HasInvoices
            && sent[SpendMatching.TransactionOf(one.Proof)] is var same && same.Any()
            && !same.Any(spend => (spend.Proof, spend.Units) == (one.Proof, one.Units))));
        came.RemoveAll(one => one.IsElsewhere);
        // Each output of a transaction names its whole fee.
        var feeSat = sent.Sum(same => same.Max(one => one.FeeSat));
        return wallet.Kind.Tokens.ToDictionary(token => token.Name, token =>
        {
            var sat = token.IsDollar ? 0 : BigInteger.Pow(10, token.Digits - TokenAmount.BitcoinDigits);
            return new ListedSums(Sum(came, token), Sum(left, token) + (feeSat * sat), underWaySat * sat,
                RoundedSatMax * sat * (came.Count + left.Count))
            {
                InFlight = Sum(left.FindAll(one => open.Exists(payout => payout.Drafts[0].Proof == one.Proof)), token),
            };
        });
    }

    /// <summary>What had come by a row's last reading and was found later, such as RBTC from a contract.</summary>
    public static async Task<BigInteger> LateAsync(AccountsDb db, BalanceRow last) =>
        (await db.SightingsOf(new(last.TenantId))
            .Where(row => row.Provider == last.Provider && row.Token == last.Token && row.IsUnsure
                && row.State < SightState.Gone && row.At <= last.ReadAt && row.SeenAt > last.ReadAt)
            .Select(row => row.Units).ToListAsync())
        .Aggregate(BigInteger.Zero, (sum, units) => sum + BalanceRow.Number(units));

    private static Task<List<Moved>> CameAsync(AccountsDb db, Wallet wallet)
    {
        var (tenant, provider, number) = (wallet.Tenant.Value, wallet.Kind.Name, wallet.Number);
        // Typed addresses on a chain, and the invoices of former wallets, are not part of the balance.
        var elsewhere = db.Places.Where(place => place.TenantId == tenant && place.Provider == provider
            && (number == 0 ? place.Wallet == 0 : place.Wallet != number));
        return db.SightingsOf(wallet.Tenant)
            .Where(row => row.Provider == provider && row.State != SightState.Gone && row.State != SightState.Missing)
            .Select(row => new Moved(row.Proof, row.Token, row.Units, 0, elsewhere.Any(one => one.Place == row.Place)))
            .ToListAsync();
    }

    private static Task<List<Moved>> LeftAsync(AccountsDb db, Wallet wallet) => db.Spends
        .Where(row => row.TenantId == wallet.Tenant.Value && row.Provider == wallet.Kind.Name && !row.IsGone)
        .Select(row => new Moved(row.Proof, row.Token, row.Units, row.FeeSat, false)
        {
            MayBeCopy = row.IsNew && (row.Origin == SpendOrigin.Answer || row.Origin == SpendOrigin.ListWithoutHash),
        }).ToListAsync();

    // A wallet may keep back more for the fee than the node has allowed, until the payment has ended.
    private static long SetAsideFor(PayoutDraft draft) =>
        ((long)draft.Tokens.Count() * (100 + ReservePercent) / 100) + draft.FeeSat;

    private static BigInteger Sum(List<Moved> all, RailToken token) => all.Where(one => one.Token == token.Name)
        .Aggregate(BigInteger.Zero, (sum, one) => sum + BalanceRow.Number(one.Units));

    private sealed record Moved(string Proof, string Token, string Units, long FeeSat, bool IsElsewhere)
    {
        /// <summary>True until <see cref="SpendCopies"/> has looked whether another entry is this payment.</summary>
        public bool MayBeCopy { get; init; }
    }

    // One for the amount, and one for its fee.
    private const int RoundedSatMax = 2;
    private const int ReservePercent = 5;
}
