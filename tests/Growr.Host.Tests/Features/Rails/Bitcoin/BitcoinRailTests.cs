using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Bitcoin;

/// <summary>The use cases of a node, with litecoind as the chain and another program as the office's wallet.</summary>
[Collection(typeof(OnRegtest))]
[Requires(Need.Chain, Need.Node)]
public sealed class BitcoinRailTests(RegtestChain regtest, BitcoinHouse house)
    : IClassFixture<BitcoinHouse>, IAsyncLifetime
{
    private const string Rail = BitcoinHouse.Rail;

    private readonly string _investor = RegtestChain.NewAddress();

    private WalletOffice Office { get; set; } = null!;

    private string Seed => Office.Tenant.Value;

    public async ValueTask InitializeAsync() => Office = await house.OfficeAsync();

    public ValueTask DisposeAsync()
    {
        Assert.DoesNotMatch($"tpub|{RegtestChain.Password}", $"{house.Log}");
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Capital_and_a_repayment_are_taken_back_by_two_blocks_and_count_again_once()
    {
        var (loan, intent) = ((await Office.LoanAsync()).Key, await IntentAsync(60_000));
        var (capital, repayment) =
            ((await Office.DoAsync(new AnnounceFunding(intent))).PayTo, await Office.PayToAsync(Rail, loan, 50_000));
        Assert.Equal($"bitcoin:{await regtest.Wallet.AddressAsync(Seed, 1, number: 1)}?amount=0.0005", repayment.Uri);
        // Only such small amounts count within two blocks.
        var proof = await regtest.PayAsync(capital.Address!, 45_000);
        await regtest.PayAsync(repayment.Address!, 30_000);
        var receipts = new List<string>();
        for (var round = 0; ; round++)
        {
            await MineAsync(2);
            Assert.Equal((Office.Of(45_000), Office.Of(30_000)), await CountedAsync());
            receipts.Add((await Office.AccountAsync()).Rows
                .Single(one => one.Row.Proof == proof && one.Status == FundingRowStatus.Confirmed).Receipt!);
            if (round == 3) break;
            await regtest.ReorganizeAsync(2);
            await Office.PollAsync();
            Assert.Equal((Office.Of(0), Office.Of(0)), await CountedAsync());
        }

        var checks = await Task.WhenAll(receipts.Select(one => Office.AskAsync(new VerifyReceipt(one))));
        Assert.Equal([false, false, false, true], checks.Select(check => check.IsValid));
        Tell($"capital and repayment {await CountedAsync()} were taken back by 2 blocks and counted again "
            + $"{receipts.Count - 1} times; {checks.Count(one => one.IsValid)} of {checks.Length} receipts is valid");

        async Task<(Money, Money)> CountedAsync() => (await FundedAsync(intent), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task A_payout_that_another_wallet_signs_is_paid_once_also_with_a_higher_fee()
    {
        await regtest.PayAsync(await regtest.Wallet.AddressAsync(Seed, 1), 1_000_000);
        await MineAsync(1);
        var target = RegtestChain.NewAddress();
        var first = await PayOutAsync($"bitcoin:{target}?label=Shop");
        await Assert.ThrowsAsync<RefusedError>(() => Office.DoAsync(new SubmitSigned(first.Key, first.Psbt!)));
        await SignAsync(first);
        await SignAsync(await Office.DoAsync(new RaiseFee(first.Key, 30)));

        var paid = await PaidAsync(first.Key, target, 600_000);

        Assert.Equal(LoanStatus.Disbursed, (await Office.Lender.LoanAsync(paid.LoanKey)).Status);
        Assert.Equal(Office.Of(30 * 141), paid.Fee);
        Assert.False(Assert.Single(await Office.PaymentsAsync()).IsCounted);
        Tell($"a payout of {paid.Amount}, signed by @scure/btc-signer; its fee rose from {first.Fee} to {paid.Fee}");
    }

    [Fact]
    public async Task Twenty_payouts_leave_one_coin_in_one_block_after_a_fee_that_was_too_low()
    {
        await Wait.UntilAsync(async () => await Record.ExceptionAsync(() => Office.BalanceAsync(Rail)) is null,
            () => "The search for older coins has not ended.");
        await regtest.PayAsync(await regtest.Wallet.AddressAsync(Seed, 1), 50_000_000);
        await MineAsync(1);
        var keys = new List<PaymentKey>();
        while (keys.Count < 20)
            keys.Add((await Office.WaitingAsync(PaymentRail.Bitcoin, RegtestChain.NewAddress())).Key);
        var sent = await Office.DoAsync(new SendPayouts([.. keys], FeeRate: 2), Office.Lender.SecondAdmin);
        var psbt = NBitcoin.PSBT.Parse(sent.Select(one => one.Psbt!).Distinct().Single(), NBitcoin.Network.RegTest);
        // The chain node now takes its fee for less than the minimum.
        await regtest.AskAsync("prioritisetransaction", $"{psbt.GetGlobalTransaction().GetHash()}", 0, -1_400);
        await SignAsync(sent[3]);
        Assert.Contains("Raise the fee", (await Office.AskAsync(new FindPayout(keys[9])))!.Advice);
        await SignAsync(await Office.DoAsync(new RaiseFee(keys[9], 10)));

        await MineAsync(3);

        var paid = await Task.WhenAll(keys.Select(async key => (await Office.AskAsync(new FindPayout(key)))!));
        foreach (var one in paid)
            await IsOnChainAsync(one, one.Target!, 60_000);
        Assert.Single(paid.DistinctBy(one => SpendMatching.TransactionOf(one.Proof!)));
        var booked = Assert.Single(await new PayingOffice(Office, PayoutManner.Signature).FeesAsync()).Amount;
        Assert.Equal((7_300, 7_300), (booked.MinorUnits, paid.Sum(one => one.Fee!.Value.MinorUnits)));
        Assert.Empty(await Office.UnknownAsync());
        var sentBack = await regtest.PayAsync(await regtest.Wallet.AddressAsync(Seed, 1, branch: 1), 40_000);
        await MineAsync(1);
        Assert.Contains(await Office.PaymentsAsync(), one => one.Proof == sentBack && one.Doubt is not null);
        var balance = await Office.BalanceAsync(Rail);
        Assert.Equal(("48832700", (null, null)), (balance.Balance.Units, balance.Differences()));
    }

    [Fact]
    public async Task Two_of_three_signers_pay_from_a_shared_wallet()
    {
        var settings = new Dictionary<string, string>();
        foreach (var (account, name) in ((string[])["capitalDescriptor", "loansDescriptor"]).Index())
            settings[name] = $"wsh(sortedmulti(2,{await KeyAsync(0, account)},{await KeyAsync(1, account)},"
                + $"{await KeyAsync(2, account)}))";
        await Office.ConnectAsync(Rail, settings);
        await PayByTwoAsync(WalletAccounts.Read(settings, BitcoinNetwork.Regtest).KeyAt(Branch.Loans, 0).Address,
            (signer, psbt) => regtest.Wallet.SignAsync($"{Seed} {signer}", psbt));

        async Task<string> KeyAsync(int signer, int account) =>
            $"{await regtest.Wallet.KeyAsync($"{Seed} {signer}", account)}/<0;1>/*";
    }

    [Fact, Requires(Need.Deep)]
    public async Task Electrum_signs_for_two_of_three()
    {
        var capital = (await ElectrumAsync("describe", "0")).Split(' ');
        var loans = (await ElectrumAsync("describe", "1")).Split(' ');
        var proposed = await Office.DoAsync(new ConnectRail(
            Rail, null, [new("capitalDescriptor", $"# Capital:\n{capital[0]}\n"), new("loansDescriptor", loans[0])]));
        await Office.DoAsync(
            new ConfirmRail(Rail, proposed.Wallet!.Proposal!.Id, capital[1], loans[1]), Office.Lender.SecondAdmin);
        await PayByTwoAsync(loans[1], (signer, psbt) => ElectrumAsync("sign", "1", $"{signer}", psbt));
    }

    [Fact]
    public async Task An_investor_is_repaid_from_the_capital_account()
    {
        var intent = await IntentAsync(1_000_000);
        await regtest.PayAsync((await Office.DoAsync(new AnnounceFunding(intent))).PayTo.Address!, 1_000_000);
        await MineAsync(2);
        Assert.Equal(Office.Of(0), await FundedAsync(intent));
        await MineAsync(1);
        var refund = await Office.DoAsync(new OrderRefund(intent, Office.Of(400_000), FundingKind.Principal));
        await SignAsync(await Office.DoAsync(new SendPayout(refund.Key, FeeRate: 20), Office.Lender.SecondAdmin));

        var paid = await PaidAsync(refund.Key, _investor, 400_000);

        Assert.Single((await Office.AccountAsync()).Rows, one => one.Row.Proof == paid.Proof);
        Assert.Equal(Office.Of(1_000_000), await FundedAsync(intent));
        Tell($"a refund of {paid.Amount} to an investor, signed by @scure/btc-signer, with a fee of {paid.Fee}");
    }

    [Fact]
    public async Task The_offices_own_move_to_a_loans_address_or_a_typed_one_does_not_count()
    {
        var (loan, typed) = ((await Office.LoanAsync()).Key, RegtestChain.NewAddress());
        await Office.SourceAsync(FundingNetwork.Bitcoin, address: typed);
        await regtest.PayAsync(await regtest.Wallet.AddressAsync(Seed, 0), 1_000_000);
        var stranger = await regtest.PayAsync(typed, 20_000);
        var rail = Office.Gate.Get<BitcoinRail>();
        var outside = new BitcoinWallet(
            rail.Chain, Office.Gate.Get<AccountsStore>(),
            (await Office.Gate.Get<Wallets>().CurrentAsync(Office.Tenant, rail))!,
            _ => Task.FromResult<WatchedPlace?>(null));
        foreach (var address in (string[])[(await Office.PayToAsync(Rail, loan, 50_000)).Address!, typed])
        {
            await MineAsync(1);
            var move = await outside.PrepareAsync(new(address, 40_000) { IsCapital = true, FeeRate = 20 }, default);
            await regtest.BroadcastAsync(await regtest.Wallet.SignAsync(Seed, move.OrThrow().Text, "transaction"));
        }
        await MineAsync(3);

        var payments = await Office.PaymentsAsync();
        Assert.Equal((4, stranger), (payments.Count, payments.Single(one => one.Status == ArrivalStatus.Booked).Proof));
    }

    [Fact]
    public async Task A_payout_to_the_offices_own_wallet_is_refused()
    {
        await Office.PollAsync();
        var own = await regtest.Wallet.AddressAsync(Seed, 1, number: 2);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => PayOutAsync(own));
        Assert.Contains("own wallet", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_hold_after_a_restore_lasts_while_a_spend_is_unread()
    {
        // Without a wallet, so that no poll ends the hold.
        var (gate, tenant) = (Office.Gate, (await Office.RestoredNeighbourAsync()).Tenant);
        var chain = new Wallet(tenant, gate.Get<BitcoinRail>(), 0, new Dictionary<string, string>());
        foreach (var isUnread in (bool[])[true, false])
        {
            await gate.Get<SpendListener>().HearAsync(chain, new("", []) { HasUnreadSpends = isUnread }, default);
            Assert.Equal(isUnread, await gate.Get<SpendingHolds>().OfAsync(new(tenant, chain.Kind)) is not null);
        }
    }

    [Fact]
    public async Task After_a_restore_spends_count_as_unread_until_older_coins_were_searched_for()
    {
        var (rail, now) = (Office.Gate.Get<BitcoinRail>(), Office.Gate.Node.Now);
        var watcher = new BitcoinWatcher(rail.Chain, Office.Gate.Get<AccountsStore>(), new(Ids.NewRandom()),
            () => Office.Gate.Get<Wallets>().OfAsync(Office.Tenant, rail));
        Sighted? read = null;
        await Wait.UntilAsync(async () => (read = await watcher.WatchAsync(
            new(read?.Cursor, now, new Dictionary<string, WatchedPlace>()) { RestoredFrom = now }, default))
                is { HasUnreadSpends: false });
        Assert.EndsWith("/1", read!.Cursor, StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_a_restore_a_used_wallet_is_not_taken_for_new_and_holds_payouts_until_its_coins_have_moved()
    {
        Office = await Office.RestoredNeighbourAsync();
        var (old, next) = (await regtest.Wallet.SettingsAsync(Seed), $"{Seed} next");
        var (given, own) = (await regtest.Wallet.AddressAsync(Seed, 1, 2), await regtest.Wallet.AddressAsync(next, 1));
        await regtest.PayAsync(given, 1_000_000);
        await regtest.PayAsync(own, 1_000_000);
        await regtest.MineAsync();
        var wrong = await Assert.ThrowsAsync<RefusedError>(() => Office.ConnectAsync(Rail, old, usedBefore: false));
        Assert.Equal("usedBefore", wrong.Refusal.Field);
        await Office.ConnectAsync(Rail, await regtest.Wallet.SettingsAsync(next), usedBefore: false);
        await Office.ConnectAsync(Rail, old, usedBefore: true);
        var send = new SendPayout((await Office.WaitingAsync(PaymentRail.Bitcoin, _investor)).Key, FeeRate: 2);
        await Office.ListsOldCoinsAsync();
        await HeldAsync(afterBlocks: 1);

        var rail = Office.Gate.Get<BitcoinRail>();
        var outside = new BitcoinWallet(rail.Chain, Office.Gate.Get<AccountsStore>(),
            (await Office.Gate.Get<Wallets>().OfAsync(Office.Tenant, rail))[1],
            _ => Task.FromResult<WatchedPlace?>(null));
        var move = await outside.PrepareAsync(new(own, 999_700) { FeeRate = 2 }, default);
        await regtest.BroadcastAsync(await regtest.Wallet.SignAsync(Seed, move.OrThrow().Text, "transaction"));
        // No lost PSBT can have this coin.
        await regtest.PayAsync(given, 70_000);
        await HeldAsync(afterBlocks: 5);
        await MineAsync(1);
        Assert.Empty(await Office.UnknownAsync());
        Assert.NotNull((await Office.DoAsync(send, Office.Lender.SecondAdmin)).Psbt);

        async Task HeldAsync(int afterBlocks)
        {
            await MineAsync(afterBlocks);
            Assert.Contains("Move all coins", (await Assert.ThrowsAsync<RefusedError>(() =>
                Office.DoAsync(send, Office.Lender.SecondAdmin))).Message, StringComparison.Ordinal);
            Assert.Single(await Office.UnknownAsync());
        }
    }

    private async Task PayByTwoAsync(string firstAddress, Func<int, string, Task<string>> signAsync)
    {
        await regtest.PayAsync(firstAddress, 1_000_000);
        await MineAsync(1);
        var target = RegtestChain.NewAddress();
        var payout = await PayOutAsync(target);
        var half = await signAsync(2, payout.Psbt!);
        Assert.Contains("1 of 2 signatures",
            (await Assert.ThrowsAsync<RefusedError>(() => Office.DoAsync(new SubmitSigned(payout.Key, half)))).Message);
        await Office.DoAsync(new SubmitSigned(payout.Key, await signAsync(0, half)));
        await Office.SettleAsync();
        var raised = await Office.DoAsync(new RaiseFee(payout.Key, 30));
        await Office.DoAsync(new SubmitSigned(payout.Key, await signAsync(1, await signAsync(0, raised.Psbt!))));
        await Office.SettleAsync();

        Assert.Equal(Office.Of(30 * 190), (await PaidAsync(payout.Key, target, 600_000)).Fee);
        Assert.Empty(await Office.UnknownAsync());
        Assert.Single(await Office.PaymentsAsync());
        var rail = Office.Gate.Get<BitcoinRail>();
        var settings = (await Office.Gate.Get<Wallets>().CurrentAsync(Office.Tenant, rail))!.Settings;
        Assert.True(await rail.ShowsUseAsync(settings, [Branch.LoansChange], default));
    }

    private async Task<string> ElectrumAsync(params string[] arguments)
    {
        var script = Path.Combine(Sources.Root, "tests/peers/rails/deep/electrum-signer.py");
        using var python = Process.Start(
            new ProcessStartInfo("/usr/bin/python3", [script, Seed, .. arguments]) { RedirectStandardOutput = true })!;
        var printed = await python.StandardOutput.ReadToEndAsync();
        await python.WaitForExitAsync();
        Assert.Equal(0, python.ExitCode);
        return printed.Trim();
    }

    private async Task<IntentId> IntentAsync(long sat) =>
        (await Office.IntentAsync(await Office.SourceAsync(FundingNetwork.Bitcoin), sat, _investor)).Id;

    private async Task<Money> FundedAsync(IntentId intent) =>
        (await Office.Gate.Node.Intents.Find(Office.Tenant, intent))!.Capital?.Funded ?? Office.Of(0);

    private async Task<SentMoney> PayOutAsync(string target)
    {
        var loan = await Office.SignedAsync(600_000, new(PaymentRail.Bitcoin, target));
        var payment = await Office.DoAsync(new AddDisbursement(loan.Key));
        return await Office.DoAsync(new SendPayout(payment.Key, FeeRate: 20), Office.Lender.SecondAdmin);
    }

    private async Task SignAsync(SentMoney payout)
    {
        await Office.DoAsync(new SubmitSigned(payout.Key, await regtest.Wallet.SignAsync(Seed, payout.Psbt!)));
        await Office.Gate.Get<PayoutJob>().RunNowAsync(Office.Tenant);
        await Office.PollAsync();
    }

    /// <summary>Mines, and checks that the chain has the target's coin under the payout's proof.</summary>
    private async Task<SentMoney> PaidAsync(PaymentKey key, string target, long sat)
    {
        await MineAsync(6);
        var paid = (await Office.AskAsync(new FindPayout(key)))!;
        await IsOnChainAsync(paid, target, sat);
        return paid;
    }

    private async Task IsOnChainAsync(SentMoney paid, string target, long sat)
    {
        Assert.Equal(PayoutStatus.Paid, paid.Status);
        var (id, number) = ChainTransaction.Split(paid.Proof!);
        var coin = await regtest.AskAsync("gettxout", id, number);
        var script = coin.GetProperty("scriptPubKey").GetProperty("hex").GetString()!;
        Assert.Equal((sat, target), (coin.Sat("value"), BitcoinNetwork.Regtest.AddressIn(script)));
    }

    private async Task MineAsync(int blocks)
    {
        await regtest.MineAsync(blocks);
        await Office.PollAsync();
        await Office.Gate.Get<PayoutJob>().RunNowAsync(Office.Tenant);
    }

    private static void Tell(string what) =>
        TestContext.Current.TestOutputHelper!.WriteLine($"interop: Bitcoin on litecoind: {what}");
}
