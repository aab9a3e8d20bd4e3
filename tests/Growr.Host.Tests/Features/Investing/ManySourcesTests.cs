using Growr.Actors.Books;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Features.Investing;

[Slow]
public sealed class ManySourcesTests
{
    [Fact]
    public async Task The_office_is_warned_before_the_limit_and_other_nodes_can_read_a_project_with_more_closed_ones()
    {
        await using var node = await PortalNode.StartAsync();
        var scene = await new Scene(new(), node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var project = scene.Lender.Project;
        foreach (var number in Enumerable.Range(1, 33))
        {
            await lender.DoAsync(
                new AddProjectFunding(project, Simulation.CapitalMoves.Source($"s{number}", Tranche.Junior)));
            if (number <= 8)
                await lender.DoAsync(new SetFundingStatus(project, $"s{number}", FundingStatus.Inactive));
        }

        var page = await (await scene.BrowserAsync()).GetAsync($"office/projects/{project}/capital");
        var row = node.Node.BooksOf(lender.Tenant).Read("projects").Row(BookKeys.Project(project))!;

        page.Says("26 of at most 32 sources take capital.");
        Assert.Equal(["own", "s3", "s4"], FirstListed());
        Assert.Equal(["own", "s1", "s4"], FirstListed(needed: "s1"));

        IEnumerable<string> FirstListed(params string[] needed) =>
            ListedProject.Read(PublicProjectBook.Sanitized(row, needed))!.Sources.Select(source => source.Id).Take(3);
    }
}
