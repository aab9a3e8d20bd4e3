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
    public async Task The_refusal_of_a_mistyped_provider_names_the_wallets_too()
    {
        await BeginAsync();
        await RefusedAsync(LightningOffice.Provider, () => Office.DoAsync(new RetryRail("lightning")));
    }

    [Theory, EachWallet]
    public async Task After_a_restore_payouts_wait_until_a_request_that_the_wallet_reads_late_would_show(string profile)
    {
        await BeginAsync(profile);
        var ours = Ours with { Office = await Office.RestoredNeighbourAsync(), Sim = await Peer.WalletAsync() };
        await ours.Sim.ModeAsync(new { profile });
        await ours.ConnectAsync(ours.Sim.Connection);
        await ours.PassAsync(0);
        var (key, wallets) = (await ours.OrderAsync(), Office.Gate.Get<Wallets>());
        await ours.PassAsync(359);
        await RefusedAsync("six hours", () => ours.SendAsync(key));

        // Electrum lists a payment only once it has arrived.
        await ours.Sim.ModeAsync(new { pay = profile == "electrum" ? null : "pending" });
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
        Assert.Equal(PayoutStatus.Paid, (await ours.ReviewAsync(await ours.SendAsync(key))).Status);
    }

    [Theory, EachWallet(Always = ["alby", "coinos"])]
    public async Task Loans_are_paid_to_an_address_an_LNURL_and_an_invoice_with_their_fees(string profile)
    {
        await BeginAsync(profile);
        await Sim.ModeAsync(new { feeMsat = 2001 });
        var invoice = await Sim.PayeeInvoiceAsync(new { amount = 5_000_000 });
        foreach (var target in (string[])[Sim.PayeeAddress, Sim.PayeeLnurl, invoice])
        {
            var sent = await Ours.ReviewAsync(await Ours.SendAsync(await Ours.OrderAsync(5000, target)));
            Assert.Equal((PayoutStatus.Paid, profile == "coinos" ? null : Office.Of(3)), (sent.Status, sent.Fee));
            Assert.Equal(profile != "primal", (await Sim.PaidAsync())[^1].Text("payment_hash") == sent.Proof);
            Assert.Equal(LoanStatus.Disbursed, (await Office.Lender.LoanAsync(sent.LoanKey)).Status);
        }
        await Ours.PassAsync(11);
        Assert.Empty((await Office.AskAsync(new ListUnknownSpends())).Edges);
        Assert.Equal(9, await Ours.FeesAsync());
    }

    [Theory]
    [EachWallet("{'payError':'PAYMENT_FAILED'}")]
    [EachWallet("{'payError':'INTERNAL'}")]
    [EachWallet("{'mute':['pay_invoice'],'hangsUp':true}")]
    public async Task An_error_or_a_lost_answer_does_not_fail_what_was_paid(string profile, string mode)
    {
        await BeginAsync(profile);
        var key = await SendAsync(WalletBench.Json(mode));
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 1));
    }

    [Theory, EachWallet(Always = ["primal", "coinos"])]
    public async Task A_success_is_not_sent_again_and_without_a_proof_admins_settle_it_at_once(string profile)
    {
        await BeginAsync(profile);
        var sent = await Ours.PayoutAsync(await SendAsync(), minutes: 1);
        Assert.Equal(Ours.ShowsProof ? null : PayoutDoubt.PaidWithoutProof, sent.Doubt);

        await AssertPaidOnceAsync(sent);
        await Ours.PassAsync(11);
        Assert.Single(await Sim.PayRequestIdsAsync());
        Assert.Equal(LoanStatus.Disbursed, (await Office.Lender.LoanAsync(sent.LoanKey)).Status);
        Assert.Empty(await Office.UnknownAsync());
    }

    [Theory, EachWallet]
    public async Task A_success_that_an_older_release_noted_only_in_the_row_goes_to_the_admins(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { pay = "pending", payError = "INTERNAL" });
        var rows = Office.Gate.Get<SpendingStore>();
        await rows.NoteWhyAsync((await rows.FindAsync(Office.Tenant, key))!.Row, "WRONG_PREIMAGE");
        Assert.Equal(PayoutDoubt.PaidWithoutProof, (await Ours.PayoutAsync(key, minutes: 1)).Doubt);
        Assert.Single(await Sim.PayRequestIdsAsync());
    }

    [Theory, EachWallet(Always = ["primal"])]
    public async Task A_restarted_node_repeats_the_stored_request_until_it_has_an_answer(string profile)
    {
        await BeginAsync(profile);
        using var folder = new TestFolder();
        var (sim, settings) = (await Peer.WalletAsync(), LightningHouse.WithLightning(KilledTests.SettingsIn(folder)));
        await sim.ModeAsync(new { profile, mute = (string[])["pay_invoice"], hangsUp = true });
        var (office, key) = await KilledTests.WithAsync(settings, async api =>
        {
            var founded = await WalletOffice.FoundAsync(api.Gate);
            await founded.ConnectAsync(sim);
            var payment = await founded.WaitingAsync(PaymentRail.Lightning, sim.PayeeAddress);
            await founded.DoAsync(new SendPayout(payment.Key), founded.Lender.SecondAdmin);
            await api.Gate.Get<PayoutJob>().RunNowAsync(founded.Tenant);
            await founded.SettleAsync();
            return (founded, payment.Key);
        });
        await sim.ModeAsync(new { hangsUp = true });

        var doubt = await RestartAsync();
        Assert.Equal(profile == "primal" ? PayoutDoubt.PaidWithoutProof : null, doubt);
        var ids = await sim.PayRequestIdsAsync();
        Assert.Equal(doubt, await RestartAsync());
        Assert.Equal(ids, await sim.PayRequestIdsAsync());
        Assert.Equal((1, 1), (ids.Distinct().Count(), (await sim.PaidAsync()).Count));

        Task<PayoutDoubt?> RestartAsync() => KilledTests.WithAsync(settings, async api =>
        {
            await api.Gate.Get<PayoutJob>().RunNowAsync(office.Tenant);
            return (await office.On(api.Gate).AskAsync(new FindPayout(key)))!.Doubt;
        });
    }

    [Theory, EachWallet(Always = ["primal"])]
    public async Task After_silence_only_the_same_request_follows_even_if_the_wallet_refuses_the_repeat(string profile)
    {
        await BeginAsync(profile);
        await SendAsync(WalletBench.Json("{'mute':['pay_invoice'],'hangsUp':true}"));
        await Ours.PassAsync(0);
        await Sim.ModeAsync(new { errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        await Ours.PassAsync(1);
        await Sim.ModeAsync();
        await Ours.PassAsync(1);
        var ids = await Sim.PayRequestIdsAsync();
        // The other wallets show the payment, so they get no repeat.
        Assert.Equal(profile == "primal" ? 2 : 1, ids.Count);
        Assert.Equal((1, 1), (ids.Distinct().Count(), (await Sim.PaidAsync()).Count));
    }

    [Theory, EachWallet(Always = ["alby"])]
    public async Task A_payment_that_fails_is_tried_again_only_if_a_look_up_confirms_that(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { pay = "failed" });
        Assert.Equal(PayoutStatus.Sending, (await Ours.PayoutAsync(key, minutes: 1)).Status);
        await Sim.ModeAsync();
        var sent = await Ours.PayoutAsync(key, minutes: 1);
        if (Ours.ShowsFailure)
            await AssertPaidOnceAsync(sent);
        else
            Assert.Single(await Sim.PayRequestIdsAsync());
    }

    [Theory, EachWallet]
    public async Task A_request_that_is_not_found_and_carried_out_six_hours_late_pays_once(string profile)
    {
        await BeginAsync(profile);
        var payee = new { invoice = new { expiry = 86400 } };
        var key = await SendAsync(new { silent = new[] { "pay_invoice" }, hangsUp = true, payee });
        await Ours.PassAsync(5);
        Assert.Equal(PayoutDoubt.ProviderSilent, (await Ours.PayoutAsync(key, minutes: 355)).Doubt);
        await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Sim.CatchUpAsync();
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key));
    }

    [Theory, EachWallet]
    public async Task A_payment_that_is_not_found_is_in_doubt_after_its_expiry_until_two_admins_end_it(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        var sent = await Ours.PayoutAsync(key, minutes: 90);
        Assert.Equal((PayoutDoubt.ProviderSilent, "QUOTA_EXCEEDED"), (sent.Doubt, sent.Why));
        await Office.DoAsync(new SettlePayout(key));
        await Office.DoAsync(new SettlePayout(key), Office.Lender.SecondAdmin);
        Assert.Equal(PayoutStatus.Failed, (await Ours.PayoutAsync(key)).Status);
    }

    [Theory, EachWallet]
    public async Task Admins_stop_a_refused_payout_at_once_and_it_leaves_the_daily_limit_free(string profile)
    {
        await BeginAsync(profile);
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
        await AssertSecondPayoutPaysAsync(sent);
    }

    [Theory, EachWallet(Always = ["alby"])]
    public async Task A_payment_in_flight_cannot_be_ended_while_it_shows_and_counts_when_it_arrives(string profile)
    {
        await BeginAsync(profile);
        await Office.BalanceAsync(LightningOffice.Provider);
        var key = await SendAsync(new { pay = "pending", payError = "INTERNAL" });
        await Ours.PassAsync(1);
        await Ours.PassAsync(60);
        await Office.BalanceAsync(LightningOffice.Provider);
        Assert.Equal(PayoutDoubt.ProviderSilent, (await Ours.PayoutAsync(key, minutes: 1500)).Doubt);
        if (Ours.ShowsPending)
            await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Sim.SettleAsync((await Sim.FetchedAsync())[0]);
        await AssertPaidOnceAsync(await Ours.PayoutAsync(key, minutes: 10));
    }

    [Theory, EachWallet(Always = ["alby"])]
    public async Task A_payment_that_fails_unheard_after_its_expiry_can_be_ended_on_the_same_day(string profile)
    {
        await BeginAsync(profile);
        await Office.BalanceAsync(LightningOffice.Provider);
        var key = await SendAsync(WalletBench.Json("{'pay':'pending','mute':['pay_invoice'],'hangsUp':true}"));
        await Ours.PassAsync(1);
        await Ours.PassAsync(70);
        await Sim.ChangeAsync((await Sim.FetchedAsync())[0], new { state = "failed" });
        await Office.BalanceAsync(LightningOffice.Provider);

        Assert.Equal(PayoutStatus.Failed, (await EndAsync(key, minutes: 60)).Status);
        Assert.Equal((null, null), (await Office.BalanceAsync(LightningOffice.Provider)).Differences());
    }

    [Theory, EachWallet]
    public async Task A_payment_that_stays_pending_can_be_ended_when_no_route_can_hold_it_any_longer(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { pay = "pending" });
        await Ours.PassAsync(1);
        await Ours.PassAsync(14 * 24 * 60);
        if (Ours.ShowsPending)
            await RefusedAsync("may still be paid", () => Office.DoAsync(new SettlePayout(key)));
        await Ours.PassAsync(2 * 24 * 60);
        await Office.DoAsync(new SettlePayout(key));
        await Office.DoAsync(new SettlePayout(key), Office.Lender.SecondAdmin);
        Assert.True(await Ours.PayoutAsync(key, minutes: 90) is { Status: PayoutStatus.Failed, Doubt: null });
    }

    [Theory, EachWallet]
    public async Task A_second_invoice_is_fetched_only_when_the_first_has_failed_and_expired(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { pay = "pending", payee = new { invoice = new { expiry = 7200 } } });
        await Ours.PassAsync(1);
        await Sim.ChangeAsync((await Sim.FetchedAsync())[0], new { state = "failed" });
        Assert.NotEqual(PayoutStatus.Failed, (await Ours.PayoutAsync(key, minutes: 110)).Status);
        var failed = await EndAsync(key, minutes: 90);
        Assert.Equal((PayoutStatus.Failed, null, 1), (failed.Status, failed.Doubt, (await Sim.FetchedAsync()).Count));
        await Sim.ModeAsync();
        await AssertSecondPayoutPaysAsync(failed);
    }

    [Theory, EachWallet(Always = ["alby", "primal"])]
    public async Task A_failed_payment_that_turns_into_a_settled_one_is_not_paid_again(string profile)
    {
        await BeginAsync(profile);
        var key = await SendAsync(new { pay = "failed" });
        var failed = await EndAsync(key, minutes: 200);
        Assert.Equal(PayoutStatus.Failed, failed.Status);
        var again = await Office.DoAsync(new AddDisbursement(failed.LoanKey));
        await Sim.ModeAsync();
        await Sim.SettleAsync((await Sim.FetchedAsync())[0]);
        // A look-up finds it before any sweep, if it shows the proof.
        if (!Ours.ShowsProof)
            await Ours.PassAsync(10);
        await RefusedAsync("paid already", () => Ours.SendAsync(again.Key));
        Assert.Equal(profile == "primal" ? null : PayoutDoubt.PaidAfterAll, (await Ours.PayoutAsync(key)).Doubt);
        Assert.Single(await Sim.PaidAsync());
    }

    [Theory, EachWallet]
    public async Task A_connection_that_may_read_the_balance_shows_money_that_has_left_unlisted(string profile)
    {
        await BeginAsync(profile);
        await Sim.ModeAsync(new { errors = new { get_balance = "RESTRICTED" } });
        await Ours.ConnectAsync(Sim.Connection);
        Assert.False((await Office.RailAsync(LightningOffice.Provider)).Wallet!.Abilities!.TellsBalance);
        await Sim.ModeAsync();
        await Ours.ConnectAsync(Sim.Connection);
        await Sim.ModeAsync(new { lostMsat = 30_000_000 });
        Assert.Equal(("30000", null), (await Office.BalanceAsync(LightningOffice.Provider)).Differences());
    }

    [Theory, EachWallet(Always = ["alby", "coinos"])]
    public async Task A_fee_above_the_limit_is_reported_and_stops_further_payouts(string profile)
    {
        await BeginAsync(profile);
        var sent = await Ours.PayoutAsync(await SendAsync(new { feeMsat = 5_000_000, ignoresMaxFee = true }));
        Assert.Equal((PayoutDoubt.FeeTooHigh, 5000), ((await Ours.ReviewAsync(sent)).Doubt, await Ours.FeesAsync()));
        Assert.Equal(610_000, (await Sim.RequestsAsync("pay_invoice"))[0].GetProperty("max_fee").GetInt64());
        await RefusedAsync("fee above the limit", () => SendAsync());
    }

    [Theory, EachWallet]
    public async Task Payouts_keep_to_both_limits_which_are_zero_unless_set(string profile)
    {
        await BeginAsync(profile);
        await RefusedAsync("at most 100000", async () => await Ours.SendAsync(await Ours.OrderAsync(100_001)));
        await Ours.SendAsync(await Ours.OrderAsync(100_000));
        await RefusedAsync("daily limit", () => SendAsync());
        await Office.ConnectAsync(LightningOffice.Provider, new() { ["connection"] = Sim.Connection });
        await RefusedAsync("at most 0", () => SendAsync());
        Assert.Single(await Sim.FetchedAsync());
    }

    [Theory, EachWallet]
    public async Task A_payee_cannot_have_an_old_invoice_or_one_of_ours_counted_as_a_payout(string profile)
    {
        await BeginAsync(profile);
        var first = await Ours.ReviewAsync(await Ours.PayoutAsync(await SendAsync()));
        var key = await Ours.OrderAsync();
        foreach (var pr in (string[])[.. await Sim.FetchedAsync(), await Ours.InvoiceAsync(first.LoanKey, 60_000)])
        {
            await Sim.ModeAsync(new { payee = new { pr } });
            await RefusedAsync(profile == "primal" ? "invoice" : "used before", () => Ours.SendAsync(key));
        }
        Assert.Single(await Sim.RequestsAsync("pay_invoice"));
    }

    [Theory, EachWallet]
    public async Task A_target_is_checked_when_the_borrower_applies(string profile)
    {
        await BeginAsync(profile);
        foreach (var target in (string[])["not an address", await Sim.PayeeInvoiceAsync(new { network = "bc" })])
            await RefusedAsync("cannot pay to", () => Ours.OrderAsync(target: target));
    }

    private async Task<PaymentKey> SendAsync(object? mode = null)
    {
        await Sim.ModeAsync(mode);
        return (await Ours.SendAsync(await Ours.OrderAsync())).Key;
    }

    // No real wallet still calls a payment failed once its invoice has expired, so admins decide.
    private async Task<SentMoney> EndAsync(PaymentKey key, int minutes)
    {
        var sent = await Ours.PayoutAsync(key, minutes);
        return Ours.Profile == "nip47" ? sent : await Ours.DecideAsync(key);
    }

    private async Task AssertSecondPayoutPaysAsync(SentMoney failed)
    {
        var again = await Ours.SendAsync((await Office.DoAsync(new AddDisbursement(failed.LoanKey))).Key);
        Assert.Equal((PayoutStatus.Paid, 1), ((await Ours.ReviewAsync(again)).Status, (await Sim.PaidAsync()).Count));
    }

    private async Task AssertPaidOnceAsync(SentMoney sent)
    {
        sent = await Ours.ReviewAsync(sent);
        Assert.Equal((PayoutStatus.Paid, null), (sent.Status, sent.Doubt));
        Assert.Single(await Sim.PaidAsync());
        var invoice = Assert.Single(await Sim.FetchedAsync());
        Assert.All(
            await Sim.RequestsAsync("pay_invoice"), one => Assert.Equal(invoice, $"{one.GetProperty("invoice")}"));
    }
}
