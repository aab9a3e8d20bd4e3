using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Rails.ArrivalTests;

namespace Growr.Host.Tests.Features.Rails.Balances;

[Slow]
public sealed class BalanceTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    [Fact]
    public async Task A_shortfall_raises_the_alarm_and_holds_payouts_until_an_admin_has_reviewed_all_of_it()
    {
        var office = await house.OfficeAsync(PayoutManner.Invoice);
        await office.HoldsAsync(500_000);
        await office.IsAsync(await office.SendAsync(), PayoutStatus.Paid);
        Assert.Equal((null, null), (await office.HoldsAsync(439_997)).Differences());

        var first = await office.HoldsAsync(409_997);
        var second = await office.HoldsAsync(1_409_997);

        Assert.Equal(("30000", "1000000"), second.Differences());
        await office.Office.Gate.Get<RailMetrics>().RunNowAsync(new());
        Assert.InRange(Gauges.Read(
            office.Office.Gate.Get<IMeterFactory>().Create("Growr.Rails"), "growr.wallets.differing") ?? 0, 1, 9);
        var payout = new SendPayout(await office.WaitingAsync());
        await RefusesAsync(Codes.Conflict, office.FirstAsync(new ReviewBalance("INVOICES", "BTC", first.Revision)));
        await RefusesAsync(Codes.NotFound, office.FirstAsync(new ReviewBalance("INVOICES", "DOC", second.Revision)));
        await RefusesAsync(Codes.RailUnavailable, office.SecondAsync(payout));
        await office.BothAsync(new ReviewBalance("INVOICES", "BTC", second.Revision, "Fees"));
        Assert.Equal((null, null), (await office.HoldsAsync(1_409_997)).Differences());
        await office.IsAsync(await office.SecondAsync(payout), PayoutStatus.Paid);
    }

    [Theory]
    [InlineData(PayoutManner.Invoice)]
    [InlineData(PayoutManner.Transfer)]
    public async Task Money_that_is_lost_right_after_connecting_is_a_shortfall(PayoutManner manner)
    {
        var office = new PayingOffice(await house.House.OfficeAsync(), manner);
        office.Outside.BalanceSat = 500_000;
        await office.ConnectAsync();

        Assert.Equal(("70000", null), (await office.HoldsAsync(430_000)).Differences());
    }

    [Fact]
    public async Task A_balance_is_not_the_baseline_if_the_list_breaks_off_after_it()
    {
        var office = new PayingOffice(await house.House.OfficeAsync(), PayoutManner.Invoice);
        (office.Outside.BalanceSat, office.Outside.IsBehind) = (500_000, true);
        await office.ConnectAsync();

        await office.SeeAsync(new Sighting(MemoryRail.NewHash(), "", "BTC", "800", 1, IsOut: true));
        office.Outside.IsBehind = false;

        Assert.Equal((null, null), (await office.HoldsAsync(500_000)).Differences());
    }

    [Fact]
    public async Task A_payout_on_its_way_is_no_shortfall_but_paying_it_twice_is()
    {
        var office = await house.OfficeAsync(PayoutManner.Invoice);
        await office.HoldsAsync(500_000);
        office.Outside.Answer = new(InvoiceState.Unknown);
        await office.IsAsync(await office.SendAsync(), PayoutStatus.Sending);

        Assert.Equal((null, null), (await office.HoldsAsync(439_400)).Differences());
        Assert.NotNull((await office.HoldsAsync(380_000)).Shortfall);
    }

    [Fact]
    public async Task Another_wallet_has_its_own_baseline_and_does_not_clear_a_shortfall()
    {
        var office = await house.OfficeAsync(PayoutManner.Invoice);
        await office.HoldsAsync(500_000);
        await office.HoldsAsync(499_000);

        // The job may read the new wallet at any moment, and must not get the balance of the former one.
        office.Outside.BalanceSat = null;
        await office.ConnectAsync();

        Assert.Equal(("1000", null), (await office.HoldsAsync(7)).Differences());
    }

    [Fact]
    public async Task Money_that_is_found_after_the_balance_has_shown_it_ends_its_surplus_and_hides_no_loss()
    {
        var office = await house.OfficeAsync(PayoutManner.Transfer);
        var own = (await office.Office.PayToAsync("CHAIN", (await office.Office.LoanAsync()).Key, 9_000)).Address!;
        var came = MemoryRail.Payment(own, 9_000) with { IsUnsure = true, At = office.Office.Gate.Node.Now };
        await office.HoldsAsync(500_000);
        Assert.Equal((null, "9000"), (await office.HoldsAsync(509_000)).Differences());

        house.Pass(hours: 1);
        await office.SeeAsync(came);

        Assert.Equal((null, null), (await office.HoldsAsync(509_000)).Differences());
        Assert.Equal(("9000", null), (await office.HoldsAsync(500_000)).Differences());
    }

    [Fact]
    public async Task A_proven_payout_explains_one_entry_without_a_hash_until_its_hash_is_listed()
    {
        var office = await house.OfficeAsync(PayoutManner.Invoice);
        await office.HoldsAsync(500_000);
        var sent = await office.IsAsync(await office.SendAsync(), PayoutStatus.Paid);
        var paid = new Sighting(sent.Proof!, "", "BTC", "60000", 1, IsOut: true) { FeeSat = 3 };
        var bare = paid with { Proof = MemoryRail.NewHash(), Origin = SpendOrigin.ListWithoutHash };

        await office.SeeAsync(bare);
        await office.SeeAsync(bare);
        Assert.Empty(await office.UnknownAsync());
        Assert.Equal((null, null), (await office.HoldsAsync(439_997)).Differences());
        await office.SeeAsync(bare with { Proof = MemoryRail.NewHash() });
        Assert.Single(await office.UnknownAsync());
        await office.SeeAsync(paid with { Origin = SpendOrigin.ListWithHash });
        Assert.Equal(2, (await office.UnknownAsync()).Count);
    }

    [Fact]
    public async Task A_payout_that_is_listed_twice_for_a_moment_does_not_spoil_the_baseline()
    {
        var office = await house.OfficeAsync(PayoutManner.Invoice);
        await office.IsAsync(await office.SendAsync(), PayoutStatus.Paid);
        var bare = new Sighting(MemoryRail.NewHash(), "", "BTC", "60000", 1, IsOut: true)
        {
            FeeSat = 3,
            Origin = SpendOrigin.ListWithoutHash,
        };
        await office.Office.Gate.Get<SpendingStore>().NoteAsync(new(office.Office.Tenant, office.Rail), [bare]);
        await office.HoldsAsync(439_997);

        await office.SeeAsync(bare);

        Assert.Equal((null, null), (await office.HoldsAsync(439_997)).Differences());
    }

    [Fact]
    public async Task On_a_chain_each_fee_counts_once_and_money_that_stays_in_the_wallet_does_not_count()
    {
        var office = await house.OfficeAsync(PayoutManner.Signature);
        var own = (await office.Office.PayToAsync("CHAIN", (await office.Office.LoanAsync()).Key, 9_000)).Address!;
        await office.HoldsAsync(500_000);
        var (hash, dropped) = (MemoryRail.NewHash(), MemoryRail.Payment(own, 4_000));
        var left = new Sighting($"{hash}:0", "elsewhere", "BTC", "20000", 3, IsOut: true) { FeeSat = 200 };

        await office.SeeAsync(MemoryRail.Payment(own, 9_000), dropped, left, left with { Proof = $"{hash}:1" },
            new($"{hash}:2", own, "BTC", "70000", 3) { IsOwn = true });
        await office.SeeAsync(dropped with { IsGone = true });

        Assert.Equal((null, null), (await office.HoldsAsync(468_800)).Differences());
        Assert.Equal(("1", null), (await office.HoldsAsync(468_799)).Differences());
        Assert.Equal(PayoutStatus.ToSign, (await office.SendAsync()).Status);
    }
}
