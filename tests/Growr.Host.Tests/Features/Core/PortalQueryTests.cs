using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Impact;
using Growr.Features.Origination;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Web.Portals;
using Growr.Web.Portals.Impact;

namespace Growr.Host.Tests.Features.Core;

/// <summary>The queries that came with the portals, as any client asks them.</summary>
public sealed class PortalQueryTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    [Fact]
    public async Task A_call_is_asked_for_once_and_a_complaint_is_kept_from_the_agent()
    {
        var (borrower, _) = await house.BorrowerAsync("+254763000001");
        foreach (var kind in (string[])["COMPLAINT", "CANNOT_PAY", "CANNOT_PAY"])
            await borrower.DataAsync(
                $$"""mutation { askForHelp(commandId: "{{house.NewCommand()}}", kind: {{kind}}) }""");
        Assert.Equal(["CANNOT_PAY"], await ListAsync(house.Agent, "helpRequests", "kind"));
        Assert.Empty(await ListAsync(house.Stranger, "helpRequests", "kind"));
        var (ids, answered) = (await ListAsync(house.Admin, "helpRequests", "id"), new List<bool>());
        Assert.Equal(2, ids.Count);
        foreach (var person in (ApiClient[])[house.Stranger, house.Agent])
            foreach (var id in ids)
                answered.Add((await person.DataAsync(
                    $$"""mutation { a: answerHelpRequest(commandId: "{{house.NewCommand()}}", id: "{{id}}") }"""))
                    .GetProperty("a").GetBoolean());
        Assert.Single(answered, true);
        Assert.Equal(["COMPLAINT"], await ListAsync(borrower, "helpRequests", "kind"));
    }

    [Theory]
    [InlineData("", "a c")]
    [InlineData("kyc", "c")]
    [InlineData("kyc savings-history", "")]
    [InlineData("credit-history kyc", "c")]
    public void Of_several_ways_an_offer_names_the_shortest(string held, string missing)
    {
        Assert.True(EligibilityCriteria.TryParse("""
            {"version": 1, "rule": {"==": [1, 1]}, "credentials": [{"id": "a", "categories": ["kyc"]},
              {"id": "b", "categories": ["credit-history"]}, {"id": "c", "categories": ["savings-history"]},
              {"id": "d", "categories": ["ownership"]}],
             "sets": [{"options": [["a"]]}, {"options": [["c"], ["b", "d"]]}, {"options": [["d"]], "required": false}]}
            """, out var criteria, out var faults), string.Join('\n', faults));
        var types = held.Split(' ').Select(Actors.Identity.Schemas.CredentialCategory.VctOf).ToHashSet();
        Assert.Equal(missing, string.Join(' ', ListOffersForMe.MissingOf(criteria, types).Select(one => one.Id)));
    }

    // The first is the example of XIRR in the help of spreadsheets.
    [Theory]
    [InlineData("2008-01-01 -10000|2008-03-01 2750|2008-10-30 4250|2009-02-15 3250|2009-04-01 2750", "37.3363")]
    [InlineData("2026-01-01 -100|2027-01-01 90", "-10")]
    [InlineData("2026-01-01 -100|2027-01-01 0", "-100")]
    [InlineData("2026-01-01 -100|2026-01-20 101", null)]
    public void The_yearly_return_is_that_of_a_spreadsheet(string flows, string? percent) => Assert.Equal(
        percent is null ? null : (long)(decimal.Parse(percent) * 10_000),
        ListReturns.YearlyReturn([.. flows.Split('|').Select(flow =>
            (DateOnly.Parse(flow[..10]), new Money(long.Parse(flow[11..]) * 100, Kes)))])?.Value);

    [Fact]
    public async Task An_investor_is_owed_what_the_plan_says_also_after_money_went_back_without_a_name()
    {
        var (project, investor) =
            (await house.ProjectAsync("Returns"), await house.MemberAsync("INVESTOR", "r@funds.example"));
        var intent = await house.ContractedAsync(investor, project);
        await house.PayInAsync(project, intent);
        await house.ConfirmFundingAsync(project, await house.PayBackAsync(project, intent, "1000"));
        Assert.Equal(["-5000.00", "1000.00"], await ListAsync(investor, "cashFlows(year: 2026)", "amount { amount }"));
        Assert.Empty(await ListAsync(investor, "cashFlows(year: 2025)", "key"));
        Assert.Empty(await ListAsync(house.Investor, "cashFlows", "key"));
        Assert.Equal(["4000.00"], await ListAsync(investor, "returns", "owed { amount }"));
        var proposed = await house.Admin.DataAsync($$"""
            mutation { proposeRefund(commandId: "all", projectKey: "{{project}}", reason: "All of it",
              funding: { sourceId: "own", kind: PRINCIPAL, valueDate: "2026-01-12", proof: "ALL 1",
              amount: { amount: "204000", currency: "KES" } }) { row { key } } }
            """);
        await house.SecondAdmin.DataAsync($$"""
            mutation { confirmRefund(commandId: "all", projectKey: "{{project}}",
              fundingKey: "{{LendingHouse.TextOf(proposed, "proposeRefund", "row", "key")}}") { status } }
            """);
        Assert.Equal(["0.00"], await ListAsync(investor, "returns", "owed { amount }"));
    }

    [Fact]
    public void Figures_that_are_kept_back_make_no_total_look_better()
    {
        var (good, hidden) = (Project(new(default, 30, 30, Of(900), Of(0), Of(900), null, 100, 0)),
            Project(new(default, 10, 9, Of(100), Of(0), null, null, 20, null)));
        Assert.Equal(new(0, 0), ImpactSums.Of([good]).Late.Mean);
        Assert.True(ImpactSums.Of([good, hidden]) is
        {
            Late.Mean: (0, 10), Outstanding.IsWhole: false, Repayment.Mean: (92, 92),
            Borrowers: 39
        });

        static Money Of(long units) => new(units, Kes);

        static PublishedProject Project(PublishedMonth month) =>
            new(new("p"), null, null, new("t"), "", "KE", Kes, "", [month]);
    }

    [Fact]
    public async Task The_demo_is_found_counted_and_reported()
    {
        await using var node = await PortalNode.StartAsync();
        await node.PlayDemoAsync();
        var (anybody, demo) = (new ApiClient(node.Api.Endpoint), node.Api.Gate.Get<PortalFront>().Demo!);
        var admin = anybody.With((await demo.SignInAsync(demo.People[0])).AccessToken);
        foreach (var (filter, count) in ((string, int)[])
            [("sector: \"dairy\"", 1), ("sdg: 2", 2), ("sdg: 3", 0), ("maxRate: \"13\"", 0), ("maxRate: \"18\"", 3),
                ("tranche: SENIOR", 3)])
            Assert.Equal((filter, count), (filter, (await ListAsync(anybody, $"findPublic({filter})", "key")).Count));
        Assert.Equal(4, (await ListAsync(anybody, "publicFigures(country: \"KE\")", "key")).Count);
        var project = Assert.Single(await ListAsync(anybody, "publicFigures(sector: \"Dairy\")", "key"));
        Assert.Empty(await ListAsync(anybody, "publicFigures(sector: \"Fish\")", "key"));
        Assert.Equal(Enumerable.Repeat("2026-12-01", 4),
            await ListAsync(anybody, """publicFigures(from: "2026-12-20", until: "2026-12-21")""", "months { month }"));
        var newcomer = anybody.With((await demo.SignInAsync(demo.People[4])).AccessToken);
        Assert.Equal(["", "True", "True True"],
            (await ListAsync(newcomer, "offersForMe", "missing { isIssuedHere }")).Order());
        Assert.Equal(
            31, (await ListAsync(anybody, $"publicLoans(projectKey: \"{project}\", first: 100)", "loanRef")).Count);
        Assert.Equal(
            ["30000.00", "128000.00", "118000.00", "132000.00", "123000.00", "127000.00", "30000.00", "155000.00"],
            await ListAsync(admin, "vintages", "disbursed { amount }"));
        var income = await ListAsync(admin, """income(from: "2026-01-01", until: "2026-12-31")""",
            "name amount { amount }");
        // At 9 % of 360 days: 40,000 for 353 days, and 100,000 for 132.
        Assert.Contains("Yield of capital -6830.00", income);
        Assert.Contains("Penalties 400.00", income);
        var office = new PageClient(node.Pages) { Cookies = { ["__Host-growr"] = admin.Token } };
        // Of this yield 4,100 are paid, and the rest is owed.
        Assert.All(["-8,195.00", "4,095.00"], (await office.GetAsync("office/reports?from=2026-01-01")).Says);
        Assert.StartsWith("%PDF", (await office.GetAsync("office/reports?from=2026-01-01&as=pdf")).Html);
    }

    [Fact]
    public async Task An_operator_sees_days_that_are_behind_and_a_message_that_failed_and_sends_it_again()
    {
        await using var mail = new LendingHouse();
        var owner = PageClient.Of(mail.Operator);
        Assert.DoesNotContain("class=\"fault\"", (await owner.GetAsync("node")).Html);
        var later = mail.Clock.GetUtcNow().AddHours(1);
        await mail.Gate.Get<AccountsStore>().DoAsync(db => Task.FromResult(db.Dispatches.Add(
            new()
            {
                UserId = "u",
                Command = "c",
                FromTenant = mail.Organization,
                Channel = Channel.Sms,
                DueAt = later,
                Tries = 3
            })));
        mail.Node.Dates.Faults[new(mail.Organization)] = "The disk is full.";
        var health = await owner.GetAsync("node");
        Assert.All(["1 message was not delivered", "The days of Kisumu are not closed", "The disk is full."],
            health.Says);
        await owner.PostAsync("node/jobs", "send:");
        // This node has no way to send it, so it is dropped when its turn comes.
        await mail.Node.IdleAsync();
        Assert.Empty(await ListAsync(mail.Operator, "outbox(failed: true)", "id"));
        await owner.PostAsync("node/keys", "rotate");
        Assert.Equal("MASTER 2", (await ListAsync(mail.Operator, "keys", "purpose generation"))[0]);
        Assert.Empty(await ListAsync(mail.Operator, "peers", "address"));
    }

    private static readonly Currency Kes = Currency.Parse("KES");

    /// <summary>The values of each item of a list, with spaces between them.</summary>
    private static async Task<List<string>> ListAsync(ApiClient client, string list, string fields)
    {
        var page = (await client.DataAsync($"{{ list: {list} {{ edges {{ node {{ {fields} }} }} }} }}"))
            .GetProperty("list");
        return [.. page.GetProperty("edges").EnumerateArray().Select(Flat)];

        static string Flat(JsonElement value) => value.ValueKind switch
        {
            JsonValueKind.Object => string.Join(' ', value.EnumerateObject().Select(one => Flat(one.Value))),
            JsonValueKind.Array => string.Join(' ', value.EnumerateArray().Select(Flat)),
            _ => value.ToString(),
        };
    }
}
