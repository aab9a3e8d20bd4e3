using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Ledgers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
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
        var shown = await lender.ProjectAsync("Hens", isPublic: true);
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

        var guest = new PageClient(node.Pages);
        foreach (var place in (string[])[$"lenders/{lender.Tenant}", $"impact/projects/{shown}", $"borrow/{shown}"])
            LeadsOn(await guest.GetAsync(place));
        Assert.Equal(404, (await guest.GetAsync($"impact/projects/{lender.Project}")).Status);

        var name = node.Node.FindOrganization(lender.Tenant)!.Name;
        await lender.DoAsync(new DeleteOrganization(lender.Tenant, name), lender.Operator);
        await node.Node.Tenancy.Deletions.RunNowAsync(lender.Tenant);
        LeadsOn(await guest.GetAsync($"lenders/{lender.Tenant}"));
        var emptied = await browser.GetAsync("invest/portfolio");
        emptied.Says($"A lender has moved from this node to {LeavingSteps.NewHost}");
        foreach (var place in (string[])["invest/portfolio", "invest/statements", "invest/remote"])
            (await browser.GetAsync(place)).Omits("You have not invested yet.");
        Assert.Empty(node.Log.Errors);

        static void LeadsOn(PageClient.Shown page)
        {
            page.Reads("We have a new address", LeavingSteps.NewHost);
            Assert.Equal(410, page.Status);
        }

        async Task<(Money PaidIn, Money Owed, (Money PaidIn, Money Closing) Year)> FiguresAsync()
        {
            var now = Assert.Single((await lender.AskAsync(new ListReturns(), investor)).Edges).Node;
            var year = Assert.Single((await lender.AskAsync(new ListLedgerYears(2026), investor)).Edges).Node.Figures;
            return (now.PaidIn, now.Owed, (year.PaidIn, year.Closing));
        }
    }

    // The investor arrives at the new host as an invited account, without a password.
    [Fact]
    public async Task An_invited_investor_who_says_that_the_password_is_forgotten_chooses_one_with_the_mailed_code()
    {
        await using var mail = new MailInbox();
        await using var node = await PortalNode.StartAsync(
            usual => usual.With(new DeliverySettings(mail.Settings, null)));
        var lender = await FoundAsync(node.Api.Gate, hasProject: false);
        await lender.DoAsync(
            new AddMember(new() { Type = UserType.Investor, Name = "Ruth", Email = Email }), lender.Operator);
        await mail.NextAsync();
        var browser = new PageClient(node.Pages);
        await browser.DoAsync("forgot", "ask", $"email={Email}");

        await browser.DoAsync("forgot", "choose", $"contact={Email}", $"otp={await mail.CodeAsync()}",
            $"secret={ApiClient.Password}", $"again={ApiClient.Password}");

        var signedIn = await lender.DoAsync(new LoginByEmail(Email, ApiClient.Password), Caller.Public);
        Assert.Equal(UserStatus.Active, signedIn.User.Status);
    }

    private const string Email = "ruth@lakeside.example";
}
