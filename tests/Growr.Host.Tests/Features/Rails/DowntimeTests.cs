using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails;

/// <summary>M-Pesa answers by callback, and only once. A node that was away has missed its answers.</summary>
[Requires(Need.Node)]
public sealed class DowntimeTests
{
    [Fact]
    public async Task The_time_for_which_the_node_was_off_does_not_lengthen_its_pauses()
    {
        await using var house = await PhoneHouse.StartAsync();
        await house.Sim.ModeAsync(new { mute = true });
        var payout = await SendAsync(house, PayoutStatus.Accepted);
        var proof = await house.PayAsync(new { amount = 200_000, msisdn = "254799000001" });
        await ReportAsync(house, proof);

        await house.RestartAsync(TimeSpan.FromMinutes(40));
        await house.Sim.ModeAsync(new { mute = false });
        await house.PassAsync(Pause);

        await AssertPaidOnceAsync(house, payout);
        await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);
    }

    [Fact, Slow]
    public async Task A_request_that_never_arrived_is_sent_within_a_minute_of_the_start()
    {
        await using var house = await PhoneHouse.StartAsync();
        // The node then has a token, so it cannot tell whether its next request has arrived.
        await SendAsync(house, PayoutStatus.Paid);
        await house.Sim.ModeAsync(new { down = true });
        var payout = await SendAsync(house, PayoutStatus.Sending);

        await house.RestartAsync(TimeSpan.FromHours(2));
        await house.Sim.ModeAsync(new { down = false });
        await house.PassAsync(Pause);
        await house.PassAsync(Pause);

        await AssertPaidOnceAsync(house, payout);
    }

    [Theory, Slow]
    [InlineData(5)]
    [InlineData(-90)]
    public async Task A_start_ends_a_long_pause_also_if_the_clock_was_ahead_before(int secondsLater)
    {
        await using var house = await PhoneHouse.StartAsync();
        await house.Sim.ModeAsync(new { mute = true });
        var payout = await SendAsync(house, PayoutStatus.Accepted);
        await house.PassAsync(TimeSpan.FromHours(2));

        await house.RestartAsync(TimeSpan.FromSeconds(secondsLater));
        await house.Sim.ModeAsync(new { mute = false });
        await house.PassAsync(Pause);

        await AssertPaidOnceAsync(house, payout);
    }

    [Fact, Slow]
    public async Task A_clock_that_is_set_back_after_the_start_holds_up_no_payout()
    {
        await using var house = await PhoneHouse.StartAsync();
        var loan = await house.Lender.SignedAsync();
        await house.RestartAsync(TimeSpan.FromMinutes(10));

        await house.PassAsync(TimeSpan.FromMinutes(-5));

        await AssertPaidOnceAsync(house, (await house.PayOutAsync(loan)).Key);
    }

    private static async Task<PaymentKey> SendAsync(PhoneHouse house, PayoutStatus reached)
    {
        var payment = await house.Lender.WaitingPayoutAsync(await house.Lender.BorrowerAsync());
        await house.Lender.DoAsync(new SendPayout(payment.Key), house.Lender.SecondAdmin);
        await house.PayoutAsync(payment.Key, payout => payout.Status == reached);
        return payment.Key;
    }

    // The amount is too large to be believed without a check.
    private static async Task ReportAsync(PhoneHouse house, string proof)
    {
        using var http = new HttpClient();
        using var report = new StringContent(
            $$"""{"TransID":"{{proof}}","TransAmount":"200000","BusinessShortCode":"600999","BillRefNumber":"A"}""");
        using var answer = await http.PostAsync(house.Rail.ConfirmationUrl, report);
        answer.EnsureSuccessStatusCode();
        await house.ArrivalAsync(proof, ArrivalStatus.Unchecked);
    }

    private static async Task AssertPaidOnceAsync(PhoneHouse house, PaymentKey key)
    {
        await house.PayoutAsync(key, payout => payout.Status == PayoutStatus.Paid);
        Assert.All(await house.SimsAsync("payouts"), paid => Assert.Equal(1, paid.GetProperty("requests").GetInt32()));
    }

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(30);
}
