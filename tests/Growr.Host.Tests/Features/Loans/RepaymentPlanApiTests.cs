using System.Text.Json;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class RepaymentPlanApiTests(LendingHouse house)
{
    private const string Ask = "query($key: ID!, $asOf: Date) { planRepayment(projectKey: $key, asOf: $asOf) { asOf cash { amount } waterfall { juniorPrincipal { amount } } lines { sourceId intentId tranche principal { amount } principalNow { amount } } } }";

    [Fact]
    public async Task An_admin_sees_what_everybody_is_owed_and_an_investor_his_own_intents()
    {
        var investor = await house.MemberAsync("INVESTOR", "plans@funds.example");
        var project = await house.ProjectAsync("Planned", funds: "3000");
        var intent = await house.ContractedAsync(investor, project);
        await house.PayInAsync(project, intent, "1000");
        var whole = await PlanAsync(house.Admin, project);
        Assert.Equal(("4000.00", "4000.00"), (LendingHouse.TextOf(whole, "cash", "amount"), LendingHouse.TextOf(whole, "waterfall", "juniorPrincipal", "amount")));
        Assert.Equal([(null, "3000.00"), (intent, "1000.00")], Lines(whole));
        var own = await PlanAsync(investor, project);
        Assert.Equal([(intent, "1000.00")], Lines(own));
        Assert.Equal((JsonValueKind.Null, JsonValueKind.Null), (own.GetProperty("cash").ValueKind, own.GetProperty("waterfall").ValueKind));
        foreach (var client in (ApiClient[])[house.Investor, house.Stranger]) Assert.Equal(JsonValueKind.Null, (await PlanAsync(client, project)).ValueKind);
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync(Ask, new { key = project }));
        Assert.Empty(Lines(await PlanAsync(house.Admin, project, "2026-01-11")));
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(Ask, new { key = project, asOf = "9999-12-31" }));
    }

    private static async Task<JsonElement> PlanAsync(ApiClient client, string key, string? asOf = null) => (await client.DataAsync(Ask, new { key, asOf })).GetProperty("planRepayment");

    private static List<(string?, string)> Lines(JsonElement plan) =>
        [.. plan.GetProperty("lines").EnumerateArray().Select(line => (line.GetProperty("intentId").GetString(), LendingHouse.TextOf(line, "principalNow", "amount")))];
}
