using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>What tests of payouts with the peers of Bitcoin and Lightning share.</summary>
internal static class RealRails
{
    public static NodeSettings WithBothRails(this RegtestChain chain, NodeSettings usual) =>
        (usual with { AsksLoopback = true }).With(chain.Settings).With(new LightningSettings("regtest"));

    /// <summary>What the last blocks have paid to an address, in satoshi.</summary>
    public static async Task<List<long>> CoinsAtAsync(this RegtestChain chain, string address)
    {
        var (paid, tip) = (new List<long>(), (await chain.AskAsync("getblockcount")).GetInt32());
        for (var height = tip - 30; height <= tip; height++)
        {
            var block = await chain.AskAsync("getblock", await chain.AskAsync("getblockhash", height), 0);
            paid.AddRange(from transaction in NBitcoin.Block.Parse($"{block}", NBitcoin.Network.RegTest).Transactions
                          from coin in transaction.Outputs
                          where coin.ScriptPubKey == BitcoinNetwork.Regtest.ScriptOf(address)
                          select coin.Value.Satoshi);
        }
        return paid;
    }

    /// <summary>On a shared node, the wallets of earlier tests would go on being read.</summary>
    public static Task PauseWalletsAsync(this Gate gate) => gate.Get<AccountsStore>()
        .ChangeAsync(db => db.Wallets.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsPaused, true)));

    /// <summary>The same organization on another node.</summary>
    public static WalletOffice On(this WalletOffice office, Gate gate) =>
        office with { Lender = new(gate, office.Tenant) };

    /// <summary>A new organization on the same node, as if restored from a backup that has no wallet.</summary>
    public static async Task<WalletOffice> RestoredNeighbourAsync(this WalletOffice office)
    {
        var (other, now) = (await WalletOffice.FoundAsync(office.Gate), office.Gate.Node.Now);
        await office.Gate.Get<AccountsStore>()
            .DoAsync(db => RestoredWallets.From.MoveAsync(db, other.Tenant, null, now));
        return other;
    }

    public static async Task<List<string>> UnknownAsync(this WalletOffice office) =>
        [.. (await office.AskAsync(new ListUnknownSpends())).Edges.Select(edge => edge.Node.Proof)];

    /// <summary>The search for a restored wallet's coins takes several polls.</summary>
    public static Task ListsOldCoinsAsync(this WalletOffice office) => Wait.UntilAsync(async () =>
    {
        await office.PollAsync();
        return (await office.UnknownAsync())
            .Exists(proof => proof.EndsWith(UnknownSpend.OldCoins, StringComparison.Ordinal));
    });

    public static Task ConnectAsync(this WalletOffice office, SimWallet wallet) => office.ConnectAsync("LIGHTNING",
        new() { ["connection"] = wallet.Connection, ["payoutsUpTo"] = "100000", ["payoutsPerDay"] = "500000" });

    public static async Task<PaymentView> WaitingAsync(this WalletOffice office, PaymentRail rail, string target) =>
        await office.DoAsync(new AddDisbursement((await office.SignedAsync(60_000, new(rail, target))).Key));

    /// <summary>The first admin says that a payout without a preimage was paid.</summary>
    /// <returns>What the second one sends.</returns>
    public static async Task<SettlePayout> ProposePaidAsync(this WalletOffice office, PaymentKey key)
    {
        await office.SettleAsync();
        var settle = new SettlePayout(
            key, (await office.AskAsync(new FindPayout(key)))!.Proof ?? Assert.Single(await office.UnknownAsync()));
        await office.DoAsync(settle);
        return settle;
    }

    /// <summary>Reads the rails, and does all that is due.</summary>
    public static async Task SettleAsync(this WalletOffice office)
    {
        await office.PollAsync();
        await office.Gate.Get<PayoutJob>().RunNowAsync(office.Tenant).WaitAsync(TimeSpan.FromSeconds(90));
    }
}
