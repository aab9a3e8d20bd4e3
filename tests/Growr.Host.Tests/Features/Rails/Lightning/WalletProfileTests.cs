using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A node with one organization for each profile of a wallet.</summary>
public sealed class ProfileHouse : LightningHouse
{
    private readonly Dictionary<string, LightningOffice> _offices = [];

    public ProfileHouse() => Clock = new TestClock();

    internal async Task<LightningOffice> OfficeAsync(string profile)
    {
        if (!_offices.TryGetValue(profile, out var ours))
        {
            ours = _offices[profile] = await LightningOffice.FoundAsync(Portal, Peer, profile);
            await ours.Office.BalanceAsync(LightningOffice.Provider);
        }
        await ours.Sim.ModeAsync(new { profile });
        return ours;
    }
}

/// <summary>Each story with each wallet of nwc-profiles.mjs. The story of a gift is in <c>GiftTests</c>.</summary>
[Requires(Need.Node)]
public sealed class WalletProfileTests(ProfileHouse house) : IClassFixture<ProfileHouse>
{
    public static TheoryData<string> Profiles =>
        ["alby", "alby-cln", "alby-phoenixd", "primal", "coinos", "lnbits", "electrum"];

    [Theory, MemberData(nameof(Profiles))]
    public async Task A_repayment_counts_once_with_its_fee_and_an_expired_invoice_does_not(string profile)
    {
        var ours = await house.OfficeAsync(profile);
        var ((loan, _), fee) = (await ours.Office.LoanAsync(), profile == "alby-phoenixd" ? 300 : 0);
        await ours.InvoiceAsync(loan, 7000);
        await ours.Sim.SettleAsync(await ours.InvoiceAsync(loan, 5000), new { fees_paid = fee * 1000 });
        var came = Assert.Single(await ours.Office.PaymentsAsync());
        Assert.Equal(ShowsProof(profile), came.IsCounted);
        if (!came.IsCounted)
            await ours.Office.DoAsync(new AssignArrival(came.Key, loan));

        Assert.Equal(5000, await ours.RepaidAsync(loan, minutes: 20));
        Assert.Single(await ours.Office.PaymentsAsync());
        Assert.Equal(fee, (await ours.Office.Lender.JournalAsync()).SelectMany(posting => posting.Lines)
            .Where(line => line.Account == LedgerAccount.NetworkFees).Sum(line => line.Amount.MinorUnits));
        await AssertBalancedAsync(ours);
    }

    [Theory, MemberData(nameof(Profiles))]
    public async Task A_refused_payout_says_why_and_is_paid_once_when_an_admin_tries_again(string profile)
    {
        var ours = await house.OfficeAsync(profile);
        await ours.Sim.ModeAsync(new { profile, errors = new { pay_invoice = "QUOTA_EXCEEDED" } });
        var sent = await ours.SendAsync(await ours.OrderAsync(1000));
        Assert.Contains("Raise the budget", sent.Advice, StringComparison.Ordinal);

        await ours.Sim.ModeAsync(new { profile });
        await ours.Office.DoAsync(new RetryRail(LightningOffice.Provider));
        await ours.PassAsync(0);
        await AssertPaidOnceAsync(ours, await ours.PayoutAsync(sent.Key), profile);
    }

    [Theory, MemberData(nameof(Profiles))]
    public async Task A_payout_whose_answer_is_lost_is_paid_once(string profile)
    {
        var ours = await house.OfficeAsync(profile);
        await ours.Sim.ModeAsync(new { profile, mute = (string[])["pay_invoice"], hangsUp = true, payee = Hurried });
        var sent = await ours.SendAsync(await ours.OrderAsync(2000));
        await ours.PassAsync(1);
        await AssertPaidOnceAsync(ours, await ours.PayoutAsync(sent.Key, minutes: 2), profile);
    }

    [Theory, MemberData(nameof(Profiles))]
    public async Task A_payout_that_fails_after_the_wait_for_its_answer_can_be_stopped(string profile)
    {
        var ours = await house.OfficeAsync(profile);
        await ours.Sim.ModeAsync(new { profile, pay = "pending", slow = true, payee = Hurried });
        var (key, asked) = (await ours.OrderAsync(3000), (await ours.Sim.PayRequestIdsAsync()).Count);
        await ours.Office.DoAsync(new SendPayout(key), ours.Office.Lender.SecondAdmin);
        await Wait.UntilAsync(async () => (await ours.Sim.PayRequestIdsAsync()).Count > asked);
        await ours.Sim.ModeAsync(new { profile, silent = (string[])["pay_invoice"], hangsUp = true });
        await ours.PassAsync(1);

        await ours.Sim.FailAsync();
        Assert.Contains("could not pay", (await ours.PayoutAsync(key, minutes: 2)).Advice, StringComparison.Ordinal);
        Assert.True(await ours.DecideAsync(key) is { Status: PayoutStatus.Failed, Doubt: null });
        await AssertBalancedAsync(ours);
    }

    private static object Hurried => new { invoice = new { expiry = 90 } };

    private static bool ShowsProof(string profile) => profile is not ("primal" or "coinos");

    private static async Task AssertPaidOnceAsync(LightningOffice ours, SentMoney sent, string profile)
    {
        Assert.Equal(ShowsProof(profile), sent.Doubt is null);
        if (sent.Doubt is not null)
            await ours.DecideAsync(sent.Key, sent.Proof ?? Assert.Single(await ours.Office.UnknownAsync()));
        Assert.Null((await ours.PayoutAsync(sent.Key)).Advice);
        Assert.Equal(LoanStatus.Disbursed, (await ours.Office.Lender.LoanAsync(sent.LoanKey)).Status);
        Assert.Single(await ours.Sim.PaidAsync(), one => one.Whole("amount") == sent.Amount.MinorUnits * 1000);
        Assert.Empty(await ours.Office.UnknownAsync());
        await AssertBalancedAsync(ours);
    }

    private static async Task AssertBalancedAsync(LightningOffice ours) =>
        Assert.Equal((null, null), (await ours.Office.BalanceAsync(LightningOffice.Provider)).Differences());
}
