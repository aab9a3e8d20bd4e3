using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Features.Rates;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Hosting;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Rates;

/// <summary>On one node whose sources know shillings of Kenya. Each test has a pair of its own.</summary>
[Slow]
public sealed class SetRateTests(SetRateTests.House house) : IClassFixture<SetRateTests.House>
{
    private Lender Lender => house.Scene.Lender;

    [Fact]
    public async Task A_rate_counts_once_a_second_admin_enters_the_same_and_for_one_organization()
    {
        await SetAsync("UGX", "3700", Lender.Admin);
        Assert.Null((await SetAsync("UGX", "3700", Lender.Admin)).Rate);
        Assert.Null((await SetAsync("UGX", "3710", Lender.SecondAdmin)).Rate);
        await SetAsync("UGX", "3,710.00", Lender.Admin);
        await SetAsync("UGX", "3800", Lender.Admin);
        var rate = (await Lender.AskAsync(new GetExchangeRate("DOC", Currency.Parse("UGX"))))!;
        Assert.Equal(("DOC", "3710", "admins"), (rate.Token, rate.Value, rate.Sources));
        Assert.Null(await Lender.AskAsync(new GetExchangeRate("BTC", rate.Currency)));
        Assert.Null(await Lender.Gate.Get<ExchangeRates>().FindAsync(new("other"), "DOC", rate.Currency));
    }

    [Fact]
    public async Task Neither_an_agent_nor_a_second_account_of_the_first_admin_confirms()
    {
        await SetAsync("GHS", "12", house.Scene.Admin);
        foreach (var other in (Caller[])[await Lender.AdminAsync(house.Scene.Admin), Lender.Agent.Caller])
            Assert.Equal(Codes.Forbidden, (await RefusalAsync(SetAsync("GHS", "12", other))).Code);
    }

    [Fact]
    public async Task A_rate_and_a_proposal_end_after_a_day_and_the_old_rate_still_guards()
    {
        await SetAsync("NGN", "1500", Lender.Admin);
        await SetAsync("NGN", "1500", Lender.SecondAdmin);
        await SetAsync("NGN", "1600", Lender.Admin);
        await house.Scene.Node.PassAsync(2);
        Assert.Null((await SetAsync("NGN", "1600", Lender.SecondAdmin)).Rate);
        Assert.Equal("value", (await RefusalAsync(SetAsync("NGN", "160", Lender.Admin))).Field);
    }

    [Fact]
    public async Task A_restore_ends_rates_and_proposals()
    {
        await SetAsync("XOF", "560", Lender.Admin);
        await SetAsync("XOF", "560", Lender.SecondAdmin);
        await SetAsync("XOF", "570", Lender.Admin);
        await using var db = Lender.Gate.Get<AccountsStore>().Db();
        await db.Database.OpenConnectionAsync(TestContext.Current.CancellationToken);
        foreach (var step in Composition.Features.All<RestoreStep>())
            if (step.Table is "exchange_rates" or "proposals")
                step.Prepare(db.Database.GetDbConnection(), 0);
        await db.Database.CloseConnectionAsync();
        Assert.Null((await SetAsync("XOF", "570", Lender.SecondAdmin)).Rate);
    }

    [Fact]
    public async Task A_repeated_confirmation_proposes_nothing()
    {
        await SetAsync("PEN", "3.7", Lender.Admin);
        var confirm = new SetExchangeRate("USD", Currency.Parse("PEN"), "3.7");
        await Lender.Gate.DoAsync(Lender.SecondAdmin, "same", confirm);
        Assert.Null((await Lender.Gate.DoAsync(Lender.SecondAdmin, "same", confirm)).Proposal);
    }

    [Fact]
    public async Task A_fixed_pair_and_an_unknown_token_are_refused()
    {
        Assert.Equal("currency", (await RefusalAsync(SetAsync("USD", "2", Lender.Admin))).Field);
        var asking = Lender.AskAsync(new GetExchangeRate("ETH", Currency.Parse("KES")));
        Assert.Equal("token", (await RefusalAsync(asking)).Field);
    }

    [Fact]
    public async Task Ten_times_the_price_of_the_sources_needs_a_mark_of_both_admins()
    {
        const string page = "office/money/rates";
        var tenfold = new SetExchangeRate("BTC", Currency.Parse("KES"), "131000000");
        Assert.Equal("value", (await RefusalAsync(Lender.DoAsync(tenfold))).Field);
        Assert.Equal("13100000", (await Lender.DoAsync(tenfold with { IsUnusual = true })).Rate?.Value);
        var browser = await house.Scene.BrowserAsync();
        (await browser.GetAsync("office/inbox")).Says("131,000,000");
        string[] fields = ["priceOf=BTC", "currency=kes", "value=131 000 000"];
        (await browser.PostAsync(page, "rate", fields)).Says("The price is unusual, and I have checked it");
        (await browser.DoAsync(page, "rate", [.. fields, "isUnusual=yes"])).Says("The rate counts for the next");
        Assert.Equal(tenfold.Value, (await Lender.AskAsync(new GetExchangeRate("RBTC", tenfold.Currency)))?.Value);
        await house.Scene.SeeAsync(page);
        Assert.Empty(house.Scene.Walk.Faults);
    }

    private Task<RateStanding> SetAsync(string currency, string value, Caller by) =>
        Lender.DoAsync(new SetExchangeRate("USD", Currency.Parse(currency), value), by);

    private static async Task<Refusal> RefusalAsync(Task asking) =>
        (await Assert.ThrowsAsync<RefusedError>(() => asking.WaitAsync(CancellationToken.None))).Refusal;

    public sealed class House : IAsyncLifetime
    {
        private WebhookInbox _sources = null!;
        private PortalNode _node = null!;

        internal Scene Scene { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            _sources = await WebhookInbox.OpenAsync();
            _sources.Answer = (_, http) => http.WriteAsync(RateSourceTests.Answer);
            _node = await PortalNode.StartAsync(usual => usual.With(RateSourceTests.At(_sources))
                .With(RootstockSettings.Off with { Rpc = _sources.Url }));
            Scene = await new Scene(new(), _node, await Lender.FoundAsync(_node.Api.Gate)).OpenAsync();
        }

        public async ValueTask DisposeAsync()
        {
            await _sources.DisposeAsync();
            await _node.DisposeAsync();
        }
    }
}
