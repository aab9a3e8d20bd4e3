using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;
using Growr.Features.Credentials;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>A page does not invite what it knows will be refused.</summary>
public sealed class KnownRefusalTests
{
    [Fact, Slow]
    public async Task A_new_account_is_offered_with_a_day_old_authenticator_and_taken_back_without_one()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(new(), node, await Lender.FoundAsync(node.Api.Gate)).OpenAsync();
        var investor = await scene.JoinAsync(UserType.Investor);
        var own = $"invest/projects/{await MoneyScenes.InvestAsync(scene, investor)}/intent";
        await IsExplainedAsync();

        var code = await node.Api.Gate.SecondFactorAsync(investor);
        (await (await BrowserAsync()).DoAsync(own, "details", "investorAddress=9900", Password, $"secondFactor={code}"))
            .Reads("New account, not confirmed yet 9900");

        await node.Api.Gate.SecondFactorAsync(investor, daysAgo: 0);
        await IsExplainedAsync();
        (await (await BrowserAsync()).DoAsync(own, "details:keep", Password)).Omits("not confirmed yet");

        // A new authenticator ends all sessions.
        Task<PageClient> BrowserAsync() => PageClient.OfAsync(node.Api, investor.User);

        async Task IsExplainedAsync()
        {
            var page = await (await BrowserAsync()).GetAsync(own);
            page.Reads("Change your account", NeedsAuthenticator, "Set up an authenticator");
            page.Omits("data-name=\"details\"");
        }
    }

    [Fact, Slow]
    public async Task An_investor_on_another_node_is_offered_only_a_new_contact_without_an_authenticator()
    {
        await using var nodes = new TwoNodes();
        var deal = await nodes.UpToAsync(Move.Fund);

        var page = await PageClient.Of(await deal.Investor.ClientAsync()).GetAsync($"invest/remote/{deal.Id}");

        page.Says(NeedsAuthenticator);
        var typed = ShownForm.In(page.Html).Single(form => form.Name == "details").Inputs.Where(one => one.IsTyped);
        Assert.Equal([("contact", true), ("password", true)], typed.Select(one => (one.Name, one.IsRequired)));
    }

    [Fact, Slow]
    public async Task Today_does_not_call_a_loan_ready_whose_credential_it_has_not_checked()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(node.Api.Gate);
        var admin = await (await new Scene(new(), node, lender).OpenAsync()).BrowserAsync();
        var loan = await lender.SignedAsync();
        var issued = await lender.AskAsync(new ListIssued(Category: "community-membership"));

        await lender.DoAsync(new SuspendVC(issued.Edges[0].Node.Id, StatusReason.UnderReview));

        (await admin.GetAsync($"office/loans/{loan}")).Says("It cannot be paid out now:");
        (await admin.GetAsync("office")).Says("1 signed loan is not paid out yet");
    }

    private const string Password = $"password={ApiClient.Password}";
    private const string NeedsAuthenticator = "needs an authenticator that is at least a day old";
}
