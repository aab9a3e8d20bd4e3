using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Newcomers;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Newcomers;

public sealed class MarketTests
{
    [Fact]
    public async Task A_lender_is_listed_once_and_follows_its_book_its_terms_and_its_midnight()
    {
        var clock = new TestClock(new DateTimeOffset(2026, 1, 12, 20, 50, 0, TimeSpan.Zero));
        await using var node = await PortalNode.StartAsync(clock: clock);
        var lender = await Lender.FoundAsync(node.Api.Gate);
        var market = node.Api.Gate.Get<Market>();
        Assert.Empty(await market.AllAsync());

        var key = await OfferAsync(lender);
        var listed = Assert.Single(await market.AllAsync());
        Assert.Same(listed, Assert.Single(await market.AllAsync()));
        Assert.Null(listed.ForInvestors().Single().CapitalDueOn);

        foreach (var due in (DateOnly[])[new(2027, 1, 12), new(2028, 1, 12)])
        {
            await lender.DoAsync(new SetSeniorTerms(
                key, new([new(due, RateE4.OneHundredPercent)], 10, CoverMin: RateE4.FromPercent(115))));
            Assert.Equal(due, (await market.AllAsync()).Single().ForInvestors().Single().CapitalDueOn);
        }

        var neighbour = await Lender.FoundAsync(node.Api.Gate, number: 1, hasProject: false);
        var counts = await lender.AskAsync(new ListMemberCounts { Only = neighbour.Tenant }, lender.Operator);
        Assert.Equal(neighbour.Tenant, Assert.Single(counts.Edges).Node.OrganizationId);

        clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(new DateOnly(2026, 1, 13), (await market.AllAsync()).Single().Today);
    }

    [Fact]
    public async Task A_large_node_shares_its_summary_for_five_seconds_unless_an_organization_changes()
    {
        var clock = new TestClock(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
        await using var node = await PortalNode.StartAsync(
            settings => settings with { OpenedAtStartMax = 0 }, clock: clock);
        var lender = await Lender.FoundAsync(node.Api.Gate);
        Assert.Equal(0, await CountAsync());

        await OfferAsync(lender);
        Assert.Equal(0, await CountAsync());
        clock.Advance(RecentAnswers.AgeMax);
        Assert.Equal(1, await CountAsync());

        var suspension = new OrganizationChange.Suspend("A test") { Command = new("suspend") };
        node.Node.ChangeOrganization(lender.Tenant, suspension).OrThrow();
        Assert.Equal(0, await CountAsync());

        async Task<int> CountAsync() => (await lender.AskAsync(new GetMarketSummary(), Caller.Public)).ForInvestors;
    }

    private static async Task<ProjectKey> OfferAsync(Lender lender)
    {
        var like = (await lender.AskAsync(new GetProject(lender.Project)))!;
        var key = (await lender.DoAsync(new CreateProject(like.Offer with { Name = "Harvest", IsPublic = true }))).Key;
        await lender.DoAsync(new AddProjectFunding(key, like.Funding[0].Source));
        await lender.DoAsync(new AddProjectFunding(key, like.Funding[0].Source with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        await lender.DoAsync(new ActivateProject(key));
        await lender.Gate.Node.BooksOf(lender.Tenant).CaughtUpAsync();
        return key;
    }
}
