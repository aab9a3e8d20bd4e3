using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A window that was opened earlier replaces nothing that it has not shown.</summary>
[Slow]
public sealed class OldWindowTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Scene _scene = null!;

    private Lender Lender => _scene.Lender;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync();
        _scene = await new Scene(new(), _node, await Lender.FoundAsync(_node.Api.Gate)).OpenAsync();
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task New_terms_do_not_replace_those_that_a_colleague_has_proposed()
    {
        var admin = await _scene.BrowserAsync();
        var page = $"office/projects/{Lender.Project}/edit/terms";
        var old = NewOffice.Whole(await admin.GetAsync(page), "newTerms", "loanMaxAmount=40000");
        var offer = (await Lender.AskAsync(new GetProject(Lender.Project)))!.Offer;
        await Lender.DoAsync(new ChangeProjectTerms(Lender.Project, NewTerms.Of(offer with
        {
            LoanTerms = offer.LoanTerms with { DisbursementFeeRate = RateE4.FromPercent(2) },
        })));

        var refused = await admin.PostAsync(page, old);

        refused.Says("Another admin has proposed other terms");
        (await admin.GetAsync("office/inbox")).Says("Fee for the payout");
    }

    [Fact]
    public async Task An_investors_contract_stays_and_is_not_offered_to_the_admin_who_entered_its_account()
    {
        var investor = await _scene.JoinAsync(UserType.Investor);
        var own = (await Lender.AskAsync(new GetProject(Lender.Project)))!.Funding[0].Source;
        var source = own with { Id = "junior", Terms = "Pay to account 0110 77." };
        await Lender.DoAsync(new AddProjectFunding(Lender.Project, source), _scene.Admin);
        await Lender.DoAsync(new InviteInvestor(Lender.Project, investor.User));
        var browser = await _scene.BrowserAsync(investor);
        var page = $"invest/projects/{Lender.Project}/intent";
        var old = await browser.FillAsync(page, "accept", "sourceId=junior", "amount=9000", "investorAddress=KE-777");
        var first = await browser.FillAsync(page, "accept", "sourceId=junior", "amount=5000", "investorAddress=KE-999");
        Assert.Equal(303, (await browser.PostAsync(page, first)).Status);

        (await browser.PostAsync(page, old)).Reads("a contract for KES 5,000.00 meanwhile", "KE-999");

        Assert.Equal(303, (await browser.PostAsync(page, first)).Status);
        await browser.DoAsync(page, "sign", "read=yes", $"password={ApiClient.Password}");
        var admin = await _scene.BrowserAsync();
        var investors = await admin.GetAsync($"office/projects/{Lender.Project}/investors");
        investors.Says("Another admin must check it and sign.");
        investors.Omits("Sign for the organization");
        (await admin.GetAsync("office/inbox")).Omits("Sign the contract");
    }
}
