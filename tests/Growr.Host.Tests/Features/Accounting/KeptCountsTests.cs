using Growr.Actors.Common;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Features.Accounting;

public sealed class KeptCountsTests
{
    private readonly KeptCounts _kept = new();

    [Fact]
    public void A_count_that_fails_halfway_is_not_used_again()
    {
        var first = Use("a");
        Assert.Same(first, Use("a"));
        Assert.Throws<IOException>(() => _kept.Use<int>(new("a"), default, default, _ => throw new IOException()));
        Assert.NotSame(first, Use("a"));
    }

    [Fact]
    public void A_count_that_is_in_use_is_not_given_to_another_caller() =>
        Assert.False(_kept.Use(new("a"), Use("a").From, default, count => count == Use("a")));

    [Fact]
    public void An_organization_with_many_periods_loses_only_its_own_oldest_count()
    {
        var (other, used, unused) = (Use("b"), Use("a"), Use("a", day: 1));
        Use("a");
        for (var day = 2; day <= KeptCounts.PerOrganizationMax; day++)
            Use("a", day);
        Assert.Equal([other, used], [Use("b"), Use("a")]);
        Assert.NotSame(unused, Use("a", day: 1));
    }

    [Fact]
    public void A_node_keeps_a_limited_number_of_counts()
    {
        for (var number = 0; number <= KeptCounts.CountsMax; number++)
            Use($"t{number}");
        Assert.Equal(KeptCounts.CountsMax, _kept.Tenants.Count);
        Assert.DoesNotContain(new TenantId("t0"), _kept.Tenants);
    }

    private RunningCount Use(string tenant, int day = 0) =>
        _kept.Use(new(tenant), DateOnly.FromDayNumber(day), default, count => count);
}
