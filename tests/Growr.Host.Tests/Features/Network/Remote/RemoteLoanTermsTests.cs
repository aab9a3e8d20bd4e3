using Growr.Actors.Common;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;

namespace Growr.Host.Tests.Features.Network.Remote;

[Slow]
public sealed class RemoteLoanTermsTests
{
    [Fact]
    public async Task An_investor_on_their_own_node_is_told_of_new_terms_and_sees_them_and_the_contract_stays_good()
    {
        await using var mail = new MailInbox();
        await using var nodes = new TwoNodes();
        var deal = await nodes.UpToAsync(Move.Accept);
        var lender = nodes.Desk();
        var key = new ProjectKey(deal.Project);
        var offer = (await lender.AskAsync(new GetProject(key)))!.Offer;
        var terms = offer.LoanTerms with { InterestRate = RateE4.FromPercent(37) };
        var shorten = new ChangeProjectTerms(key, new() { LoanMaxDuration = offer.LoanMaxDuration - 1 });
        Assert.Contains("waits for an investor's signature", (await lender.RefusalAsync(shorten)).Message);

        nodes.FundSettings = usual => usual.With(new DeliverySettings(mail.Settings, null));
        await nodes.RestartAsync(
            nodes.Fund, () => lender.PostAsync(new ChangeProjectTerms(key, new() { LoanTerms = terms })));
        await nodes.VisitAsync();

        Assert.Contains("One of your lenders has new terms for its loans", await mail.NextAsync());
        (await PageClient.Of(await deal.Investor.ClientAsync()).GetAsync($"invest/remote/{deal.Id}"))
            .Reads("For borrowers", "Interest a year 37");
        var check = await deal.Investor.AskAsync($"remoteContractCheck(id: \"{deal.Id}\") {{ wording }}");
        Assert.Equal("STANDARD", check.GetProperty("wording").GetString());
        await deal.GoAsync(Move.Sign, Move.Sign);
        await lender.PostAsync(shorten);
        await nodes.VisitAsync();
        Assert.Contains("One of your lenders has new terms for its loans", await mail.NextAsync());
        await lender.PostAsync(new ChangeProjectTerms(key, new() { Security = new(2, RateE4.Zero) }));
        await nodes.VisitAsync();
        Assert.Contains("One of your lenders has new terms for its loans", await mail.NextAsync());
        var kept = await deal.Investor.AskAsync($"remoteIntent(id: \"{deal.Id}\") {{ statement }}");
        var latest = Statement.ReadStored(kept.GetProperty("statement").GetString()!);
        Assert.False((latest with { Version = latest.Version + 1 }).HasNewLoanTermsAfter(latest));
    }
}
