using Growr.Actors.Common;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Network.Watching;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Operating;

/// <summary>Admins hear of a limit when 80 % of it are used, and not before.</summary>
public sealed class NearLimitTests(LendingHouse house)
{
    [Fact]
    public async Task A_nearly_full_calendar_is_in_the_list_of_work_of_its_own_admins()
    {
        var office = await NewOffice.OpenAsync(house, "Festive");
        await SetHolidaysAsync(159);
        Assert.Empty(await NearAsync(office.Admin));

        await SetHolidaysAsync(160);

        Assert.Equal(["HOLIDAYS"], await NearAsync(office.Admin));
        (await office.Pages.GetAsync("office/inbox")).Says("The calendar has 80 % of the holidays that it can have.");
        Assert.Empty(await NearAsync(house.Operator));
        Assert.Empty(await NearAsync(house.Stranger));

        async Task SetHolidaysAsync(int count)
        {
            var own = (await office.Admin.DataAsync("{ myOrganizations { version } }")).GetProperty("myOrganizations");
            var holidays = Enumerable.Range(0, count)
                .Select(month => $"{{ name: \"Feast\", on: \"{new DateOnly(2040, 1, 1).AddMonths(month):O}\" }}");
            await office.Admin.DataAsync(Change("updateOrganization", $$"""
                expectedVersion: {{own[0].GetProperty("version")}},
                changes: { workingDays: { dueOnDayOff: NEXT, holidays: [{{string.Join(", ", holidays)}}] } }
                """));
        }
    }

    [Fact]
    public async Task A_quota_of_storage_warns_the_admins()
    {
        var (id, admin) = await house.OrganizationAsync("Hoarding");
        var used = (await house.Operator.UsageAsync(id)).GetProperty("storedBytes").GetInt64();
        await house.Operator.DataAsync(SetQuota(id, $"storedBytes: {used * 100}"));
        Assert.Empty(await NearAsync(admin));

        await house.Operator.DataAsync(SetQuota(id, $"storedBytes: {used * 6 / 5}"));

        Assert.Equal(["STORED_BYTES"], await NearAsync(admin));
    }

    [Fact]
    public async Task The_public_rows_of_an_organization_are_counted_as_other_nodes_count_them()
    {
        var (id, admin) = await house.OrganizationAsync("Counted");
        await house.DraftAsync("Not yet public", by: admin);
        await admin.DataAsync(Change("activateProject", $"key: \"{await house.DraftAsync("Hens", by: admin)}\""));
        await house.Node.BooksOf(new TenantId(id)).CaughtUpAsync();

        Assert.Equal(new Fullness(1, ForeignRows.RowsMax), house.Gate.Get<OwnRowsGauge>().FullnessOf(new(id)));
    }

    [Fact]
    public async Task The_page_of_capital_warns_from_the_26th_of_32_sources_on()
    {
        var office = await NewOffice.OpenAsync(house, "Sourced");
        var key = await house.DraftAsync("Hens", by: office.Admin);
        for (var number = 2; number <= 25; number++)
            await AddAsync(number);
        NewOffice.Lacks(await office.Pages.GetAsync($"office/projects/{key}/capital"), "sources take capital");

        await AddAsync(26);

        (await office.Pages.GetAsync($"office/projects/{key}/capital")).Says("26 of at most 32 sources take capital.");

        Task AddAsync(int number) => office.Admin.DataAsync(Change("addProjectFunding", $$"""
            key: "{{key}}", source: { id: "s{{number}}", type: BANK, networkName: BANK, tokenName: "KES",
              tranche: JUNIOR, fundingMinAmount: { amount: "1000", currency: "KES" },
              fundingMaxAmount: { amount: "5000", currency: "KES" } }
            """));
    }

    [Fact, Slow]
    public async Task The_page_of_credentials_warns_from_the_80th_of_100_keys_on()
    {
        await using var node = new ReachedNode();
        var pages = PageClient.Of(node.Admin);
        for (var number = 2; number <= 79; number++)
            await RotateAsync(number);
        NewOffice.Lacks(await pages.GetAsync("office/credentials"), "Keys left");

        await RotateAsync(80);

        (await pages.GetAsync("office/credentials")).Says("Keys left: 20.");

        Task RotateAsync(int number) =>
            node.Admin.DataAsync($$"""mutation { rotateIssuerKey(commandId: "key-{{number}}") }""");
    }

    internal static async Task<List<string?>> NearAsync(ApiClient person) =>
    [
        .. (await person.DataAsync("{ nearLimits { kind } }")).GetProperty("nearLimits").EnumerateArray()
            .Select(limit => limit.GetProperty("kind").GetString()),
    ];
}
