using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node)]
public sealed class LightningPayoutTests(LightningHouse house) : LightningTests(house)
{
    [Fact]
    public async Task After_a_restore_payouts_wait_until_a_request_that_the_wallet_reads_late_would_show()
    {
        var ours = new LightningOffice(Ours.Portal, await Office.RestoredNeighbourAsync(), await Peer.WalletAsync());
        await ours.ConnectAsync(ours.Sim.Connection);
        await ours.PassAsync(0);
        var (key, wallets) = (await ours.OrderAsync(), Office.Gate.Get<Wallets>());
        await ours.PassAsync(359);
        await RefusedAsync("six hours", () => ours.SendAsync(key));

        await ours.Sim.ModeAsync(new { pay = "pending" });
        var wallet = await wallets.CurrentAsync(ours.Office.Tenant, wallets.Named(LightningOffice.Provider)!);
        var hot = (IPayingByInvoice)wallets.Open(wallet!);
        var invoice = await ours.Sim.PayeeInvoiceAsync(new { amount = 60_000_000 });
        await hot.PayAsync(invoice, hot.RequestFor(invoice, 10), default);
        await ours.PassAsync(12);
        await RefusedAsync("money has left", () => ours.SendAsync(key));

        var dismiss = new DismissSpend(LightningOffice.Provider, Assert.Single(await ours.Office.UnknownAsync()));
        await ours.Office.DoAsync(dismiss);
        await ours.Office.DoAsync(dismiss, ours.Office.Lender.SecondAdmin);
        await ours.Sim.ModeAsync();
        Assert.Equal(PayoutStatus.Paid, (await ours.SendAsync(key)).Status);
    }

    [Fact]
    public async Task Loans_are_paid_to_an_address_an_LNURL_and_an_invoice_with_their_fees()
    {
        await Sim.ModeAsync(new { feeMsat = 2001 });
        var invoice = await Sim.PayeeInvoiceAsync(new { amount = 5_000_000 });
        foreach (var target in (string[])[Sim.PayeeAddress, Sim.PayeeLnurl, invoice])
        {
            var sent = await Ours.SendAsync(await Ours.OrderAsync(5000, target));
            Assert.Equal((PayoutStatus.Paid, Office.Of(3)), (sent.Status, sent.Fee));
            Assert.Equal($"{(await Sim.PaidAsync())[^1].GetProperty("payment_hash")}", sent.Proof);
            Assert.Equal(LoanStatus.Disbursed, (await Office.Lender.LoanAsync(sent.LoanKey)).Status);
        }
        await Ours.PassAsync(11);
        Assert.Empty((await Office.AskAsync(new ListUnknownSpends())).Edges);
    }

    [Theory]
    [InlineData("{'payError':'PAYMENT_FAILED'}")]
    [InlineData("{'payError':'INTERNAL'}")]
    [InlineData("{'mute':['pay_invoice'],'hangsUp':true}")]
    public async Task An_error_or_a_lost_answer_does_not_fail_what_was_paid(string mode)
    {
        var key = await SendAsync(WalletBench.Json(mode));
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 1));
    }

    [Theory, InlineData("primal"), InlineData("coinos")]
    public async Task A_success_without_a_proof_is_not_sent_again_and_admins_settle_it_at_once(string profile)
    {
        var key = await SendAsync(new { profile });
        var sent = await Ours.PayoutAsync(key, minutes: 1);
        Assert.Single(await Sim.PayRequestIdsAsync());
        Assert.Equal(PayoutDoubt.PaidWithoutProof, sent.Doubt);

        var settle = new SettlePayout(key, sent.Proof ?? Assert.Single(await Office.UnknownAsync()));
        await Office.DoAsync(settle);
        await Office.DoAsync(settle, Office.Lender.SecondAdmin);
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 11));
        Assert.Equal(LoanStatus.Disbursed, (await Office.Lender.LoanAsync(sent.LoanKey)).Status);
        Assert.Empty(await Office.UnknownAsync());
    }

    [Fact]
    public async Task A_success_that_an_older_release_noted_only_in_the_row_goes_to_the_admins()
    {
        var key = await SendAsync(new { profile = "primal", payError = "INTERNAL" });
        var rows = Office.Gate.Get<SpendingStore>();
        await rows.NoteWhyAsync((await rows.FindAsync(Office.Tenant, key))!.Row, "WRONG_PREIMAGE");
        Assert.Equal(PayoutDoubt.PaidWithoutProof, (await Ours.PayoutAsync(key, minutes: 1)).Doubt);
        Assert.Single(await Sim.PayRequestIdsAsync());
    }

    [Fact]
    public async Task A_restarted_node_repeats_the_stored_request_until_it_has_an_answer()
    {
        using var folder = new TestFolder();
        var (sim, settings) = (await Peer.WalletAsync(), LightningHouse.WithLightning(KilledTests.SettingsIn(folder)));
        await sim.ModeAsync(WalletBench.Json("{'profile':'primal','mute':['pay_invoice'],'hangsUp':true}"));
        var (office, key) = await KilledTests.WithAsync(settings, async api =>
        {
            var founded = await WalletOffice.FoundAsync(api.Gate);
            await founded.ConnectAsync(sim);
            var payment = await founded.WaitingAsync(PaymentRail.Lightning, sim.PayeeAddress);
            await founded.DoAsync(new SendPayout(payment.Key), founded.Lender.SecondAdmin);
            await api.Gate.Get<PayoutJob>().RunNowAsync(founded.Tenant);
            return (founded, payment.Key);
        });
        await sim.ModeAsync(new { profile = "primal" });

        Assert.Equal(PayoutDoubt.PaidWithoutProof, await RestartAsync());
        var ids = await sim.PayRequestIdsAsync();
        Assert.Equal(PayoutDoubt.PaidWithoutProof, await RestartAsync());
        Assert.Equal(ids, await sim.PayRequestIdsAsync());
        Assert.Equal((1, 1), (ids.Distinct().Count(), (await sim.PaidAsync()).Count));

        Task<PayoutDoubt?> RestartAsync() => KilledTests.WithAsync(settings, async api =>
        {
            await api.Gate.Get<PayoutJob>().RunNowAsync(office.Tenant);
            return (await office.On(api.Gate).AskAsync(new FindPayout(key)))!.Doubt;
        });
    }

    [Fact]
    public async Task After_silence_only_the_same_request_follows_even_if_the_wallet_refuses_the_repeat()
    {
        await SendAsync(WalletBench.Json("{'profile':'primal','mute':['pay_invoice'],'hangsUp':true}"));
        await Sim.ModeAsync(new { profile = "primal", errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        await Ours.PassAsync(1);
        await Sim.ModeAsync(new { profile = "primal" });
        await Ours.PassAsync(1);
        var ids = await Sim.PayRequestIdsAsync();
        Assert.Equal((2, 1, 1), (ids.Count, ids.Distinct().Count(), (await Sim.PaidAsync()).Count));
    }

    [Fact]
    public async Task A_payment_that_fails_just_after_the_wallets_restart_is_tried_again()
    {
        var key = await SendAsync(new { pay = "failed" });
        Assert.Equal(PayoutStatus.Sending, (await Ours.PayoutAsync(key, minutes: 1)).Status);
        await Sim.ModeAsync();
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 1));
    }

    [Fact]
    public async Task A_request_that_is_not_found_and_carried_out_six_hours_late_pays_once()
    {
        var payee = new { invoice = new { expiry = 86400 } };
        var key = await SendAsync(new { silent = new[] { "pay_invoice" }, hangsUp = true, payee });
        await Ours.PassAsync(5);
        Assert.Equal(PayoutDoubt.ProviderSilent, (await Ours.PayoutAsync(key, minutes: 355)).Doubt);
        await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Sim.CatchUpAsync();
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key));
    }

    [Fact]
    public async Task A_payment_that_is_not_found_is_in_doubt_after_its_expiry_until_two_admins_end_it()
    {
        var key = await SendAsync(new { errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        var sent = await Ours.PayoutAsync(key, minutes: 90);
        Assert.Equal((PayoutDoubt.ProviderSilent, "QUOTA_EXCEEDED"), (sent.Doubt, sent.Why));
        await Office.DoAsync(new SettlePayout(key));
        await Office.DoAsync(new SettlePayout(key), Office.Lender.SecondAdmin);
        Assert.Equal(PayoutStatus.Failed, (await Ours.PayoutAsync(key)).Status);
    }

    [Fact]
    public async Task Admins_stop_a_refused_payout_at_once_and_it_leaves_the_daily_limit_free()
    {
        await Sim.ModeAsync(new { errors = new { pay_invoice = "INSUFFICIENT_BALANCE" } });
        var sent = await Ours.SendAsync(await Ours.OrderAsync(100_000));
        var pages = await LightningOffice.PagesAsync(Ours.Portal, Office.Lender);
        (await pages.GetAsync("office")).Says("too little money for a payout. Top it up");
        await pages.DoAsync($"office/money/payouts/{sent.Key}", "retry:LIGHTNING");
        await Ours.PassAsync(0);
        Assert.Equal(2, (await Sim.PayRequestIdsAsync()).Count);

        await pages.DoAsync($"office/money/payouts/{sent.Key}", $"unpaid:{sent.Key}");
        await Sim.ModeAsync();
        await Ours.PassAsync(1);
        await Office.DoAsync(new SettlePayout(sent.Key), Office.Lender.SecondAdmin);
        var again = await Ours.SendAsync((await Office.DoAsync(new AddDisbursement(sent.LoanKey))).Key);
        Assert.Equal((PayoutStatus.Paid, 1), (again.Status, (await Sim.PaidAsync()).Count));
    }

    [Fact]
    public async Task A_payment_in_flight_that_is_called_expired_cannot_be_ended_and_counts_when_it_arrives()
    {
        var key = await SendAsync(new { pay = "pending", payError = "INTERNAL" });
        await Ours.PassAsync(1);
        await Sim.ChangeAsync((await Sim.FetchedAsync())[0], new { state = "expired" });
        Assert.Equal(PayoutDoubt.ProviderSilent, (await Ours.PayoutAsync(key, minutes: 1500)).Doubt);
        await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Sim.SettleAsync((await Sim.FetchedAsync())[0]);
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 10));
    }

    [Fact]
    public async Task A_payment_that_stays_pending_can_be_ended_when_no_route_can_hold_it_any_longer()
    {
        var key = await SendAsync(new { pay = "pending" });
        await Ours.PassAsync(14 * 24 * 60);
        await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Ours.PassAsync(2 * 24 * 60);
        await Office.DoAsync(new SettlePayout(key));
        await Office.DoAsync(new SettlePayout(key), Office.Lender.SecondAdmin);
        Assert.True(await Ours.PayoutAsync(key, minutes: 90) is { Status: PayoutStatus.Failed, Doubt: null });
    }

    [Fact]
    public async Task A_second_invoice_is_fetched_only_when_the_first_has_failed_and_expired()
    {
        var key = await SendAsync(new { pay = "pending", payee = new { invoice = new { expiry = 7200 } } });
        await Ours.PassAsync(1);
        await Sim.ChangeAsync((await Sim.FetchedAsync())[0], new { state = "failed" });
        Assert.NotEqual(PayoutStatus.Failed, (await Ours.PayoutAsync(key, minutes: 110)).Status);
        var failed = await Ours.PayoutAsync(key, minutes: 90);
        Assert.Equal((PayoutStatus.Failed, null, 1), (failed.Status, failed.Doubt, (await Sim.FetchedAsync()).Count));
        await Sim.ModeAsync();
        var again = await Ours.SendAsync((await Office.DoAsync(new AddDisbursement(failed.LoanKey))).Key);
        Assert.Equal((PayoutStatus.Paid, 1), (again.Status, (await Sim.PaidAsync()).Count));
    }

    [Fact]
    public async Task A_failed_payment_that_turns_into_a_settled_one_is_not_paid_again()
    {
        var key = await SendAsync(new { pay = "failed" });
        var failed = await Ours.PayoutAsync(key, minutes: 200);
        Assert.Equal(PayoutStatus.Failed, failed.Status);
        var again = await Office.DoAsync(new AddDisbursement(failed.LoanKey));
        await Sim.ModeAsync();
        await Sim.SettleAsync((await Sim.FetchedAsync())[0]);
        // No sweep has found it yet.
        await RefusedAsync("paid already", () => Ours.SendAsync(again.Key));
        Assert.Equal(PayoutDoubt.PaidAfterAll, (await Ours.PayoutAsync(key)).Doubt);
        Assert.Single(await Sim.PaidAsync());
    }

    [Fact]
    public async Task A_connection_that_may_read_the_balance_shows_money_that_has_left_unlisted()
    {
        Assert.False((await Office.RailAsync(LightningOffice.Provider)).Wallet!.Abilities!.TellsBalance);
        await Sim.ModeAsync(new { profile = "alby" });
        await Ours.ConnectAsync(Sim.Connection);
        await Office.BalanceAsync(LightningOffice.Provider);
        await Sim.ModeAsync(new { profile = "alby", lostMsat = 30_000_000 });
        Assert.Equal(("30000", null), (await Office.BalanceAsync(LightningOffice.Provider)).Differences());
    }

    [Fact]
    public async Task A_fee_above_the_limit_is_reported_and_stops_further_payouts()
    {
        var sent = await Ours.PayoutAsync(await SendAsync(new { feeMsat = 5_000_000, ignoresMaxFee = true }));
        Assert.Equal((PayoutDoubt.FeeTooHigh, Office.Of(5000)), (sent.Doubt, sent.Fee));
        Assert.Equal(610_000, (await Sim.RequestsAsync("pay_invoice"))[0].GetProperty("max_fee").GetInt64());
        await RefusedAsync("fee above the limit", () => SendAsync());
    }

    [Fact]
    public async Task Payouts_keep_to_both_limits_which_are_zero_unless_set()
    {
        await RefusedAsync("at most 100000", async () => await Ours.SendAsync(await Ours.OrderAsync(100_001)));
        await Ours.SendAsync(await Ours.OrderAsync(100_000));
        await RefusedAsync("daily limit", () => SendAsync());
        await Office.ConnectAsync(LightningOffice.Provider, new() { ["connection"] = Sim.Connection });
        await RefusedAsync("at most 0", () => SendAsync());
        Assert.Single(await Sim.FetchedAsync());
    }

    [Fact]
    public async Task A_payee_cannot_have_an_old_invoice_or_one_of_ours_counted_as_a_payout()
    {
        var first = await Ours.PayoutAsync(await SendAsync());
        var key = await Ours.OrderAsync();
        foreach (var pr in (string[])[.. await Sim.FetchedAsync(), await Ours.InvoiceAsync(first.LoanKey, 60_000)])
        {
            await Sim.ModeAsync(new { payee = new { pr } });
            await RefusedAsync("used before", () => Ours.SendAsync(key));
        }
        Assert.Single(await Sim.RequestsAsync("pay_invoice"));
    }

    [Fact]
    public async Task A_target_is_checked_when_the_borrower_applies()
    {
        foreach (var target in (string[])["not an address", await Sim.PayeeInvoiceAsync(new { network = "bc" })])
            await RefusedAsync("cannot pay to", () => Ours.OrderAsync(target: target));
    }

    private async Task<PaymentKey> SendAsync(object? mode = null)
    {
        await Sim.ModeAsync(mode);
        return (await Ours.SendAsync(await Ours.OrderAsync())).Key;
    }

    private async Task AssertPaidOnceAsync(SentMoney sent)
    {
        Assert.Equal((PayoutStatus.Paid, null), (sent.Status, sent.Doubt));
        Assert.Single(await Sim.PaidAsync());
        var invoice = Assert.Single(await Sim.FetchedAsync());
        Assert.All(
            await Sim.RequestsAsync("pay_invoice"), one => Assert.Equal(invoice, $"{one.GetProperty("invoice")}"));
    }
}
