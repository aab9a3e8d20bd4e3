using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Accounts.Approving;

[Slow]
public sealed class RemotePolicyTests
{
    [Fact]
    public async Task An_investor_on_their_own_node_sees_the_policy_before_signing_and_is_told_when_it_is_relaxed()
    {
        await using var mail = new MailInbox();
        await using var nodes = new TwoNodes();
        var deal = await nodes.OfferAsync();
        var lender = new Lender(nodes.Lender.Gate, new TenantId(nodes.Office.Id));
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await deal.GoAsync(Move.Request, Move.Accept);
        await SeesAsync("Two separate people", "Sign the contract");

        nodes.FundSettings = usual => usual.With(new DeliverySettings(mail.Settings, null));
        await nodes.RestartAsync(nodes.Fund, () => lender.ChooseAsync(ApprovalPolicy.Sole));
        await nodes.VisitAsync();

        Assert.Contains("One of your lenders changes its approvals", await mail.NextAsync());
        await SeesAsync("One admin alone", "relaxed its approval policy");

        async Task SeesAsync(params string[] texts) => Assert.All(
            texts, (await PageClient.Of(await deal.Investor.ClientAsync()).GetAsync($"invest/remote/{deal.Id}")).Says);
    }
}
