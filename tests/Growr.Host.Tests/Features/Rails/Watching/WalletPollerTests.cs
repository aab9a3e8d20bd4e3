using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Rails.Watching.MemoryRail;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow, Collection(nameof(WalletHouse))]
public sealed class WalletPollerTests(WalletHouse house) : WatchedTests(house)
{
    [Fact]
    public async Task A_silent_rail_delays_no_other_and_loses_no_invoice_however_long_it_is_away()
    {
        await ConnectInvoicesAsync();
        var (loan, paid) = await RepaymentAsync();
        var invoice = PaymentOf(await Office.PayToAsync(Invoices, loan, 2_000));
        Assert.Equal(invoice.Place, (await Office.PayToAsync(Invoices, loan, 2_000)).Invoice);
        var (asked, answer, watched) = (new TaskCompletionSource(), new TaskCompletionSource(), -1);
        House.Rails.Invoices.OnPoll[Office.Tenant] = _ =>
        {
            asked.TrySetResult();
            return answer.Task;
        };
        var stalled = Office.PollAsync(Invoices);
        await asked.Task.WaitAsync(TimeSpan.FromSeconds(60));

        Assert.True((await SeeAsync(paid)).IsCounted);
        Assert.False(stalled.IsCompleted);

        answer.SetException(new RailTroubleException("The hub is locked."));
        await stalled;
        await PassDaysAsync(3);
        Assert.Null(await SeeAsync(invoice, Invoices));
        Assert.Equal("The hub is locked.", Assert.Single((await Office.RailAsync(Invoices)).Refusals).Advice);
        Assert.Equal(1, await GaugeAsync("silent"));
        House.Rails.Invoices.OnPoll[Office.Tenant] = watch => Task.FromResult(watched = watch.Places.Count);
        Assert.True((await FindAsync(invoice, Invoices)).IsCounted);
        await Office.PollAsync();
        Assert.Equal((0, 0), (watched, await GaugeAsync("silent")));
    }

    [Fact]
    public async Task An_arrival_that_fails_is_shown_holds_up_no_other_and_its_listener_hears_at_last()
    {
        await ConnectInvoicesAsync();
        var (heard, source) = (Office.Gate.Get<HeardCapital>(), await Office.SourceAsync(FundingNetwork.Lightning));
        var (failing, next) = (await GiftAsync(), await GiftAsync());
        heard.FailsAt = failing.Place;

        await SeeAsync(failing, Invoices);
        Assert.True((await SeeAsync(next, Invoices)).IsCounted);
        Assert.True(Assert.Single((await Office.AskAsync(new GetPayments(Unmatched: true))).Edges).Node.IsDelayed);
        Assert.Equal(1, await GaugeAsync("delayed"));

        heard.FailsAt = null;
        Pass(1);
        Assert.False((await FindAsync(failing, Invoices)).IsDelayed);
        Assert.True(heard.ByPlace[failing.Place].Entry is { Row.Kind: FundingKind.Donation, Receipt: not null });
        Assert.Equal(Office.Of(50_000_042), (await Office.AccountAsync()).Available);

        async Task<Sighting> GiftAsync() => Payment((await Office.Gate.Get<PayPlaces>().GiveAsync(
            Office.Tenant, House.Rails.Invoices,
            new(Ids.NewRandom(), PlacePurpose.OfZap(Office.Project, source)) { Units = "21" }, default)).Place, 21);
    }

    [Fact]
    public async Task After_a_very_deep_reorganization_reading_goes_on_and_what_is_missing_is_in_doubt()
    {
        var (loan, kept) = await RepaymentAsync();
        var (lost, later) = (Payment(kept.Place, 20_000), Payment(kept.Place, 3_000));
        await Task.WhenAll(SeeAsync(kept), SeeAsync(lost));
        var isLost = true;
        House.Rails.Chain.OnPoll[Office.Tenant] = watch =>
            (isLost &= watch.Cursor is not null) ? throw new RailTroubleException("Too deep.") : Task.CompletedTask;
        await Office.PollAsync();
        House.Rails.Chain.Lose(lost);
        Assert.Null(await SeeAsync(later));

        await Office.DoAsync(new RetryRail(Chain, await Office.TodayAsync()));

        Assert.Equal(ArrivalDoubt.NotConfirmed, (await FindAsync(lost)).Doubt);
        Assert.Null((await FindAsync(kept)).Doubt);
        Assert.Equal(Office.Of(123_000), await Office.RepaidAsync(loan));
        Assert.Empty((await Office.RailAsync(Chain)).Refusals);
    }

    [Fact]
    public async Task A_wallet_that_is_connected_while_the_addresses_of_another_are_derived_is_watched()
    {
        var (second, third) = ($"{Xpub}2", $"{Xpub}3");
        await Office.PollAsync();
        House.Rails.Chain.OnAddress[AddressAt(second, Branch.Loans, 20)] = () => ConnectAsync(third);
        await ConnectAsync(second);
        await Office.PollAsync();

        Assert.NotNull(await SeeAsync(Payment(AddressAt(third, Branch.Loans, 5), 5_000)));
    }

    [Fact]
    public async Task A_forgotten_wallet_that_is_connected_while_another_is_read_again_is_read_from_the_backup_too()
    {
        Office = await Office.RestoredNeighbourAsync();
        var (first, second) = ($"{Xpub}1", $"{Xpub}2");
        var paid = Payment(AddressAt(second, Branch.Loans, 5), 5_000);
        House.Rails.Chain.Tell(paid);
        House.Rails.Chain.OnPoll[Office.Tenant] = watch =>
        {
            House.Rails.Chain.OnPoll.TryRemove(Office.Tenant, out _);
            return ConnectAsync(second, usedBefore: true);
        };
        await ConnectAsync(first, usedBefore: true);
        await Office.PollAsync();

        Assert.NotNull(await FindAsync(paid));
    }

    [Fact]
    public async Task An_address_that_is_added_and_paid_during_a_poll_is_found_and_the_places_are_never_copied()
    {
        var (paid, sets) = (Payment(NewAddress(), 5_000), new List<object>());
        House.Rails.Chain.OnPoll[Office.Tenant] = async watch =>
        {
            sets.Add(watch.Places);
            if (sets.Count > 1)
                return;
            await Office.SourceAsync(FundingNetwork.Rootstock, address: paid.Place);
            House.Rails.Chain.Tell(paid);
        };

        Assert.True((await FindAsync(paid)).IsCounted);
        Assert.Same(sets[0], sets[1]);
    }

    private async Task<int?> GaugeAsync(string name)
    {
        await Office.Gate.Get<WalletMetrics>().RunNowAsync(default);
        return Gauges.Read(Office.Gate.Get<IMeterFactory>().Create("Growr.Wallets"), $"growr.wallets.{name}");
    }
}
