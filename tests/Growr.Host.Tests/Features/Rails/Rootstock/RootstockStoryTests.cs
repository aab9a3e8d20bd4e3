using System.Globalization;
using System.Numerics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rates;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;
using static Growr.Host.Tests.Features.Rails.Rootstock.Anvil;
using Proof = Growr.Features.Accounts.Proof;

namespace Growr.Host.Tests.Features.Rails.Rootstock;

/// <summary>A whole node on anvil. Its project is in shillings, and two sources make a dollar 131 of them.</summary>
[Requires(Need.Node)]
public sealed class RootstockStoryTests(RootstockStoryTests.House house, ITestOutputHelper output)
    : IClassFixture<RootstockStoryTests.House>
{
    private const string Rail = "ROOTSTOCK";

    private Anvil Chain => house.Chain;
    private WalletOffice Office => house.Office;

    [Fact]
    public async Task A_repayment_in_tokens_counts_once_across_a_reorganization()
    {
        var ((loan, borrower), other) = (await Office.LoanAsync(6_000), await Chain.FundAsync(NewAddress()));
        var session = await Office.Gate.Get<Logins>().BeginAsync(borrower.Id, Proof.Registration, Attempt.New());
        var api = new ApiClient(house.Portal.Api.Endpoint, session.Shown().AccessToken);
        var payTo = (await api.DataAsync($$"""
            mutation { announcePayment(commandId: "pay", loanKey: "{{loan}}", provider: "ROOTSTOCK",
              amount: { amount: "1310", currency: "KES" }) { payTo { address token units } } }
            """)).GetProperty("announcePayment").GetProperty("payTo");
        Assert.Equal($"{10 * One} DOC", $"{payTo.GetProperty("units")} {payTo.GetProperty("token")}");
        var hash = await Chain.TransferAsync($"{payTo.GetProperty("address")}", 10 * One);
        await StandsAsync(11, "CONFIRMING", 0);
        await StandsAsync(1, "BOOKED", 1310);
        var signed = await Chain.AskAsync("eth_getRawTransactionByHash", hash);
        var index = await Chain.LogIndexAsync(hash);
        await Chain.ReorganizeAsync(12);
        await StandsAsync(1, "GONE", 0);
        await Chain.TransferAsync(NewAddress(), 1, other);
        await Chain.AskAsync("eth_sendRawTransaction", signed!);
        await StandsAsync(12, "BOOKED", 1310);
        output.WriteLine("interop: anvil: 10 DOC counted at 12 blocks, taken back by a reorganization of 12, "
            + $"mined again (log index {index}, then {await Chain.LogIndexAsync(hash)}): 1 arrival, "
            + $"{await Office.RepaidAsync(loan)} repaid");

        async Task StandsAsync(int blocks, string status, long repaid)
        {
            await MineAsync(blocks);
            var seen = await api.DataAsync($$"""{ getPayments(loanKey: "{{loan}}") { edges { node { status } } } }""");
            var edge = Assert.Single(seen.GetProperty("getPayments").GetProperty("edges").EnumerateArray());
            Assert.Equal((status, Office.Of(repaid)),
                ($"{edge.GetProperty("node").GetProperty("status")}", await Office.RepaidAsync(loan)));
        }
    }

    [Fact]
    public async Task Capital_in_RBTC_gets_its_receipt()
    {
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, "RBTC");
        var (intent, investor) = await Office.IntentAsync(source, 131_000, NewAddress());
        var payTo = (await Office.DoAsync(new AnnounceFunding(intent), investor)).PayTo;
        Assert.Equal(One / 100, BigInteger.Parse(payTo.Units, CultureInfo.InvariantCulture));
        var hash = await Chain.SendAsync(payTo.Address, One / 100);
        await MineAsync(12);
        var entry = Assert.Single((await Office.AccountAsync()).Rows, one => one.Row.Proof == $"{hash}:rbtc");
        Assert.Equal((FundingRowStatus.Confirmed, Office.Of(131_000)), (entry.Status, entry.Row.Amount));
        Assert.NotNull(entry.Receipt);
    }

    [Fact]
    public Task A_source_with_a_mistyped_address_is_refused() => Assert.ThrowsAsync<RefusedError>(() =>
        (Office with { AddsChecksums = false })
            .SourceAsync(FundingNetwork.Rootstock, "DOC", "0x77b1FdB04752BBc536007A920D24ACB045561c26"));

    [Fact]
    public async Task Neither_gas_from_anywhere_nor_money_to_the_first_address_repays_a_loan()
    {
        var (loan, _) = await Office.LoanAsync(6_000);
        var address = (await Office.PayToAsync(Rail, loan, 1310)).Address!;
        await Chain.FundAsync(Chain.Accounts[0]);
        await Chain.SendAsync(address, One / 10_000);
        await Chain.SendAsync(address, One / 10_000, from: Chain.Accounts[0]);
        await MineAsync(12);
        Assert.Equal([ArrivalStatus.Unmatched, ArrivalStatus.Unmatched],
            (await AtAsync(address)).Select(one => one.Status));
        Assert.Equal([ArrivalDoubt.UnknownPlace],
            (await AtAsync(Chain.Accounts[0])).Select(one => one.Doubt).Distinct());
        Assert.True((await Office.RepaidAsync(loan)).IsZero);
    }

    [Fact]
    public async Task Another_dollar_token_is_listed_and_counts_only_when_an_admin_assigns_it()
    {
        var (loan, _) = await Office.LoanAsync(6_000);
        await Assert.ThrowsAsync<RefusedError>(() => Office.PayToAsync(Rail, loan, 1310, "RUSDT"));
        var address = (await Office.PayToAsync(Rail, loan, 1310)).Address!;
        await Chain.TransferAsync(address, 10 * One, token: Chain.OtherDollar);
        await MineAsync(12);
        var money = Assert.Single(await AtAsync(address));
        Assert.Equal((ArrivalDoubt.OtherToken, Office.Of(0)), (money.Doubt, await Office.RepaidAsync(loan)));
        await Office.DoAsync(new AssignArrival(money.Key, loan));
        Assert.Equal(Office.Of(1310), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task RBTC_from_a_contract_counts_once_also_when_the_chain_is_read_again()
    {
        var (loan, _) = await Office.LoanAsync(6_000);
        var address = (await Office.PayToAsync(Rail, loan, 1310, "RBTC")).Address!;
        await Chain.ForwardAsync(address, One / 10_000);
        await MineAsync(160);
        var money = Assert.Single(await AtAsync(address));
        Assert.Equal(ArrivalDoubt.UnsurePayment, money.Doubt);
        await Office.DoAsync(new AssignArrival(money.Key, loan));
        await Office.DoAsync(new RetryRail(Rail, Since: await Office.TodayAsync()));
        await MineAsync(1);
        Assert.Null(Assert.Single(await AtAsync(address)).Doubt);
        Assert.Equal(Office.Of(1310), await Office.RepaidAsync(loan));
    }

    [Fact]
    public async Task Only_the_offices_own_transfer_settles_a_payout_and_a_second_one_is_reported()
    {
        var (own, target) = (await Chain.FundAsync(Chain.Accounts[0], 100), NewAddress());
        var (loan, _) = await Office.SignedAsync(6_000, new(PaymentRail.Rootstock, target));
        var key = (await Office.DoAsync(new AddDisbursement(loan))).Key;
        var tokens = (await Office.DoAsync(new SendPayout(key), Office.Lender.SecondAdmin)).Tokens!;
        Assert.Equal("45.80152672 DOC", $"{tokens}");
        await Chain.TransferAsync(target, tokens.Count());
        await Chain.SendAsync(Chain.Doc, 0, $"0x23b872dd{Word(own)}{Word(target)}{Word(0)}");
        await Chain.TransferAsync(own, tokens.Count(), token: Chain.FalseDoc);
        await Chain.TransferAsync(target, tokens.Count(), own, Chain.FalseDoc);
        await StandsAsync(12, PaymentStatus.Pending);
        await Chain.TransferAsync(target, tokens.Count(), own);
        await StandsAsync(11, PaymentStatus.Pending);
        await StandsAsync(1, PaymentStatus.Confirmed);
        await StandsAsync(12, PaymentStatus.Confirmed, $"{await Chain.TransferAsync(target, tokens.Count(), own)}:0");

        async Task StandsAsync(int blocks, PaymentStatus status, params string[] unknown)
        {
            await MineAsync(blocks);
            Assert.Equal(status, (await Office.AskAsync(new GetPayment(key)))!.Status);
            Assert.Equal(unknown, (await Office.AskAsync(new ListUnknownSpends())).Edges.Select(one => one.Node.Proof));
        }
    }

    [Fact]
    public async Task The_gas_of_a_top_up_and_of_a_failed_transfer_is_booked_and_needs_no_admin()
    {
        var own = await Chain.FundAsync(Chain.Accounts[0]);
        await MineAsync(1);
        var books = new PayingOffice(Office, PayoutManner.Transfer);
        var (fees, unknown) = (await books.FeesAsync(), await Office.UnknownAsync());
        await Chain.SendAsync(Chain.Accounts[20], One / 100_000, from: own);
        await Chain.TransferAsync(NewAddress(), 1_000_000 * One, own);
        await MineAsync(12);
        Assert.Equal(fees.Count + 2, (await books.FeesAsync()).Count);
        Assert.Equal(unknown, await Office.UnknownAsync());
    }

    [Fact]
    public async Task Balances_agree_with_the_listed_transfers_until_money_leaves_without_one()
    {
        var (office, xpub) = (await WalletOffice.FoundAsync(Office.Gate, "USD"), NewXpub());
        await office.ConnectAsync(Rail, new() { ["xpub"] = xpub });
        await office.BalanceAsync(Rail, "DOC");
        var own = await Chain.FundAsync(new RootstockKey(xpub).AddressAt(0), 100);
        await Chain.TransferAsync(NewAddress(), 30 * One, own);
        await Chain.MineAsync();
        var (dollars, coins) = (await office.BalanceAsync(Rail, "DOC"), await office.BalanceAsync(Rail, "RBTC"));
        Assert.Equal($"{70 * One}", dollars.Balance.Units);
        Assert.All([dollars, coins], one => Assert.Equal((null, null), one.Differences()));
        await Chain.AskAsync("anvil_setBalance", own, "0x0");
        await Chain.MineAsync();
        Assert.Equal(coins.Balance, (await office.BalanceAsync(Rail, "RBTC")).Shortfall);
    }

    [Fact]
    public async Task After_a_restore_a_wallet_whose_payers_have_paid_is_not_taken_for_new()
    {
        var (office, tokens, coins, unused) = (await Office.RestoredNeighbourAsync(), NewXpub(), NewXpub(), NewXpub());
        await Chain.TransferAsync(new RootstockKey(tokens).AddressAt(20), 1);
        await Chain.SendAsync(new RootstockKey(coins).AddressAt(1), 1);
        await Chain.FundAsync(new RootstockKey(unused).AddressAt(0));
        foreach (var used in (string[])[tokens, coins])
            Assert.Equal("usedBefore", (await Assert.ThrowsAsync<RefusedError>(() => NewAsync(used))).Refusal.Field);
        await NewAsync(unused);

        Task NewAsync(string xpub) =>
            office.DoAsync(new ConnectRail(Rail, null, [new("xpub", xpub)], UsedBefore: false));
    }

    private async Task MineAsync(int blocks)
    {
        await Chain.MineAsync(blocks);
        await Office.PollAsync();
        await Office.Gate.Get<PayoutJob>().RunNowAsync(Office.Tenant).WaitAsync(TimeSpan.FromSeconds(90));
    }

    private async Task<List<ArrivedMoney>> AtAsync(string address) =>
        (await Office.PaymentsAsync()).FindAll(one => one.Place == address);

    public sealed class House : IAsyncLifetime
    {
        private WebhookInbox? _rates;

        internal Anvil Chain { get; } = new();
        internal PortalNode Portal { get; private set; } = null!;
        internal WalletOffice Office { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            await Chain.InitializeAsync();
            _rates = await WebhookInbox.OpenAsync();
            _rates.Answer = (_, http) => http.WriteAsync(
                RateSourceTests.Answer.Replace("\"USD\":100000", "\"USD\":100000,\"DOC\":100000"));
            Portal = await PortalNode.StartAsync(usual => usual.With(Chain.Settings).With(RateSourceTests.At(_rates)));
            Office = await WalletOffice.FoundAsync(Portal.Api.Gate, "KES");
            await Office.ConnectAsync(Rail, new() { ["xpub"] = Xpub });
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var part in new IAsyncDisposable?[] { Portal, _rates, Chain }.OfType<IAsyncDisposable>())
                await part.DisposeAsync();
        }
    }
}
