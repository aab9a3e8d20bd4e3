using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;
using Membership = Growr.Host.Tests.Features.Network.Partners.Membership;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>An investor whose account is at the host that the lender leaves.</summary>
[Slow]
public sealed class LeftInvestorTests
{
    [Fact]
    public async Task The_investor_keeps_the_last_figures_and_past_years_and_learns_the_new_address()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var node = await PortalNode.StartAsync(usual => usual with { AsksLoopback = true });
        var lender = await FoundAsync(node.Api.Gate);
        var invited = await lender.DoAsync(
            new AddMember(new() { Type = UserType.Investor, Name = "Ruth", Email = Email }), lender.Operator);
        await lender.DoAsync(new RegisterInvited(Email, invited.Otp!, ApiClient.Password), Caller.Public);
        var investor = new Caller(Role.Investor, invited.User.Id, MembershipRules.Node, "test");
        await lender.DoAsync(new Fund(lender.Project, new()
        {
            SourceId = "own",
            Amount = Kes("100175"),
            Proof = "in",
            InvestorRef = investor.User.Value,
            ValueDate = node.Clock.Today,
        }));
        await lender.LendAsync(await lender.BorrowerAsync());
        var before = await FiguresAsync();
        Assert.Equal((Kes("100175"), Kes("100175")), (before.PaidIn, before.Year.PaidIn));

        await lender.SendCopiesAsync(bucket.Setting);
        await lender.MoveAsync();
        await lender.CopiedAsync();
        node.Clock.GoTo(node.Clock.Today.AddYears(1));

        Assert.Equal(before, await FiguresAsync());
        var flow = Assert.Single((await lender.AskAsync(new ListCashFlows(), investor)).Edges).Node;
        Assert.NotNull(await lender.AskAsync(new GetReceipt(flow.Key), investor));
        var browser = await new Membership(lender, new("", investor)).BrowserAsync(node.Api.Endpoint);
        var portfolio = await browser.GetAsync("invest/portfolio");
        portfolio.Reads($"This lender moved to {LeavingSteps.NewHost}", "12 Jan 2026", "100,175");
        portfolio.Reads("even if you erase your account here");
        Assert.Empty(node.Log.Errors);

        async Task<(Money PaidIn, Money Owed, (Money PaidIn, Money Closing) Year)> FiguresAsync()
        {
            var now = Assert.Single((await lender.AskAsync(new ListReturns(), investor)).Edges).Node;
            var year = Assert.Single((await lender.AskAsync(new ListLedgerYears(2026), investor)).Edges).Node.Figures;
            return (now.PaidIn, now.Owed, (year.PaidIn, year.Closing));
        }
    }

    private const string Email = "ruth@lakeside.example";
}
