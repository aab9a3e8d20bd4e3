using System.Text.Json.Nodes;
using Growr.Features.Impact;
using Growr.Web.Portals;
using Microsoft.Playwright;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The served demo, as a newcomer finds it.</summary>
[Collection(typeof(InBrowser))]
public sealed class DemoTourTests(Chromium chromium, DemoTourTests.Served demo) : IClassFixture<DemoTourTests.Served>
{
    private const string Typed =
        "Achieng Barasa Chebet Dalmas Esther Farida Gitau Otieno Wanjiru Halima Njeri Juma Omondi "
        + "Pendo Wekesa Grace Atieno Lakeside Fund Kofi Mensah Ahero Growers David Ouko";

    private static readonly string[] Unlinked = ["sign-out", "sign-in/back", "sign-in/back?code=c", "forgot/123456"];

    [Fact]
    public async Task Every_link_of_every_person_leads_to_a_sound_page()
    {
        var inspector = new Inspector(Typed);
        foreach (var name in (string?[])[null, "Grace", "Wanjiru", "Halima", "Juma", "Lakeside", "Kofi"])
        {
            await using var visitor = await AsAsync(demo.Node, name, inspector);
            await WalkAsync(visitor, "");
            // No page links to these.
            foreach (var place in name == "Juma" ? Unlinked : [])
                Assert.Equal(200, await visitor.GoAsync(place));
        }
        Assert.Equal("", demo.Node.Log.Faults);
        inspector.Report("demo ");
        // Files and redirects, and what only the story comes to.
        string[] elsewhere =
        [
            "/audit", "/office/newcomers", "/books/{Key}/rows", "/contracts/{Id}", "/impact.csv", "/impact.json",
            "/invest/statements/{Year}/{Kind}", "/join/{Code}", "/loans/{Key}/{Kind}", "/my/sign/{Key}", "/setup",
            "/give/{Key}", "/pay/{Code}", "/office/projects/{Key}/posts", "/office/money/payouts",
            "/office/money/payouts/{Key}", "/office/money/remittance",
            "/my/plan/{Key}", "/office/money/held", "/office/search", "/sign-in/with/{Provider}",
            "/office/loans/{Key}/history", "/office/people/{Id}/history", "/date", "/node/backups/recovery-key",
            "/office/people/{Id}/card", "/office/sheets", "/fund/people", "/fund/people/{Id}",
            "/fund/people/{Id}/correct", "/pledge", "/office/settings/letter",
            // The demo's office keeps no members' files.
            "/office/retained", "/office/retained/{Id}", "/office/people/{Id}/file", "/me/file",
        ];
        // The pages of a network have tours of their own.
        Assert.DoesNotContain(
            PortalPages.All.Select(route => route.Template).Except(inspector.Pages).Except(elsewhere),
            page => page.Split('/') is not [_, "invest", "lenders" or "remote", ..]);
    }

    [Fact]
    public async Task Guests_and_investors_read_the_deciding_facts_first_without_scripts()
    {
        await using var guest = await AsAsync(demo.Node, null, hasScripts: false);
        await guest.GoAsync("");
        await guest.FollowAsync("Borrow");
        await guest.LeaveByAsync(guest.Page.Locator(".card:has-text('Dairy goats') .button"), "");
        Assert.Matches(@"(?s)With all costs, that is 19\.57.*Then the cost is 17\.", await guest.TextAsync());
        Assert.DoesNotContain("invest@ahero.example", await guest.TextAsync());
        await guest.GoAsync("impact");
        await guest.SeesAsync("Pale bars are incomplete: sums of those months are withheld, so older ones are shown.");

        await using var investor = await AsAsync(demo.Node, "Lakeside", hasScripts: false);
        await investor.SeesAsync("Capital due by");
        await investor.GoAsync("invest/portfolio");
        Assert.Matches("(?s)Next payment.*Next due dates.*has no due dates", await investor.TextAsync());
        await investor.GoAsync("invest/live");
        Assert.Contains($"--peer {demo.Node.Pages.Host}:{demo.Node.Node.Endpoint.Port}", await investor.TextAsync());
    }

    [Fact]
    public async Task A_newcomer_asks_to_join_the_cheapest_lender_in_three_clicks_and_its_admin_sees_that()
    {
        await using var guest = await AsAsync(demo.Node, null, hasScripts: false);
        await guest.GoAsync("");
        await guest.FollowAsync("Borrow");
        var prices = await guest.Page.Locator(".price div:first-child dd").AllInnerTextsAsync();
        Assert.Equal(4, prices.Distinct().Count());
        await guest.FollowAsync("Ask to join");
        await guest.SendAsync("join", "name=Amina Said", "phone=+12125550177");
        Assert.Matches("(?s)has your request.*Kibuye Tailors.*Kisumu, Kenya", await guest.TextAsync());

        await using var admin = await AsAsync(demo.Node, "Ruth");
        Assert.Contains("Amina Said asks to join", await admin.TextAsync());
    }

    [Fact]
    public async Task The_first_page_has_every_role_and_the_overdue_investment_is_two_clicks_away()
    {
        await using var visitor = await AsAsync(demo.Node, null, hasScripts: false);
        await visitor.GoAsync("");
        Assert.Equal(6, await visitor.Page.Locator(".roles .card").CountAsync());
        await visitor.LeaveByAsync(visitor.Page.GetByText("Lakeside Fund"), "");
        await visitor.FollowAsync("Nets and cool boxes");
        Assert.Matches("(?s)has been overdue since.*Overdue for 5 days.*office@mbita", await visitor.TextAsync());
    }

    [Fact]
    public async Task A_browser_counts_the_published_sums_again_and_follows_the_books()
    {
        await using var visitor = await AsAsync(demo.Node, "Lakeside");
        await visitor.GoAsync("invest/live");
        await Assertions.Expect(visitor.Page.Locator("[data-hash]:visible")).ToHaveCountAsync(0);
        foreach (var lender in await visitor.Page.GetByText("All books checked").AllAsync())
            await lender.ClickAsync();
        await Assertions.Expect(visitor.Page.Locator("[data-verdict=proven]:visible")).ToHaveCountAsync(12);
        Assert.Equal("proven", await CountAsync(visitor));
        await visitor.Page.Locator("[data-total] [data-verdict=proven]").WaitForAsync();
        var lent = await visitor.Page.Locator("[data-total] [data-figure='KES disbursed'] td").AllInnerTextsAsync();
        Assert.Equal(["1,053,000.00", "1,053,000.00"], lent);
    }

    [Fact]
    public async Task One_book_that_is_not_proven_unfolds_the_books()
    {
        await using var visitor = await AsAsync(demo.Node, "Lakeside");
        var book = demo.Node.Api.Gate.Get<PublishedProjects>().Books("payments").First().Book.Key.ToId();
        await visitor.Page.RouteAsync($"**/books/{book}/rows*", route => route.FulfillAsync(new() { Status = 503 }));
        await visitor.GoAsync("invest/live");
        await Assertions.Expect(visitor.Page.Locator("[data-verdict=proven]:visible")).ToHaveCountAsync(3);
        await Assertions.Expect(visitor.Page.Locator("[data-books=proven]:visible")).ToHaveCountAsync(2);
    }

    [Theory]
    [InlineData("a sum is changed", "wrong")]
    [InlineData("a month is left out", "wrong")]
    [InlineData("the signature is another", "wrong")]
    [InlineData("the book is another", "wrong")]
    [InlineData("the page boasts", "differs")]
    [InlineData("the node is silent", "unread")]
    public async Task A_node_that_does_not_tell_the_truth_is_found_out(string lie, string verdict)
    {
        await using var visitor = await AsAsync(demo.Node, null);
        var book = demo.Node.Api.Gate.Get<PublishedProjects>().All().First(project => project.Sector == "Dairy").Book;
        await visitor.Page.RouteAsync($"**/books/{book}/rows*", async route =>
        {
            var other = demo.Node.Api.Gate.Get<PublishedProjects>().Books("payments").First().Book.Key.ToId();
            var answer = await route.FetchAsync(lie == "the book is another"
                ? new() { Url = $"{demo.Node.Pages}books/{other}/rows?prefix=agg/" } : null);
            var proof = JsonNode.Parse(await answer.TextAsync())!;
            Falsify(proof, lie);
            await route.FulfillAsync(
                new() { Status = lie == "the node is silent" ? 503 : 200, Body = proof.ToJsonString() });
        });
        Assert.Equal(verdict, await CountAsync(visitor, lie == "the page boasts" ? "813000.01" : null));
    }

    [Fact]
    public async Task The_cost_of_a_new_project_follows_its_form()
    {
        await using var admin = await AsAsync(demo.Node, "Grace");
        await admin.GoAsync("office/projects/new");
        await admin.FillAsync("project", "name=Hens", "amount=90000", "loanMinAmount=1000", "loanMaxAmount=12000",
            "interestRate=0");
        await Assertions.Expect(admin.Page.Locator("#preview")).ToContainTextAsync("None is more than KES 1,000.00");
        await admin.FillAsync("project", "loanMaxAmount=much");
        await Assertions.Expect(admin.Page.Locator("#preview")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_first_visit_on_a_slow_network_loads_less_than_30_kB()
    {
        await using var visitor = await AsAsync(demo.Node, "Halima", hasScripts: false);
        var fresh = await chromium.Browser.NewContextAsync(
            new() { StorageState = await visitor.Page.Context.StorageStateAsync() });
        await using var _ = fresh;
        var (page, bytes) = (await fresh.NewPageAsync(), 0.0);
        var network = await fresh.NewCDPSessionAsync(page);
        network.Event("Network.loadingFinished").OnEvent += (_, said) =>
            bytes += said!.Value.GetProperty("encodedDataLength").GetDouble();
        await network.SendAsync("Network.enable");
        await network.SendAsync("Network.emulateNetworkConditions", new()
        {
            ["offline"] = false,
            ["latency"] = 300,
            ["downloadThroughput"] = 250_000 / 8,
            ["uploadThroughput"] = 250_000 / 8,
        });
        await page.GotoAsync($"{demo.Node.Pages}my", new() { WaitUntil = WaitUntilState.NetworkIdle });
        var seen = await page.EvaluateAsync<double>(
            "performance.getEntriesByName('first-contentful-paint')[0].startTime");
        Assert.True(await page.Locator("[data-due]").IsVisibleAsync());
        Assert.InRange(bytes, 3_000, 30_000);
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"portals: first visit of /my at 250 kbit/s and 300 ms: {bytes / 1000:0.0} kB, the amount is seen after "
                + $"{seen:0} ms");
    }

    [Fact]
    public async Task What_a_borrower_has_seen_is_there_without_a_network_until_she_signs_out()
    {
        await using var node = await PortalNode.StartAsync();
        await node.PlayDemoAsync();
        await using var stays = await AsAsync(node, "Halima");
        await using var leaves = await AsAsync(node, "Halima");
        var due = await stays.ReadAsync("[data-due]");
        foreach (var page in (IPage[])[stays.Page, leaves.Page])
            await page.EvaluateAsync("""
                async () => {
                  await navigator.serviceWorker.ready
                  while (!await caches.match('my', { ignoreVary: true })) await new Promise(go => setTimeout(go, 50))
                }
                """).WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        await leaves.SendAsync("out");
        await leaves.Page.GoBackAsync();
        Assert.Equal("sign-in", leaves.Place);
        await node.StopServingAsync();

        await stays.GoAsync("my");
        Assert.Equal(due, await stays.ReadAsync("[data-due]"));
        await stays.SeesAsync("No network.");
        await Assert.ThrowsAsync<PlaywrightException>(() => leaves.GoAsync("my"));
    }

    private static void Falsify(JsonNode proof, string lie)
    {
        var blocks = proof["blocks"]!.AsArray();
        var month = blocks.LastOrDefault(block => TextOf(block!).Contains("155000.00", StringComparison.Ordinal));
        if (lie == "a sum is changed")
            month!["bytes"] = Convert.ToBase64String(
                System.Text.Encoding.Latin1.GetBytes(
                    TextOf(month).Replace("155000.00", "955000.00", StringComparison.Ordinal)));
        else if (lie == "a month is left out")
            blocks.Remove(month);
        else if (lie == "the signature is another")
            proof["signature"] = Convert.ToBase64String([1, 0, .. new byte[66]]);

        static string TextOf(JsonNode block) =>
            System.Text.Encoding.Latin1.GetString(Convert.FromBase64String((string)block["bytes"]!));
    }

    private static async Task<string?> CountAsync(Visitor visitor, string? boasted = null)
    {
        await visitor.GoAsync("impact/how");
        var card = visitor.Page.Locator("[data-book]:has-text('Ahero Growers')");
        if (boasted is not null)
            await card.Locator("[data-figure='KES disbursed']")
                .EvaluateAsync("(row, sum) => { row.dataset.ours = sum }", boasted);
        await visitor.Page.Locator("[data-count]").ClickAsync();
        return await card.Locator("[data-verdict]:visible:not([data-verdict=busy])")
            .GetAttributeAsync("data-verdict");
    }

    /// <summary>Follows up to three links to each page, and gets each file.</summary>
    private static async Task WalkAsync(Visitor visitor, string start)
    {
        var (waiting, known, asked) = (new Queue<string>([start]), new HashSet<string>(), new List<string>());
        while (waiting.TryDequeue(out var place))
        {
            var answer = await visitor.Page.EvaluateAsync<string>(
                "async place => fetch('/' + place).then(one => `${one.status} ${one.headers.get('content-type')}`)",
                    place);
            Assert.True(answer.StartsWith("200", StringComparison.Ordinal), $"{place}: {answer}");
            if (!answer.Contains("text/html", StringComparison.Ordinal))
                continue;
            await visitor.GoAsync(place);
            foreach (var link in await visitor.Page.EvaluateAsync<string[]>(
                "[...document.links].filter(one => one.origin === location.origin && !one.hash).map(one => "
                    + "one.pathname + one.search)"))
            {
                var template = PortalPages.Find(link.Split('?')[0])?.Template;
                Assert.True(template is not null, $"{place} links to {link}");
                if (link.Contains("lang=", StringComparison.Ordinal) || link.Contains("text=", StringComparison.Ordinal)
                    || asked.Count(one => one == template) >= 3 || !known.Add(link))
                    continue;
                asked.Add(template);
                waiting.Enqueue(link[1..]);
            }
        }
    }

    private async Task<Visitor> AsAsync(
        PortalNode node, string? name, Inspector? inspector = null, bool hasScripts = true)
    {
        var visitor = await Visitor.ComeAsync(chromium, node, "en", inspector, hasScripts);
        if (node.Api.Gate.Get<PortalFront>().Demo!.People.FirstOrDefault(one =>
            one.Name.Split(' ')[0] == name) is { } person)
            await visitor.SendAsync($"as:{person.Id}");
        return visitor;
    }

    public sealed class Served : IAsyncLifetime
    {
        internal PortalNode Node { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Node = await PortalNode.StartAsync();
            await Node.PlayDemoAsync();
            await Node.Api.Gate.Get<PortalFront>().Demo!.StopCalendarAsync!();
        }

        public ValueTask DisposeAsync() => Node.DisposeAsync();
    }
}
