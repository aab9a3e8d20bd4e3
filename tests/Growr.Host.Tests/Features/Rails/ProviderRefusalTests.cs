using System.Diagnostics.Metrics;
using System.Net.Http.Json;
using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>What a provider refuses reaches people, and nothing is paid twice on the way.</summary>
[Requires(Need.Node), Slow]
public sealed class ProviderRefusalTests : IAsyncLifetime
{
    private const string Questions = "status/v1/query";
    private readonly PhoneHouse _house = new();

    private Lender Lender => _house.Lender;
    private MomoSim Sim => _house.Sim;

    public async ValueTask InitializeAsync()
    {
        await _house.InitializeAsync();
        // The answer to the trial must not meet the mode of a test.
        await _house.UntilAsync(CallbacksAsync, calls => calls.Count > 0);
    }

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    [Fact]
    public async Task A_separate_short_code_pays_out_once_it_has_its_own_app_and_operator()
    {
        Assert.Equal("401.003.01", Assert.Single((await ConnectAsync(("payoutShortCode", "600998"))).Refusals).Code);
        var key = await SendAsync();
        await _house.PayoutAsync(key, one => one is { Status: PayoutStatus.Ready, Why: "401.003.01" });

        await ConnectAsync(("payoutShortCode", "600998"), ("payoutConsumerKey", "b2c-key"),
            ("payoutConsumerSecret", "b2c-secret"), ("payoutInitiatorName", "b2c-initiator"),
            ("payoutSecurityCredential", "b2c-credential"));
        // The paybill's operator does not stop the other one.
        await Sim.ModeAsync(new { credential = "another", payout = "silent" });
        await _house.PayAsync(new { amount = 12_000 });
        await RefusedAsync(RefusalCause.Password);

        Assert.Null((await _house.PayoutAsync(key, one => one.Status == PayoutStatus.Paid, seconds: 10)).Why);
        await PaidOnceAsync(1);
    }

    [Fact]
    public async Task An_expired_password_is_used_no_more_and_payments_wait_for_the_new_one()
    {
        var member = await Lender.BorrowerAsync();
        await Lender.LendAsync(member);
        var small = await _house.PayAsync(new { amount = 10, msisdn = member.Phone });
        await _house.ArrivalAsync(small, ArrivalStatus.Booked);
        await Sim.ModeAsync(new { credential = "new" });
        var large = await _house.PayAsync(new { amount = 12_000, msisdn = member.Phone });
        Assert.Equal("2001", (await RefusedAsync(RefusalCause.Password)).Code);
        Assert.Equal(1, await GaugeAsync("refusals"));
        await RefusesAsync(Codes.RailUnavailable, SendAsync());
        var asked = await Sim.CountAsync(Questions);

        foreach (var days in (int[])[2, 7])
            await _house.PassAsync(TimeSpan.FromDays(days));
        Assert.Equal(asked, await Sim.CountAsync(Questions));
        await ConnectAsync(("securityCredential", "new"));

        await _house.ArrivalAsync(large, ArrivalStatus.Booked);
        Assert.Null((await _house.ArrivalAsync(small, ArrivalStatus.Booked)).Doubt);
        Assert.Equal(0, await GaugeAsync("refusals"));
    }

    [Fact]
    public async Task Connecting_finds_a_locked_operator_and_a_missing_right_without_paying()
    {
        await Sim.ModeAsync(new { status = 8006, refuse = new { paymentrequest = "forbidden" } });
        await ConnectAsync();
        Assert.Equal("8006", (await RefusedAsync(RefusalCause.Password)).Code);
        Assert.Equal("403.002.1001", (await RefusedAsync(RefusalCause.NotAllowed)).Code);

        await Sim.ModeAsync(new { status = 0, refuse = new { } });
        Assert.Empty((await Lender.DoAsync(new RetryRail("MPESA"))).Refusals);
        await PaidOnceAsync(0);
    }

    [Fact]
    public async Task Payouts_over_the_rate_limit_are_sent_again_one_by_one()
    {
        await Sim.ModeAsync(new { status = 25, refuse = new { paymentrequest = "spike" } });
        var first = await SendAsync();
        await _house.PayoutAsync(first, one => one is { Status: PayoutStatus.Ready, Why: "500.003.02" });
        await Sim.ModeAsync(new { refuse = new { } });
        var sent = await Sim.CountAsync("paymentrequest");
        PaymentKey[] keys = [first, await SendAsync(), await SendAsync()];

        await _house.PassAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(sent + 1, await Sim.CountAsync("paymentrequest"));
        foreach (var key in keys)
            await _house.PayoutAsync(key, one => one.Status == PayoutStatus.Paid, seconds: 2);
        await PaidOnceAsync(3);
    }

    [Fact]
    public async Task A_refused_question_is_shown_and_ends_no_payout()
    {
        await Sim.ModeAsync(new { status = 25, payout = "silent" });
        var open = await _house.PayoutAsync(await SendAsync(), one => one.Why == "25", seconds: 10);

        Assert.Equal((PayoutStatus.Accepted, RefusalCause.Unclear.Advice()), (open.Status, open.Advice));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SettlePayout(open.Key)));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new DismissPayout(open.Key)));
    }

    [Fact]
    public async Task A_failed_payout_is_listed_with_its_reason_until_it_is_seen()
    {
        await Sim.ModeAsync(new { result = 2040 });
        var failed = await _house.PayOutAsync(await Lender.SignedAsync());
        Assert.Equal(1, await GaugeAsync("payouts.failed"));
        Assert.Equal(RefusalCause.Recipient.Advice(),
            Assert.Single((await Lender.AskAsync(new ListPayouts())).Items()).Advice);

        await Lender.DoAsync(new DismissPayout(failed.Key));

        Assert.Equal(0, await GaugeAsync("payouts.failed"));
        Assert.Empty(await _house.Gate.Get<MobileMoney>().ListedAsync(Lender.Tenant, EntityKinds.Payouts));
    }

    [Fact]
    public async Task A_transfer_that_MoMo_refuses_ends_and_the_next_one_clears_the_refusal()
    {
        await UseMomoAsync();
        await Sim.ModeAsync(new { refuse = new { transfer = "NOT_ALLOWED" } });
        var failed = await _house.PayOutAsync(await Lender.SignedAsync());
        Assert.Equal((PayoutStatus.Failed, "NOT_ALLOWED"), (failed.Status, failed.Why));
        await RefusedAsync(RefusalCause.NotAllowed);

        await Sim.ModeAsync(new { refuse = new { } });
        Assert.Equal(PayoutStatus.Paid, (await _house.PayOutAsync(failed.LoanKey)).Status);

        Assert.Equal((0, 0), (await GaugeAsync("refusals"), await GaugeAsync("payouts.failed")));
        await PaidOnceAsync(1);
    }

    [Fact]
    public async Task An_order_that_MPesa_does_not_find_is_in_doubt_early_only_after_the_timeout_of_its_queue()
    {
        await Sim.ModeAsync(new { payout = "lost" });
        var queued = await _house.PayoutAsync(await SendAsync(), one => one.Status == PayoutStatus.Accepted);
        await Sim.ModeAsync(new { payout = "dropped" });
        var dropped = await _house.PayoutAsync(await SendAsync(), one => one.Why == "QUEUE_TIMEOUT");
        await _house.PassAsync(TimeSpan.Zero);

        await _house.PassAsync(TimeSpan.FromMinutes(16));

        await _house.PayoutAsync(dropped.Key, one => one.Doubt is not null);
        await _house.UntilAsync(CallbacksAsync, calls => calls.Count == 4);
        Assert.Null((await _house.PayoutAsync(queued.Key, one => one.Why == "2033")).Doubt);
        Assert.Equal(1, await GaugeAsync("payouts.doubted"));
    }

    [Fact]
    public async Task A_transfer_that_MoMo_has_lost_is_in_doubt_soon_but_can_be_stopped_only_after_a_day()
    {
        await UseMomoAsync();
        await Sim.ModeAsync(new { payout = "lost" });
        var lost = await _house.PayoutAsync(await SendAsync(), one => one.Status == PayoutStatus.Accepted);
        await _house.PassAsync(TimeSpan.FromMinutes(5));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SettlePayout(lost.Key)));
        await _house.PassAsync(TimeSpan.FromMinutes(11));
        Assert.Equal(PayoutDoubt.ProviderSilent, (await Lender.AskAsync(new FindPayout(lost.Key)))!.Doubt);
        Assert.Equal(0, await GaugeAsync("payouts.waiting"));
        await _house.PassAsync(TimeSpan.FromHours(23));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new SettlePayout(lost.Key)));
        Assert.Equal(1, await GaugeAsync("payouts.waiting"));
        await _house.PassAsync(TimeSpan.FromHours(1));
        await Lender.BothAsync(new SettlePayout(lost.Key, Reason: "Not on the statement"));

        await Sim.ModeAsync(new { payout = "ok" });
        var next = await SendAsync(lost.LoanKey);
        await _house.PayoutAsync(next, one => one.Status == PayoutStatus.Paid, seconds: 10);
        await PaidOnceAsync(1);
    }

    [Fact]
    public async Task A_provider_that_a_restore_has_paused_is_counted_until_it_is_connected_again()
    {
        await _house.Gate.Get<Growr.Features.Core.Store.AccountsStore>().DoAsync(async db =>
            (await db.Set<RailRow>().FindAsync(Lender.Tenant.Value, Daraja.Kind.Name))!.IsPaused = true);
        Assert.Equal(1, await GaugeAsync("paused"));
        await _house.ConnectAsync();
        Assert.Equal(0, await GaugeAsync("paused"));
    }

    [Fact]
    public async Task A_refused_repeat_of_a_return_does_not_free_the_money_for_a_loan()
    {
        var proof = await _house.PayAsync(new { amount = 80 });
        var money = await _house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
        await Sim.ModeAsync(new { mute = true });
        await Lender.DoAsync(new ReturnArrival(money.Key));
        await _house.PassAsync(TimeSpan.Zero);

        await Sim.ModeAsync(new { refuse = new { request = "forbidden" } });
        await _house.PassAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(ArrivalStatus.Returning, (await Lender.AskAsync(new FindArrival("MPESA", proof)))!.Status);
        await RefusedAsync(RefusalCause.NotAllowed);
    }

    [Theory]
    [InlineData("passkey", 1, 1, "to paybill 600999")]
    [InlineData("busy", 2, 0, "to paybill 600999")]
    [InlineData("INVALID_CURRENCY", 1, 1, "could not ask your phone")]
    public async Task A_refused_prompt_ends_in_a_text_message(string no, int tries, int refusals, string text)
    {
        if (no == "INVALID_CURRENCY")
            await UseMomoAsync();
        var member = await Lender.BorrowerAsync();
        await Sim.ModeAsync(new { refuse = new { processrequest = no, requesttopay = no } });
        await Lender.DoAsync(new AnnouncePayment(await Lender.LendAsync(member), Kes("60"), Prompt: true));

        for (var minute = 0; minute < 3; minute++)
            await _house.PassAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(tries, await Sim.CountAsync("processrequest") + await Sim.CountAsync("requesttopay"));
        Assert.Equal(refusals, await GaugeAsync("refusals"));
        await _house.TextAsync(member, text);
    }

    [Theory]
    [InlineData(true, "60", false)]
    [InlineData(false, "60", false)]
    [InlineData(true, "59", true)]
    public async Task After_an_outage_nobody_is_asked_to_pay_what_has_been_paid(bool prompt, string paid, bool isAsked)
    {
        var member = await Lender.BorrowerAsync();
        var loan = await Lender.LendAsync(member);
        await Lender.DoAsync(new AddRepayment(loan, Kes("70"), PaymentRail.Bank, "BEFORE1"));
        await Sim.ModeAsync(new { refuse = new { processrequest = "passkey" } });

        await _house.OutageAsync(AnnounceAsync,
            () => Lender.DoAsync(new AddRepayment(loan, Kes(paid), PaymentRail.Bank, "AFTER1")));

        Assert.Equal(isAsked, _house.Inbox.Unread(member.Phone).Exists(text => text.Contains("to paybill")));

        async Task AnnounceAsync()
        {
            await Lender.DoAsync(new AnnouncePayment(loan, Kes("60"), prompt));
            await _house.PassAsync(TimeSpan.FromSeconds(10));
        }
    }

    [Fact]
    public async Task A_masked_number_suggests_a_loan_and_books_only_with_a_code()
    {
        var member = await Lender.BorrowerAsync();
        var (loan, msisdn) = (await Lender.LendAsync(member), $"2547 ***** {member.Phone[^3..]}");
        var code = (await Lender.DoAsync(new AnnouncePayment(loan, Kes("100")))).Code;
        await _house.Portal.PassAsync(days: 4);

        var named = await _house.PayAsync(new { @ref = "Halima", amount = 7, msisdn });
        Assert.Equal(loan, (await _house.ArrivalAsync(named, ArrivalStatus.Unmatched)).LoanKey);
        var other = await _house.PayAsync(new { @ref = code, amount = 8, msisdn = $"2541{msisdn[4..]}" });
        await _house.ArrivalAsync(other, ArrivalStatus.Unmatched);
        await _house.ArrivalAsync(await _house.PayAsync(new { @ref = code, amount = 9, msisdn }), ArrivalStatus.Booked);
    }

    [Fact]
    public async Task Money_for_a_till_is_listed_and_not_booked()
    {
        var member = await Lender.BorrowerAsync();
        await Lender.LendAsync(member);
        using var http = new HttpClient();
        using var answer = await http.PostAsJsonAsync(_house.Rail.ConfirmationUrl, new Dictionary<string, string>
        {
            ["TransID"] = "ULQ014ABCD",
            ["TransAmount"] = "100.00",
            ["BusinessShortCode"] = "7001234",
            ["BillRefNumber"] = member.Phone,
        });

        answer.EnsureSuccessStatusCode();
        await _house.ArrivalAsync("ULQ014ABCD", ArrivalStatus.Unmatched);
        await RefusedAsync(RefusalCause.OtherPayee);
    }

    [Fact]
    public async Task A_pull_that_fails_is_shown_with_its_first_failure_until_it_works()
    {
        await _house.PassAsync(TimeSpan.Zero);
        await Sim.ModeAsync(new { refuse = new { query = "internal" } });
        await _house.PassAsync(TimeSpan.FromMinutes(10));
        var first = await RefusedAsync(RefusalCause.NoList);
        await _house.PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(first, await RefusedAsync(RefusalCause.NoList));

        await Sim.ModeAsync(new { refuse = new { } });
        await _house.PassAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(0, await GaugeAsync("refusals"));
    }

    private Task<RailView> ConnectAsync(params (string Name, string Value)[] changed) => Lender.ConnectAsync(
        Daraja.Kind, Sim.Url, changed.ToDictionary().UnionBy(MomoSim.MpesaSettings, one => one.Key).ToDictionary());

    private async Task UseMomoAsync()
    {
        await Lender.DoAsync(new DisconnectRail("MPESA"));
        await Lender.ConnectAsync(MtnMomo.Kind, Sim.Url, MomoSim.MomoSettings);
    }

    private async Task<PaymentKey> SendAsync(LoanKey? loan = null)
    {
        var payment = await Lender.DoAsync(new AddDisbursement(loan ?? await Lender.SignedAsync()));
        return (await Lender.DoAsync(new SendPayout(payment.Key), Lender.SecondAdmin)).Key;
    }

    private Task<RailRefusal> RefusedAsync(RefusalCause cause) => _house.UntilAsync(
        async () => (await Lender.AskAsync(new ListRails())).SelectMany(rail => rail.Refusals)
            .FirstOrDefault(one => one.Advice == cause.Advice()), _ => true);

    private async Task<int?> GaugeAsync(string name)
    {
        await _house.IdleAsync();
        await _house.Gate.Get<RailMetrics>().RunNowAsync(default);
        return Gauges.Read(_house.Gate.Get<IMeterFactory>().Create("Growr.Rails"), $"growr.rails.{name}");
    }

    private async Task PaidOnceAsync(int payouts) => Assert.Equal(Enumerable.Repeat(1, payouts),
        (await _house.SimsAsync("payouts")).Select(one => one.GetProperty("requests").GetInt32()));

    // The balance is read all the time, whatever a test does.
    private async Task<List<string>?> CallbacksAsync() =>
    [
        .. (await _house.SimsAsync("callbacks")).Select(call => call.GetProperty("url").GetString()!)
            .Where(url => !url.EndsWith("/balance", StringComparison.Ordinal)),
    ];
}
