using Growr.Actors.Common;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Watching;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node)]
public sealed class WalletWatchingTests(SharedWallets wallets) : WalletBench(wallets)
{
    private const string GiftText = "A gift";

    [Theory]
    [InlineData("{'amount':5000001}", "another amount")]
    [InlineData("{'amount':null}", "another amount")]
    [InlineData("{'description_hash':null}", "description")]
    [InlineData("{'expiry':90000}", "expiry")]
    [InlineData("{'network':'tb'}", "network")]
    [InlineData("{'age':700}", "clocks")]
    public async Task An_invoice_that_is_not_what_was_asked_is_given_to_nobody(string wrong, string words)
    {
        await Sim.ModeAsync(new { invoice = Json(wrong) });
        var refused = await Assert.ThrowsAsync<RefusedError>(() => InvoiceAsync(GiftText));
        Assert.Equal(Codes.RailUnavailable, refused.Refusal.Code);
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{}", "5000", false)]
    [InlineData("{'state':null}", "5000", false)]
    [InlineData("{'amount':5001999}", "5001", false)]
    [InlineData("{'amount':-1e300,'settled_at':1e15}", "5000", true)]
    [InlineData("{'preimage':'0000000000000000000000000000000000000000000000000000000000000000'}", "5000", true)]
    [InlineData("{'preimage':null}", "5000", true)]
    [InlineData("{'state':'complete'}", "5000", true)]
    [InlineData("{'fees_paid':9000000000}", "5000", true)]
    public async Task Money_is_rounded_down_and_sure_only_with_preimage_and_amount(string said, string sat, bool doubt)
    {
        var hash = await Sim.SettleAsync((await InvoiceAsync()).Invoice!, Json(said));
        var seen = Assert.Single(await PollAsync());
        Assert.Equal((hash, sat, doubt), (seen.Place, seen.Units, seen.IsUnsure));
    }

    [Fact]
    public async Task An_open_invoice_is_not_money_even_if_it_is_listed_with_its_preimage()
    {
        await Sim.SettleAsync((await InvoiceAsync()).Invoice!, new { state = "accepted" });
        await Sim.SettleAsync((await InvoiceAsync()).Invoice!, Json("{'state':null,'settled_at':0}"));
        Assert.Empty(await PollAsync());
    }

    [Theory]
    [InlineData(20, 0.2)]
    [InlineData(13 * 24, 24)]
    public async Task An_invoice_made_long_before_the_overlap_is_found_when_it_is_paid(int age, double foundAfter)
    {
        var place = await InvoiceAsync();
        Clock.Advance(TimeSpan.FromHours(age));
        Assert.Empty(await PollAsync());
        Places.Clear();
        await Sim.SettleAsync(place.Invoice!);
        Clock.Advance(TimeSpan.FromHours(foundAfter));
        Assert.Equal(place.Place, Assert.Single(await PollAsync()).Proof);
    }

    [Theory]
    [InlineData("{'pageMax':2}")]
    [InlineData("{'pageMax':10,'shifts':3}")]
    [InlineData("{'pageMax':10,'grows':3}")]
    [InlineData("{'pageMax':10,'grows':15}")]
    public async Task No_entry_is_missed_when_pages_are_short_or_shift(string mode)
    {
        await PollAsync();
        var left = await Sim.OthersAsync(24, "outgoing");
        await Sim.ModeAsync(Json(mode));
        Assert.Equal(left.Order(), (await PollAsync()).Select(one => one.Proof).Distinct().Order());
    }

    [Fact]
    public async Task A_reading_that_an_outage_has_interrupted_goes_on_to_the_present()
    {
        await PollAsync();
        await Sim.OthersAsync(30);
        await Sim.ModeAsync(new { pageMax = 2 });
        var place = await InvoiceAsync(GiftText);
        await PollAsync(isCut: true);
        await Sim.SettleAsync(place.Invoice!);
        await Sim.ModeAsync();
        Clock.Advance(TimeSpan.FromDays(3));
        Assert.Single(await PollAsync());
    }

    [Theory]
    [InlineData("{'listed':{'payment_hash':'7'},'errors':{'lookup_invoice':'RESTRICTED'}}")]
    [InlineData("{'listed':{'payment_hash':null,'invoice':null}}")]
    [InlineData("{'listed':{'type':null}}")]
    [InlineData("{'listsNothing':true}")]
    public async Task A_paid_invoice_is_found_by_its_text_or_a_look_up_and_under_no_other_name(string mode)
    {
        await Sim.ModeAsync(Json(mode));
        var hash = await Sim.SettleAsync((await InvoiceAsync()).Invoice!);
        var news = await PollAsync();
        Clock.Advance(TimeSpan.FromMinutes(10));
        news.AddRange(await PollAsync());
        news.RemoveAll(one => one.IsGone);
        Assert.Equal([(hash, "5000", false)], news.Select(one => (one.Proof, one.Units, one.IsUnsure)).Distinct());
    }

    [Theory, InlineData("primal", "incoming"), InlineData("primal", "outgoing"), InlineData("coinos", "outgoing")]
    public async Task Equal_entries_without_hash_and_invoice_each_keep_one_name(string profile, string type)
    {
        await PollAsync();
        await Sim.OthersAsync(5, type);
        await Sim.ModeAsync(new { profile, pageMax = 3 });
        var first = await PollAsync();
        Assert.Equal(5, first.Count(one => one.Units == "21" && one.IsOut == (type == "outgoing")));
        await Sim.ModeAsync(new { profile });
        Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(first.Select(one => one.Proof).Order(), (await PollAsync()).Select(one => one.Proof).Order());
    }

    [Fact]
    public async Task A_payment_without_a_preimage_is_gone_when_the_wallet_deletes_it_and_not_when_it_is_old()
    {
        await Sim.ModeAsync(new { profile = "coinos" });
        await PollAsync();
        await PayAsync(await Sim.PayeeInvoiceAsync(new { amount = 5_000_000 }));
        Clock.Advance(TimeSpan.FromHours(3));
        var seen = Assert.Single(await PollAsync());
        Assert.Empty(await PollAsync());
        await Sim.ModeAsync(new { listsNothing = true });
        Restart();
        Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(seen with { IsGone = true, Origin = default }, Assert.Single(await PollAsync()));
    }

    [Fact]
    public async Task Open_invoices_are_looked_up_in_turns_of_ten_a_minute()
    {
        foreach (var number in Enumerable.Range(0, 12))
            Places[$"{number:x64}"] = default;
        await PollAsync();
        await PollAsync();
        Assert.Equal(10, (await Sim.RequestsAsync("lookup_invoice")).Count);
        Clock.Advance(TimeSpan.FromMinutes(1));
        await PollAsync();
        Assert.Equal(12, (await Sim.RequestsAsync("lookup_invoice")).DistinctBy(one => $"{one}").Count());
    }

    [Fact]
    public async Task A_poll_stops_at_the_first_known_page_that_is_older_than_all_open_invoices()
    {
        await PollAsync();
        await Sim.OthersAsync(150);
        await PollAsync();
        var before = await ListRequestsAsync();
        await PollAsync();
        Assert.Equal(before + 1, await ListRequestsAsync());

        Clock.Advance(TimeSpan.FromMinutes(5));
        var place = await InvoiceAsync();
        await Sim.OthersAsync(30);
        await PollAsync();
        await Sim.SettleAsync(place.Invoice!);
        before = await ListRequestsAsync();
        Assert.Equal(place.Place, Assert.Single(await PollAsync()).Proof);
        Assert.Equal(before + 3, await ListRequestsAsync());
    }

    [Fact]
    public async Task The_poll_after_a_new_balance_finds_a_payment_that_quick_polls_do_not_reach()
    {
        await Sim.ModeAsync(new { profile = "alby" });
        var place = await InvoiceAsync();
        Clock.Advance(TimeSpan.FromHours(3));
        await PollAsync();
        await Sim.SettleAsync(place.Invoice!);
        Assert.Empty(await PollAsync());
        Assert.Equal(1_005_000, (await Wallet.BalanceAsync([], null, default))["BTC"]);
        Assert.Single(await PollAsync());
    }

    [Fact]
    public async Task What_an_older_release_has_ignored_is_listed_before_the_first_balance()
    {
        await PollAsync();
        await Sim.OthersAsync(1);
        await Sim.ModeAsync(new { profile = "primal" });
        Clock.Advance(TimeSpan.FromDays(10));
        Restart();
        var stored = $$"""{"Since":"{{Start:O}}","SweptAt":"{{Clock.GetUtcNow():O}}"}""";

        var early = await Wallet.BalanceAsync([], null, default);
        var first = (await Wallet.WatchAsync(new(stored, Start, Places), default))!;

        Assert.Equal((0, 1), (early.Count, first.News.Count));
        Assert.NotEmpty(await Wallet.BalanceAsync([], null, default));
        Assert.Empty((await Wallet.WatchAsync(new(first.Cursor, Start, Places), default))!.News);
    }

    [Fact]
    public async Task Polls_are_slow_while_no_invoice_can_be_paid()
    {
        Places[(await InvoiceAsync()).Place] = new() { Until = Start.AddHours(1) };
        Assert.Null((await Wallet.WatchAsync(new(null, Start, Places), default))!.Pause);
        Clock.Advance(TimeSpan.FromHours(2));
        Assert.Equal(TimeSpan.FromSeconds(30), (await Wallet.WatchAsync(new(null, Start, Places), default))!.Pause);
    }

    [Fact]
    public async Task A_wallet_that_limits_requests_rests_for_a_minute_and_keeps_its_page_size()
    {
        await Sim.ModeAsync(new { errors = new { list_transactions = "RATE_LIMITED" } });
        await Assert.ThrowsAsync<RailTroubleException>(() => PollAsync());
        await Sim.ModeAsync();
        await Assert.ThrowsAsync<RailTroubleException>(() => PollAsync());
        Clock.Advance(TimeSpan.FromMinutes(1));
        await PollAsync();
        Assert.Equal([20, 20], (await Sim.RequestsAsync("list_transactions")).Select(one => one.Whole("limit")));
    }

    [Fact]
    public async Task Equal_entries_are_not_counted_twice_when_the_list_moves_between_their_pages()
    {
        await PollAsync();
        await Sim.OthersAsync(5, "outgoing");
        await Sim.ModeAsync(new { profile = "primal", pageMax = 4, grows = 2 });
        Assert.Equal(5, (await PollAsync()).Count(one => one.IsOut));
    }

    [Fact]
    public async Task A_relay_that_refuses_a_request_is_quoted_but_not_believed_that_nothing_is_paid()
    {
        await Sim.ModeAsync(new { relay = "refuses" });
        var trouble = await Assert.ThrowsAsync<RailTroubleException>(() => PollAsync());
        Assert.Contains("ephemeral event expired", trouble.Message, StringComparison.Ordinal);
        var news = await PayAsync(await Sim.PayeeInvoiceAsync(new { amount = 1000 }));
        Assert.Equal("Unknown RELAY_REFUSED", $"{news.State} {news.Why}");
    }

    [Fact]
    public async Task Only_a_sweep_repeats_what_was_reported()
    {
        await Sim.SettleAsync((await InvoiceAsync()).Invoice!);
        Assert.Single(await PollAsync());
        Assert.Empty(await PollAsync());
        Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Single(await PollAsync());
    }

    [Fact]
    public async Task A_wallet_that_always_gives_the_first_page_is_not_taken_as_read()
    {
        await PollAsync();
        await Sim.OthersAsync(30);
        await Sim.ModeAsync(new { ignoresOffset = true });
        await Assert.ThrowsAsync<RailTroubleException>(() => PollAsync());
    }

    [Fact]
    public async Task An_invoice_paid_from_the_same_wallet_is_marked_as_our_own_money()
    {
        await PayAsync((await InvoiceAsync()).Invoice!);
        Assert.True(Assert.Single(await PollAsync(), one => !one.IsOut).IsOwn);
    }

    [Fact]
    public async Task After_a_restore_lost_invoices_and_payments_on_their_way_are_reported()
    {
        await PollAsync();
        await Sim.SettleAsync((await InvoiceAsync()).Invoice!);
        await Sim.SettleAsync((await InvoiceAsync(GiftText)).Invoice!);
        await Sim.OthersAsync(1);
        foreach (var pay in (string[])["pending", "failed"])
        {
            await Sim.ModeAsync(new { pay });
            await PayAsync(await Sim.PayeeInvoiceAsync(new { amount = 7001 }));
        }
        Places.Clear();
        Assert.Equal(
            [(false, "5000", 1), (false, "5000", 1), (true, "8", 0)],
            (await PollAsync(restoredFrom: Start)).Select(one => (one.IsOut, one.Units, one.Confirmations)).Order());
    }

    [Theory]
    [InlineData("key")]
    [InlineData("request")]
    [InlineData("signature")]
    public async Task An_answer_by_another_key_or_to_another_request_is_passed_over(string forged)
    {
        await Sim.ModeAsync(new { forged });
        Assert.NotNull((await InvoiceAsync()).Invoice);
    }

    [Theory]
    [InlineData("{'relay':'closed'}", 300)]
    [InlineData("{'relay':'huge'}", 300)]
    [InlineData("{'relay':'chatters'}", 300)]
    [InlineData("{'relay':'stalls'}", 0.1)]
    [InlineData("{'relay':'forgets'}", 0.1)]
    [InlineData("{'silent':true}", 0.1)]
    public async Task A_relay_or_wallet_that_stalls_or_floods_is_given_up_with_a_reason(string mode, double seconds)
    {
        await Sim.ModeAsync(Json(mode));
        using var wallet = Open(Sim.Connection, seconds);
        var trouble = await Assert.ThrowsAsync<RailTroubleException>(() =>
            wallet.WatchAsync(new(null, Start, Places), default).WaitAsync(TimeSpan.FromSeconds(30)));
        Assert.Contains("does not answer", trouble.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_next_relay_is_used_when_one_fails()
    {
        var relay = Sim.Connection.Split('?', '&')[1];
        using var client = ClientOf(Sim.Connection.Replace("?", $"?{relay}-closed&", StringComparison.Ordinal));
        var traits = await new WalletTrial(client, "regtest", Mark, Clock).RunAsync(isToPay: true, default);
        Assert.Equal(new(TellsBalance: false), traits);
    }

    [Theory]
    [InlineData("{'errors':{'get_balance':'RATE_LIMITED'}}")]
    [InlineData("{'silent':['get_balance'],'hangsUp':true}")]
    public async Task A_passing_fault_at_connecting_does_not_turn_the_comparison_of_balances_off(string mode)
    {
        await Sim.ModeAsync(Json(mode));
        using var client = ClientOf(Sim.Connection);
        var refused = await Assert.ThrowsAsync<RefusedError>(() =>
            new WalletTrial(client, "regtest", Mark, Clock).RunAsync(isToPay: true, default));
        Assert.True(refused.Refusal.Retryable);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Other_income_is_listed_if_no_balance_can_show_it(bool tellsBalance)
    {
        await InvoiceAsync();
        var came = await Sim.OthersAsync(1);
        using var wallet = Open(Sim.Connection, traits: new(TellsBalance: tellsBalance));
        var sighted = await wallet.WatchAsync(new(null, Start, Places), default);
        Assert.Equal(tellsBalance ? [] : came, sighted!.News.Select(one => one.Proof));
    }

    private async Task<int> ListRequestsAsync() => (await Sim.RequestsAsync("list_transactions")).Count;
}
