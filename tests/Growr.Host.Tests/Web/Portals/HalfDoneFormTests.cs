using Growr.Features.Accounts;
using Growr.Features.Projects;
using Growr.Features.Registers;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>A form with several commands does nothing when it is refused, or says what it has done.</summary>
public sealed class HalfDoneFormTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;

    [Fact]
    public async Task Nobody_is_invited_for_an_agent_who_was_blocked_meanwhile()
    {
        var browser = await BrowserAsync();
        var form = await browser.FillAsync("office/people", "invite", "type=Borrower", "name=Zawadi Achieng",
            "phone=+254722000111", $"agentId={_lender.Agent.Id}", "locale=en");
        await _lender.DoAsync(new BlockUser(_lender.Agent.Id, "He has left."));

        (await browser.PostAsync("office/people", form)).Says("No such agent.");

        Assert.Empty((await _lender.AskAsync(new ListMembers(Search: "Zawadi"))).Edges);
    }

    [Fact]
    public async Task A_project_that_cannot_open_says_that_it_has_got_its_source()
    {
        var like = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        var draft = await _lender.DoAsync(
            new CreateProject(like with { Name = "Late", EndDate = like.StartDate.AddYears(1) }));
        await _node.PassAsync(366);

        var page = await (await BrowserAsync()).PostAsync($"office/projects/{draft.Key}", "activate");

        page.Says("The source for your own capital was added, but the project is not open yet.");
    }

    [Fact]
    public async Task A_transfer_whose_second_part_is_refused_says_that_the_first_is_entered()
    {
        var member = await _lender.BorrowerAsync();
        var (running, signed) = (await _lender.LendAsync(member), await _lender.SignedAsync());

        var page = await (await BrowserAsync()).PostAsync(
            $"office/money/transfer?search={member.Phone[1..]}", "divide", "rail=Bank", "proof=FT2601",
            "transferTotal=900", $"valueDate={_node.Clock.Today:O}", $"part-{running}=500", $"part-{signed}=400");

        page.Says("Only the first parts were entered, with KES 500.00 in all.");
        Assert.Equal(Kes("500"), (await _lender.LoanAsync(running)).RepaidAmount);
    }

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    private async Task<PageClient> BrowserAsync() =>
        await (await new Scene(new(), _node, _lender).OpenAsync()).BrowserAsync();
}
