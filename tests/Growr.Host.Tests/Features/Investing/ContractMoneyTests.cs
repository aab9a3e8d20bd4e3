using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>Capital counts as its contract says, and once.</summary>
public sealed class ContractMoneyTests(LendingHouse house)
{
    [Fact]
    public async Task Money_waits_unless_a_signed_contract_is_open_for_it_and_can_be_sent_back()
    {
        var (investor, project) = (await house.MemberAsync("INVESTOR", "waits@funds.example"),
            await house.ProjectAsync("Waits"));
        await AddSourceAsync(project, """
            id: "senior", type: BANK, networkName: BANK, tranche: SENIOR, interestRate: "0", leverageFactor: "4"
            """);
        var intent = await house.InvitedAsync(investor, project);
        var contract = await house.AcceptedAsync(investor, intent, Deals.Commitment("30000", source: "senior"));
        Assert.Equal("UNMATCHED", await StatusAsync("senior", "30000"));
        await investor.DataAsync(Deals.Sign(house, intent, TextOf(contract, "hash"),
            $"password: \"{ApiClient.Password}\""));
        Assert.Equal("UNMATCHED", await StatusAsync("senior", "50000"));
        var junior = TextOf(await FundAsync(project, $"sourceId: \"own\", intentId: \"{intent}\"", "30000"), "data",
            "fund", "row", "key");
        Assert.Equal("UNMATCHED_PAYMENT", await house.Admin.CodeAsync(Assign(project, junior, "own")));
        Assert.Equal("SIGNED", await Deals.StatusAsync(investor, intent));
        await investor.DataAsync($$"""mutation { withdrawIntent(commandId: "off", intentId: "{{intent}}") { status } }""");
        Assert.Equal("UNMATCHED", await StatusAsync("senior", "30000"));

        var (admin, page) = (PageClient.Of(house.Admin), $"office/projects/{project}/capital");
        for (var left = 4; left > 0; left--)
        {
            await admin.DoAsync(page, "back:", "reason=No contract");
            await PageClient.Of(house.SecondAdmin).DoAsync(page, "approve:");
        }
        Assert.DoesNotContain("is not posted yet", (await admin.GetAsync(page)).Text, StringComparison.Ordinal);

        async Task<string> StatusAsync(string source, string amount) =>
            TextOf(await FundAsync(project, $"sourceId: \"{source}\", intentId: \"{intent}\"", amount), "data", "fund",
                "status");
    }

    [Fact]
    public async Task Money_that_was_assigned_to_another_network_counts_once_there()
    {
        var project = await house.ProjectAsync("Chained");
        await AddSourceAsync(project, """
            id: "chain", type: ONCHAIN, networkName: BITCOIN, tranche: JUNIOR,
            fundingAddress: "bc1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qccfmv3"
            """);
        var (first, second) = (house.NewCommand(), house.NewCommand());
        await house.Admin.DataAsync(Assign(project, await UnmatchedAsync(first), "chain"));
        Assert.Equal("DUPLICATE", ApiClient.CodeOf(await FundAsync(project, "sourceId: \"chain\"", "40000", first)));
        await FundAsync(project, "sourceId: \"chain\"", "40000", second);
        Assert.Equal("DUPLICATE", ApiClient.CodeOf(await FundAsync(project, "kind: PRINCIPAL", "40000", second)));
        var capital = await house.Admin.DataAsync($$"""{ funding(projectKey: "{{project}}") { available { amount } } }""");
        Assert.Equal("280000.00", TextOf(capital, "funding", "available", "amount"));

        async Task<string> UnmatchedAsync(string proof) =>
            TextOf(await FundAsync(project, "kind: PRINCIPAL", "40000", proof), "data", "fund", "row", "key");
    }

    private Task<JsonElement> AddSourceAsync(string project, string source) => house.Admin.DataAsync($$"""
        mutation { addProjectFunding(commandId: "{{house.NewCommand()}}", key: "{{project}}", source: { {{source}},
          tokenName: "KES", fundingMinAmount: { amount: "100", currency: "KES" },
          fundingMaxAmount: { amount: "200000", currency: "KES" } }) { key } }
        """);

    private Task<JsonElement> FundAsync(string project, string whose, string amount, string? proof = null) => house.Admin.AskAsync($$"""
        mutation { fund(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", funding: { {{whose}},
          amount: { amount: "{{amount}}", currency: "KES" }, proof: "{{proof ?? house.NewCommand()}}",
          valueDate: "2026-01-12" }) { status row { key } } }
        """);

    private string Assign(string project, string key, string source) => $$"""
        mutation { assignUnmatched(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}",
            fundingKey: "{{key}}",
          sourceId: "{{source}}") { status } }
        """;
}
