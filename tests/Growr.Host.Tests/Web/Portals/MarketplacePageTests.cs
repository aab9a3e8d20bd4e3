using System.Text.Json.Nodes;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Api;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The network as an investor sees it: a sound lender, a late one, and one with two histories.</summary>
[Collection(typeof(InBrowser))]
public sealed class MarketplacePageTests(Chromium chromium, MarketplacePageTests.Market market)
    : IClassFixture<MarketplacePageTests.Market>
{
    private const string Honest = "These are the lender's own figures. Witnesses show that they were not changed "
        + "afterwards, not that the loans exist.";

    [Fact]
    public async Task Pages_show_each_lenders_record_source_and_age_and_load_nothing_of_it()
    {
        var inspector = new Inspector("");
        await using var investor = await ComeAsync(inspector);
        await investor.Page.GotoAsync("sign-in?by=email");
        await investor.SendAsync("email", $"email={Market.Investor}", $"password={ApiClient.Password}");
        await SeesAsync("75 to 100 % late in one project", "Two versions of its books", "<img src=x>");
        Assert.Equal("75 to 100\u00a0%", await investor.ReadAsync(".card:has-text('Fishing nets') dd.high"));
        await investor.FollowAsync("Fishing nets");
        await investor.Page.GetByText("Identity unchecked").First.PressAsync("Enter");
        await investor.Page.GetByText("More figures").ClickAsync();
        await SeesAsync($"key ends in …{market.Peer.Did[^8..]}", "Not known on this node.");
        await SeesAsync("7 loans, as of Jul 2025; newer sums are withheld", "As of Dec 2025", "75 to 100 %");
        Assert.Equal("Invest", await investor.ReadAsync($"[href='invest/remote/ask/{market.Late.Did}/p']"));
        await investor.FollowAsync("Lake Fishers");
        await SeesAsync("Score uses figures of Jul 2025");
        await investor.FollowAsync("Back");
        await SeesAsync("Hill Farmers");
        await investor.FollowAsync("Quick Credit");
        await SeesAsync("0 of 100", "two histories that contradict each other");
        await investor.FollowAsync("Motorbikes");
        Assert.Equal(0, await investor.Page.Locator("[href*='remote/ask']").CountAsync());
        await investor.GoAsync("impact?network=1");
        await investor.SeesAsync("Lenders left out because they signed two versions of a book: {0}.", 1);
        await investor.FollowAsync("Count again");
        inspector.Report("market ");

        async Task SeesAsync(params string[] texts)
        {
            var text = (await investor.TextAsync()).Replace('\u00a0', ' ');
            string[] always = [Honest, "Identity unchecked", "seen just now"];
            Assert.All([.. texts, .. always], wanted => Assert.Contains(wanted, text));
            Assert.DoesNotContain("pictures.example", await investor.Page.ContentAsync());
        }
    }

    [Fact]
    public async Task A_guest_compares_and_sorts_the_lenders_without_the_one_that_has_two_histories()
    {
        var inspector = new Inspector("");
        await using var guest = await ComeAsync(inspector);
        await guest.GoAsync("");
        await guest.FollowAsync("Borrow");
        Assert.Equal(["Fishing nets", "Laying hens"], await NamesAsync());
        await guest.GoAsync("borrow?country=KE");
        Assert.Equal(["Laying hens"], await NamesAsync());
        Assert.Equal(422, await guest.GoAsync("borrow?months=0"));
        await guest.GoAsync("projects");
        foreach (var order in
            (string[])["Highest yield", "Lowest risk", "Shortest term", "Most lent out", "Best score"])
        {
            await guest.FollowAsync(order);
            Assert.Equal(order is "Highest yield" or "Shortest term" ? "Fishing nets" : "Laying hens",
                (await NamesAsync())[0]);
        }
        Assert.Equal(["Laying hens", "Fishing nets", "Dairy goats"], await NamesAsync());
        await guest.SeesAsync("New, {0} month of record", 1);
        var card = guest.Page.Locator(".card:has-text('Fishing nets')");
        Assert.Equal(3, await card.Locator("dd:visible").CountAsync());
        await card.GetByText("More figures").ClickAsync();
        Assert.Matches(@"Jun\s2027", await guest.TextAsync());
        inspector.Report("guest ");

        async Task<string[]> NamesAsync() =>
            [.. await guest.Page.Locator(".offers :is(h2, h2 a, h2 span)[translate]").AllInnerTextsAsync()];
    }

    [Fact]
    public async Task The_browser_counts_the_network_again_and_finds_a_total_that_boasts()
    {
        await using var visitor = await ComeAsync(null);
        await visitor.GoAsync("impact/how?network=1");
        await CountAsync("proven", 3);
        var lent = visitor.Page.Locator("[data-total] [data-figure='KES disbursed']");
        Assert.Equal(["7,210,000.00", "7,210,000.00"], await lent.Locator("td").AllInnerTextsAsync());
        await lent.EvaluateAsync("row => { row.dataset.ours = '7210000.01' }");
        await CountAsync("differs", 1);

        async Task CountAsync(string verdict, int cards)
        {
            await visitor.Page.Locator("[data-count]").ClickAsync();
            await Assertions.Expect(visitor.Page.Locator($"[data-verdict={verdict}]:visible"))
                .ToHaveCountAsync(cards, new() { Timeout = 60_000 });
        }
    }

    private async Task<Visitor> ComeAsync(Inspector? inspector)
    {
        var root = new Uri(market.House.Public.Endpoint, "/").AbsoluteUri;
        var page = await (await chromium.Browser.NewContextAsync(new() { BaseURL = root })).NewPageAsync();
        inspector?.Listen(page);
        return new(page, WordsTests.In("en"), inspector);
    }

    public sealed class Market : IAsyncLifetime
    {
        public const string Investor = "desk@heron.example";

        internal LendingHouse House { get; private set; } = null!;

        internal ScriptedNode Peer { get; private set; } = null!;

        internal ScriptedLender Late { get; } = new ScriptedLender("Lake Fishers", "UG")
            .Offers("p", "Fishing nets", Tempt)
            .Reports("p", new(2025, 7, 1), 7, row => row["onTimePercent"] = 50)
            .Reports("p", new(2025, 12, 1), 13, KeepBack);

        public async ValueTask InitializeAsync()
        {
            var (sound, forked) = (new ScriptedLender("Hill Farmers"), new ScriptedLender("Quick Credit"));
            // More months than one proof has rows.
            foreach (var key in Enumerable.Range(1, 41).Select(number => $"p{number}").Append("p"))
            {
                sound.Offers(key, "Laying hens", row => row["status"] = key == "p" ? "ACTIVATED" : "CLOSED");
                for (var month = 1; month <= 12; month++) sound.Reports(key, new(2025, month, 1), 5 + month);
            }
            forked.Offers("p", "Motorbikes", row => row["description"] = "Ride today. <img src=x>");
            Peer = await ScriptedNode.StartAsync(new DemoClock(new(2026, 1, 10, 9, 0, 0, TimeSpan.Zero)));
            Peer.Show(sound, Late, forked.Reports("p", new(2025, 11, 1), 8));
            House = new LendingHouse { Changed = usual => usual.In(Watcher.Of(Peer) with { IsMirror = true }) };
            await House.MemberAsync("INVESTOR", Investor);
            await House.Gate.VisitAsync(Peer.Did);
            forked.Loans = new(forked.Loans.Keys);
            Peer.Show(sound, Late, forked.Reports("p", new(2025, 11, 1), 80).Reports("p", new(2025, 12, 1), 90));
            await House.Gate.VisitAsync(Peer.Did);
        }

        public async ValueTask DisposeAsync()
        {
            await House.DisposeAsync();
            await Peer.DisposeAsync();
        }

        private static void Tempt(JsonNode row) =>
            (row["loanTerms"]!["interestRate"], row["funding"]![0]!["interestRate"], row["endDate"]) =
                ("15", "11", "2027-06-30");

        private static void KeepBack(JsonNode row)
        {
            foreach (var name in "disbursed repaid outstandingPrincipal writtenOff par30Percent onTimePercent".Split())
                row.AsObject().Remove(name);
            (row["par30Band"], row["repaymentRatePercent"]) = (JsonNode.Parse("""{"from":75,"to":100}"""), 58);
            row["writtenOffBand"] = JsonNode.Parse("""{"from":0,"to":10}""");
        }
    }
}
