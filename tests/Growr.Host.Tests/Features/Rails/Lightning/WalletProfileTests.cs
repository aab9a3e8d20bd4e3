using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A node whose timers wait for the test.</summary>
public sealed class ProfileHouse : LightningHouse
{
    public ProfileHouse() => NewClock = () => new TestClock();
}

/// <summary>Stories after which the wallet's balance must agree with the books.</summary>
[Requires(Need.Node)]
public sealed class WalletProfileTests(ProfileHouse house) : IClassFixture<ProfileHouse>
{
    [Theory, EachWallet(Always = ["alby-phoenixd", "coinos", "primal"])]
    public async Task A_repayment_counts_once_with_its_fee_and_an_expired_invoice_does_not(string profile)
    {
        var ours = await BeginAsync(profile);
        var ((loan, _), fee) = (await ours.Office.LoanAsync(), profile == "alby-phoenixd" ? 300 : 0);
        await ours.InvoiceAsync(loan, 7000);
        await ours.Sim.SettleAsync(await ours.InvoiceAsync(loan, 5000), new { fees_paid = fee * 1000 });
        var came = Assert.Single(await ours.Office.PaymentsAsync());
        Assert.Equal(ours.ShowsProof, came.IsCounted);
        if (!came.IsCounted)
            await ours.Office.DoAsync(new AssignArrival(came.Key, loan));

        Assert.Equal(5000, await ours.RepaidAsync(loan, minutes: 20));
        Assert.Single(await ours.Office.PaymentsAsync());
        Assert.Equal(fee, await ours.FeesAsync());
        await AssertBalancedAsync(ours);
    }

    [Theory, EachWallet]
    public async Task A_refused_payout_says_why_and_is_paid_once_when_an_admin_tries_again(string profile)
    {
        var ours = await BeginAsync(profile);
        await ours.Sim.ModeAsync(new { errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        var sent = await ours.SendAsync(await ours.OrderAsync(1000));
        Assert.Contains("Raise the budget", sent.Advice, StringComparison.Ordinal);

        await ours.Sim.ModeAsync();
        await ours.Office.DoAsync(new RetryRail(LightningOffice.Provider));
        await ours.PassAsync(0);
        await AssertPaidOnceAsync(ours, await ours.PayoutAsync(sent.Key));
    }

    [Theory, EachWallet]
    public async Task A_payout_whose_answer_is_lost_is_paid_once(string profile)
    {
        var ours = await BeginAsync(profile);
        await ours.Sim.ModeAsync(new { mute = (string[])["pay_invoice"], hangsUp = true, payee = Hurried });
        var sent = await ours.SendAsync(await ours.OrderAsync(2000));
        await ours.PassAsync(1);
        await AssertPaidOnceAsync(ours, await ours.PayoutAsync(sent.Key, minutes: 2));
    }

    [Theory, EachWallet(Always = ["alby"])]
    public async Task A_payout_that_fails_after_the_wait_for_its_answer_can_be_stopped(string profile)
    {
        var ours = await BeginAsync(profile);
        await ours.Sim.ModeAsync(new { pay = "pending", slow = true, payee = Hurried });
        var (key, asked) = (await ours.OrderAsync(3000), (await ours.Sim.PayRequestIdsAsync()).Count);
        await ours.Office.DoAsync(new SendPayout(key), ours.Office.Lender.SecondAdmin);
        await Wait.UntilAsync(async () => (await ours.Sim.PayRequestIdsAsync()).Count > asked);
        await ours.Sim.ModeAsync(new { silent = (string[])["pay_invoice"], hangsUp = true });
        await ours.PassAsync(1);

        await ours.Sim.FailAsync();
        var sent = await ours.PayoutAsync(key, minutes: 2);
        // A wallet that follows NIP-47 calls it failed, so the node ends it.
        if (profile != "nip47")
        {
            Assert.Contains("could not pay", sent.Advice, StringComparison.Ordinal);
            sent = await ours.DecideAsync(key);
        }
        Assert.True(sent is { Status: PayoutStatus.Failed, Doubt: null });
        await AssertBalancedAsync(ours);
    }

    private static object Hurried => new { invoice = new { expiry = 90 } };

    private async Task<LightningOffice> BeginAsync(string profile)
    {
        var ours = await house.OfficeAsync(profile);
        await ours.Office.BalanceAsync(LightningOffice.Provider);
        return ours;
    }

    private static async Task AssertPaidOnceAsync(LightningOffice ours, SentMoney sent)
    {
        Assert.Equal(ours.ShowsProof, sent.Doubt is null);
        Assert.Null((await ours.ReviewAsync(sent)).Advice);
        Assert.Equal(LoanStatus.Disbursed, (await ours.Office.Lender.LoanAsync(sent.LoanKey)).Status);
        Assert.Single(await ours.Sim.PaidAsync(), one => one.Whole("amount") == sent.Amount.MinorUnits * 1000);
        Assert.Empty(await ours.Office.UnknownAsync());
        await AssertBalancedAsync(ours);
    }

    private static async Task AssertBalancedAsync(LightningOffice ours) =>
        Assert.Equal((null, null), (await ours.Office.BalanceAsync(LightningOffice.Provider)).Differences());
}
