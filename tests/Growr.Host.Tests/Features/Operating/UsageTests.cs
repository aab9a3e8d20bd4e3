using System.Text.Json;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Core.Metering;
using Growr.Features.Notifications;
using Growr.Features.Operating;
using Growr.Features.Tenancy;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Features.Operating;

/// <summary>What a host bills, and its quota of text messages.</summary>
public sealed class UsageTests(LendingHouse shared) : IClassFixture<LendingHouse>
{
    [Fact]
    public async Task Admins_see_their_own_requests_and_the_operator_still_does_after_a_deletion()
    {
        var (id, admin) = await shared.OrganizationAsync("Billed");
        await PageClient.Of(shared.Operator).DoAsync($"node/organizations/{id}", "quota", "textsPerMonth=500");
        await admin.IdAsync();
        var before = await RequestsAsync();
        Assert.Equal(id, Assert.Single(await ListAsync(admin)).GetProperty("organizationId").GetString());
        var page = await PageClient.Of(admin).GetAsync("office/settings/usage");
        page.Says("Billed");
        page.Says("a limit of 500 text messages a month");
        NewOffice.Lacks(page, "Kisumu");
        Assert.Empty(await ListAsync(shared.Agent));
        Assert.Equal(before + 2, await RequestsAsync());

        await shared.Operator.DeleteAsync(id, "Billed");

        var pages = PageClient.Of(shared.Operator);
        (await pages.GetAsync("node/usage")).Says($"Deleted organization {id}");
        Assert.Matches($@"(?m)^\d+-\d\d,{id},,(\d+,){{6}}{before + 2}\r?$",
            (await pages.GetAsync("node/usage?as=csv")).Html);
        (await pages.GetAsync("node/usage?month=2020-01")).Says("Nothing was counted in this month.");
        Assert.Equal(404, (await pages.GetAsync("node/usage?month=January")).Status);

        async Task<long> RequestsAsync()
        {
            await shared.Gate.Get<RequestCounter>().RunNowAsync(default);
            return (await ListAsync(shared.Operator)).Where(row => row.GetProperty("organizationId").GetString() == id)
                .Sum(row => row.GetProperty("requests").GetInt64());
        }
    }

    [Fact]
    public void No_copy_of_an_organization_contains_its_usage() =>
        Assert.DoesNotContain(Composition.Features.TravellingTables(), table => table.Name == UsageRow.Table);

    [Fact]
    public async Task Sizes_are_measured_once_a_day_and_requests_outlast_a_stop()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = null });
        await house.Lender.LendAsync(await house.Lender.BorrowerAsync());
        await house.PassAsync(TimeSpan.FromMinutes(1));
        Assert.True(await UsageAsync(house) is { ActiveLoans: 1, Members: 1, StoredBytes: > 0 });
        await house.Lender.InviteAsync("Grace Atieno");
        await house.PassAsync(TimeSpan.FromHours(1));
        Assert.Equal(1, (await UsageAsync(house)).Members);
        await house.PassAsync(TimeSpan.FromHours(15));
        Assert.Equal(2, (await UsageAsync(house)).Members);

        house.Gate.Get<RequestCounter>().Count(house.Lender.Tenant);
        await house.RestartAsync(TimeSpan.Zero);
        house.Gate.Get<RequestCounter>().Count(house.Lender.Tenant);
        Assert.Equal(1, (await UsageAsync(house)).Requests);
        await house.PassAsync(RequestCounter.StoredEvery);
        Assert.Equal(2, (await UsageAsync(house)).Requests);
    }

    [Fact]
    public async Task A_used_quota_stops_a_reminder_but_no_receipt_and_no_code_and_the_admins_see_it()
    {
        await using var house = await PhoneHouse.StartAsync(new() { Provider = null });
        var member = await house.Lender.RegisterAsync(await house.Lender.InviteAsync("Halima Njeri"));
        var user = (await house.Gate.Get<UserAccounts>().FindAsync(member.Id))!;
        await house.PassAsync(TimeSpan.Zero);
        house.Inbox.Unread(member.Phone);
        var used = (int)(await UsageAsync(house)).Texts;
        await house.Lender.DoAsync(
            new SetOrganizationQuota(house.Lender.Tenant, new() { TextsPerMonth = used + 1 }), house.Lender.Operator);

        await SendAsync(MessageKind.Reminder, "First reminder");
        await SendAsync(MessageKind.Reminder, "Second reminder");
        await SendAsync(MessageKind.News, "Receipt");
        await house.Lender.RegisterAsync(await house.Lender.InviteAsync("Grace Atieno"));
        await house.PassAsync(TimeSpan.Zero);

        Assert.Equal(["First reminder", "Receipt"], house.Inbox.Unread(member.Phone));
        var usage = await UsageAsync(house);
        Assert.Equal((used + 3L, 1L), (usage.Texts, usage.StoppedTexts));
        Assert.Single((await house.Lender.AskAsync(new ListMessages(member.Id))).Items(),
            message => message is { Kind: MessageKind.Reminder, IsTaken: false, Problem: MessageProblem.OverQuota });
        Assert.Contains(new NearLimit(LimitKind.Texts, 100, null), await house.Lender.AskAsync(new ListNearLimits()));

        async Task SendAsync(MessageKind kind, string text)
        {
            await house.Gate.Get<TextQueue>().AddAsync(user, text, kind, text);
            await house.Gate.Get<TextQueue>().RunNowAsync(house.Lender.Tenant);
        }
    }

    private static async Task<MonthlyUsage> UsageAsync(PhoneHouse house) =>
        Assert.Single((await house.Lender.AskAsync(new ListMonthlyUsage(house.Portal.Clock.Today))).Items());

    private async Task<IEnumerable<JsonElement>> ListAsync(ApiClient person) => (await person.DataAsync($$"""
        { monthlyUsage(month: "{{shared.Node.Now.UtcDateTime:yyyy-MM-dd}}") {
          edges { node { organizationId requests } } } }
        """)).GetProperty("monthlyUsage").Nodes();
}
