using System.Globalization;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Node.Running;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Node.Running;

public sealed class BusinessDatesTests
{
    /// <summary>In Beirut clocks change at midnight: in March there is none, and in October there are two.</summary>
    [Theory]
    [InlineData("2026-03-28T21:59:59Z", "2026-03-28")]
    [InlineData("2026-03-28T22:00:00Z", "2026-03-29")]
    [InlineData("2026-10-24T20:59:59Z", "2026-10-24")]
    [InlineData("2026-10-24T21:00:00Z", "2026-10-24")]
    [InlineData("2026-10-24T22:00:00Z", "2026-10-25")]
    public void A_day_begins_once_also_where_clocks_change_at_midnight(string now, string day)
    {
        var dates = new BusinessDates(
            null!,
            new FakeTimeProvider(DateTimeOffset.Parse(now, CultureInfo.InvariantCulture))
        );
        var organization = new Organization
        {
            Id = new TenantId("o"),
            Name = "Cedar",
            LegalName = "Cedar",
            Kind = OrganizationKind.Cooperative,
            Country = "LB",
            TimeZone = "Asia/Beirut",
            Locale = "fr",
            Currency = Currency.Parse("USD"),
        };
        Assert.Equal(day, $"{dates.DayAt(organization):yyyy-MM-dd}");
    }

    [Fact]
    public async Task A_request_that_waits_for_the_date_is_refused_when_its_organization_is_stopped()
    {
        var tenant = new TenantId("ahero");
        var guard = new OrganizationGuard(id => DemoCommand.Cooperative(id, 0), NullLogger.Instance);
        var dates = new BusinessDates(null!, new FakeTimeProvider()) { Guard = guard };
        dates.FallBehind(tenant);
        var waiting = dates.TodayAsync(tenant);
        guard.Stop(tenant, "One of its events cannot be read.");
        dates.CaughtUp(tenant);
        Assert.Equal(Codes.OrgStopped, (await Assert.ThrowsAsync<RefusedError>(() => waiting)).Refusal.Code);
    }

    [Theory]
    [InlineData(false, 10, typeof(AskTimeoutException))]
    [InlineData(true, 24, typeof(RefusedError))]
    [InlineData(true, 25, typeof(AskTimeoutException))]
    public async Task A_request_waits_longer_for_the_date_while_neighbours_catch_up(
        bool hasNeighbourCaughtUp, int seconds, Type end)
    {
        var tenant = new TenantId("ahero");
        var neighbour = new TenantId("bondo");
        var guard = new OrganizationGuard(id => DemoCommand.Cooperative(id, 0), NullLogger.Instance);
        var clock = new FakeTimeProvider();
        var dates = new BusinessDates(null!, clock) { Guard = guard };
        dates.FallBehind(tenant);
        dates.FallBehind(neighbour);
        // Without the test's context, the request hears of each timer before the clock's call returns.
        await Task.Run(async () =>
        {
            var waiting = dates.TodayAsync(tenant);
            if (hasNeighbourCaughtUp) dates.CaughtUp(neighbour);
            clock.Advance(TimeSpan.FromSeconds(seconds));
            // Only a request that still waits is refused for this.
            guard.Stop(tenant, "One of its events cannot be read.");
            dates.CaughtUp(tenant);
            await Assert.ThrowsAsync(end, () => waiting);
        }, TestContext.Current.CancellationToken);
    }
}
