using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Bitcoin;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Spending;

/// <summary>Payouts on litecoind and by Lightning that one node sends and another one settles.</summary>
[Collection(typeof(OnRegtest)), Requires(Need.Chain, Need.Node, Need.Deep)]
public sealed class MovedPayoutTests(RegtestChain chain, PostgresServer server) : IAsyncLifetime
{
    private const string OldCoins = "wallet-1-coins";

    private readonly string _seed = Ids.NewRandom(), _target = RegtestChain.NewAddress();
    private readonly TestFolder _place = new();
    private WalletPeer _peer = null!;
    private SimWallet _wallet = null!;
    private WalletOffice _office = null!;
    private LoanKey _repaid;
    private bool _showsPending;

    public async ValueTask InitializeAsync() => _wallet = await (_peer = await WalletPeer.StartAsync()).WalletAsync();

    public ValueTask DisposeAsync()
    {
        _place.Dispose();
        return _peer.DisposeAsync();
    }

    [Theory, EachWallet, Requires(Need.PostgreSql)]
    public async Task After_a_member_dies_between_sending_and_settling_all_is_paid_once_and_booked_once(string profile)
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var first = await cluster.StartAsync(chain.WithBothRails(cluster.Settings("one")));
        await FoundAsync(first.Api.Gate, profile);
        var payments = await WaitingAsync();
        await SendAsync(payments);
        await RepayAsync();
        var second = await cluster.StartAsync(chain.WithBothRails(cluster.Settings("two")));
        await AbruptEnd.OfAsync(first.Node, second.Node);
        await ArriveAsync();
        await Wait.UntilAsync(() => second.Node.Serves(_office.Tenant));

        _office = _office.On(second.Api.Gate);
        if (!EachWalletAttribute.ShowsProof(profile))
            await _office.DoAsync(await _office.ProposePaidAsync(payments[1].Key), _office.Lender.SecondAdmin);
        await AssertOnceAsync(payments);
    }

    [Fact]
    public async Task A_restored_node_settles_what_it_knows_and_holds_the_rest_until_it_is_entered()
    {
        var (known, lost) = await KilledTests.WithAsync(SettingsIn("data"), async api =>
        {
            await FoundAsync(api.Gate);
            var (before, after) = (await WaitingAsync(), await WaitingAsync());
            await SendAsync(before);
            await RepayAsync();
            await RunAsync("backup", "--data", In("data"), "--to", In("copy"));
            return (before, after.Zip(await SendAsync(after), (payment, proof) => new Lost(payment, proof)).ToList());
        });
        await RunAsync("restore", In("copy"), "--data", In("restored"));

        await KilledTests.WithAsync(SettingsIn("restored"), async api =>
        {
            _office = _office.On(api.Gate);
            await _office.ConnectAsync("BITCOIN", await chain.Wallet.SettingsAsync($"{_seed} next"), usedBefore: false);
            await _office.ConnectAsync(_wallet);
            await AssertHeldAsync();
            await _office.ListsOldCoinsAsync();
            await _office.SettleAsync();
            await AssertHeldAsync();
            Assert.Equal(
                lost.Select(one => one.Proof).Append(OldCoins).Order(), (await _office.UnknownAsync()).Order());
            await ArriveAsync();
            foreach (var (payment, proof) in lost)
                await _office.DoAsync(new ConfirmDisbursement(payment.Key, Proof: proof), _office.Lender.SecondAdmin);
            await AssertOnceAsync([.. known, .. lost.Select(one => one.Payment)]);
            foreach (var kind in api.Gate.Get<Growr.Features.Rails.Watching.Wallets>().Offered)
                // The two payouts have spent all old coins, and Lightning waits for its six hours.
                Assert.Equal(kind.HasInvoices,
                    await api.Gate.Get<SpendingHolds>().OfAsync(new(_office.Tenant, kind)) is not null);
            return true;
        });

        async Task AssertHeldAsync()
        {
            foreach (var (payment, _) in lost)
                Assert.StartsWith("The node was restored", (await Assert.ThrowsAsync<RefusedError>(() =>
                    _office.DoAsync(new SendPayout(payment.Key, FeeRate: 2), _office.Lender.SecondAdmin))).Message);
        }
    }

    // Two repayments are the coins.
    private async Task FoundAsync(Growr.Features.Core.Gate gate, string? profile = null)
    {
        _office = await WalletOffice.FoundAsync(gate);
        await _office.ConnectAsync("BITCOIN", await chain.Wallet.SettingsAsync(_seed));
        _showsPending = EachWalletAttribute.ShowsPending(profile);
        await _wallet.ModeAsync(new { profile });
        await _office.ConnectAsync(_wallet);
        // Without a preimage, a payment that succeeds stays open too.
        if (EachWalletAttribute.ShowsProof(profile))
            await _wallet.ModeAsync(new { pay = "pending", payError = "INTERNAL" });
        _repaid = (await _office.LoanAsync()).Key;
        await RepayAsync();
        await RepayAsync();
        await chain.MineAsync(6);
        await _office.SettleAsync();
    }

    private async Task RepayAsync()
    {
        await chain.PayAsync((await _office.PayToAsync("BITCOIN", _repaid, 100_000)).Address!, 100_000);
        await _office.PollAsync();
    }

    private async Task<PaymentView[]> WaitingAsync() =>
    [
        await _office.WaitingAsync(PaymentRail.Bitcoin, _target),
        await _office.WaitingAsync(PaymentRail.Lightning, _wallet.PayeeAddress),
    ];

    /// <returns>Their proofs, while they are on their way.</returns>
    private async Task<List<string>> SendAsync(PaymentView[] payments)
    {
        var proofs = new List<string>();
        foreach (var key in payments.Select(one => one.Key))
        {
            if (await _office.DoAsync(new SendPayout(key, FeeRate: 2), _office.Lender.SecondAdmin)
                is { Psbt: { } psbt })
                await _office.DoAsync(new SubmitSigned(key, await chain.Wallet.SignAsync(_seed, psbt)));
            await UntilAsync(async () => await _office.AskAsync(new FindPayout(key))
                is { Status: Growr.Actors.Rails.PayoutStatus.Accepted }
                || (!_showsPending && key == payments[1].Key && await _wallet.PayRequestIdsAsync() is not []));
            await _office.SettleAsync();
            proofs.Add((await _office.AskAsync(new FindPayout(key)))!.Proof!);
        }
        return proofs;
    }

    private async Task ArriveAsync()
    {
        await chain.MineAsync(6);
        foreach (var invoice in await _wallet.FetchedAsync())
            if (!(await _wallet.PaidAsync()).Exists(paid => paid.GetProperty("invoice").ValueEquals(invoice)))
                await _wallet.SettleAsync(invoice);
    }

    private async Task AssertOnceAsync(PaymentView[] payments)
    {
        await UntilAsync(async () => (await _office.AskAsync(new ListWalletPayouts())).TotalCount == 0);
        foreach (var payment in payments)
            Assert.Equal(LoanStatus.Disbursed, (await _office.Lender.LoanAsync(payment.Facts.LoanKey)).Status);
        var each = payments.Length / 2;
        Assert.Equal(Enumerable.Repeat(60_000L, each), await chain.CoinsAtAsync(_target));
        Assert.Equal((each, each), ((await _wallet.FetchedAsync()).Count, (await _wallet.PaidAsync()).Count));
        Assert.Equal(_office.Of(300_000), await _office.RepaidAsync(_repaid));
        Assert.Empty(await _office.UnknownAsync());
    }

    private Task UntilAsync(Func<Task<bool>> isSo) => Wait.UntilAsync(async () =>
    {
        await _office.SettleAsync();
        return await isSo();
    });

    private NodeSettings SettingsIn(string name) =>
        chain.WithBothRails(KilledTests.SettingsIn(_place) with { DataFolder = In(name) });

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);

    private sealed record Lost(PaymentView Payment, string Proof);
}
