using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Guests;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>The fund's rounds are an hour long, so it hears only by the test's visits and by an open page.</summary>
[Slow]
public sealed class FollowingTests(OpenHouse open) : IClassFixture<OpenHouse>
{
    private LendingHouse House => open.House;

    [Fact]
    public async Task A_fund_follows_each_loan_until_its_capital_has_left()
    {
        await using var fund = await new TestNode(House.Clock)
            .StartAsync(TestNetwork.Trusting(House.Node) with { VisitEvery = TimeSpan.FromHours(1) });
        var (lender, project) = (new Lender(House.Gate, new(House.Organization)), new ProjectKey(House.Project));
        var loan = await RunningLoan.InAsync(House, House.Project);
        var leaving = await FundedInvestor.InAsync(fund.Gate, lender, project);
        var staying = await FundedInvestor.InAsync(fund.Gate, lender, project);

        await EachRoundCopiesAsync(fund, leaving, loan);
        await AnOpenPageKeepsTheConnectionAsync(fund, leaving, loan);
        await NobodyElseReadsTheCopyAsync(fund, leaving, staying);
        await FollowLoansTests.SettleAsync(House, House.Project, $"{leaving.Deal.IntentId}");
        await leaving.UntilAsync(deal => deal.Status == IntentStatus.Settled);
        // Whoever has left keeps the loans as they were, and sees nothing that happens later.
        await loan.RepayAsync("100");
        await staying.VisitUntilAsync(async () => (await staying.LookAsync())[0].Repaid == Lender.Kes("400"));
        Assert.Equal(Lender.Kes("300"), Assert.Single(await leaving.LookAsync()).Repaid);
        await AMissingPublicLoanIsShownAsync(fund, staying, loan);
        await TheSampleIsDrawnHereAsync(fund, staying, leaving);
        await AWriteOffIsAtRiskOnBothNodesAsync(fund, staying, lender, project);
    }

    private static async Task TheSampleIsDrawnHereAsync(TestNode fund, FundedInvestor investor, FundedInvestor gone)
    {
        var (deal, held) = (investor.Deal, await investor.HeldAsync());
        var draw = new GetLoanSample(deal.ProjectKey, 3, "May", deal.OrganizationDid);
        var drawn = await fund.Gate.AskAsync(investor.Caller, draw, Stop);
        Assert.NotEmpty(drawn);
        Assert.Equal(LoanSample.Draw(held, one => (one.LoanRef, one.OutstandingPrincipal.MinorUnits), 3, "May"), drawn);
        Assert.Empty(await fund.Gate.AskAsync(gone.Caller, draw, Stop));

        var book = (await fund.Gate.AskAsync(investor.Caller, new GetRemoteBook(deal.Id), Stop))!;
        var session = await fund.Gate.Get<Logins>().BeginAsync(investor.Caller.User, Proof.Registration, Attempt.New());
        var page = await PageClient.Of(fund.Public.With(session.Shown().AccessToken))
            .GetAsync($"invest/remote/{deal.Id}?seed=May&size=3");
        foreach (var text in drawn.Select(one => one.LoanRef).Append(book.TreeHash).Append($"{book.Length} blocks"))
            page.Says(text);
    }

    private static async Task AWriteOffIsAtRiskOnBothNodesAsync(
        TestNode fund, FundedInvestor investor, Lender lender, ProjectKey project)
    {
        var loan = (await lender.AskAsync(new ListLoans())).Edges[0].Node;
        var proposed = await lender.DoAsync(new WriteOffLoan(loan.Key, "The borrower has died.", IsEarly: true));
        await lender.DoAsync(new ConfirmLoanChange(loan.Key, proposed.Proposal!.Number), lender.SecondAdmin);
        await investor.UntilAsync(deal => deal.Warnings.Contains("AT_RISK"));
        var office = (await lender.AskAsync(new GetLendingFigures(project)))[0].Risk;
        var sums = await fund.Gate.AskAsync(
            investor.Caller, new GetFundedLoanSums(project, investor.Deal.OrganizationDid), Stop);
        Assert.Equal((0, office.AtRiskPercent), (sums!.LatePercent, sums.AtRiskPercent));
    }

    private async Task EachRoundCopiesAsync(TestNode fund, FundedInvestor investor, RunningLoan loan)
    {
        await loan.RepayAsync("100");
        await investor.VisitAsync();
        Assert.Equal(Lender.Kes("100"), Assert.Single(await investor.HeldAsync()).Repaid);
        // Without anything new, the visit still counts as one that keeps the pause short.
        await investor.VisitAsync();
        Assert.True(await fund.Gate.Get<RegularVisit>().RunAsync(House.Node.Did(), Stop));
    }

    private async Task AnOpenPageKeepsTheConnectionAsync(TestNode fund, FundedInvestor investor, RunningLoan loan)
    {
        fund.Gate.Get<LiveLoans>().KeptFor = TimeSpan.FromMinutes(5);
        await investor.LookAsync();
        foreach (var total in (string[])["200", "300"])
        {
            await loan.RepayAsync("100");
            await Wait.UntilAsync(async () => (await investor.HeldAsync())[0].Repaid == Lender.Kes(total));
        }
        Assert.NotEmpty(await House.Node.PeersAsync());
        fund.Gate.Get<LiveLoans>().KeptFor = TimeSpan.Zero;
        await Wait.UntilAsync(async () => await House.Node.PeersAsync() is []);
    }

    private async Task NobodyElseReadsTheCopyAsync(TestNode fund, FundedInvestor investor, FundedInvestor other)
    {
        var book = await fund.Gate.AskAsync(investor.Caller, new GetRemoteBook(investor.Deal.Id), Stop);
        Assert.True(CoreKey.TryParse(book!.Key, out var key));
        using var line = await open.Peer.Peers.DialAsync(fund.Node.Endpoint, Stop);
        Assert.Null(await line.OpenAsync(key, Stop));
        Assert.Equal(Codes.NotFound,
            await CodeAsync(() => fund.Gate.AskAsync(other.Caller, new ListRemoteLoans(investor.Deal.Id), Stop)));
    }

    private async Task AMissingPublicLoanIsShownAsync(TestNode fund, FundedInvestor investor, RunningLoan loan)
    {
        for (var more = 0; more < 4; more++) await RunningLoan.InAsync(House, House.Project);
        House.Clock.GoTo(House.Clock.Today.AddDays(3));
        await new EndOfDay(House.Node, new(House.Organization)).CloseAsync(House.Clock.Today.AddDays(-1));
        await Wait.UntilAsync(() =>
            House.Node.BooksOf(new(House.Organization)).Read("loans", isPublic: true).Rows("l/").Any());
        await investor.VisitAsync();
        await investor.UntilAsync(_ => true);
        Assert.Empty(investor.Deal.Warnings);

        // From here on the fund holds what a lender would have sent that left one loan out.
        await fund.Gate.Get<AccountsStore>().ChangeAsync(async db =>
        {
            await db.Set<FollowedLoanRow>().Where(row => row.LoanRef == loan.LoanRef).ExecuteDeleteAsync();
            await db.Set<FollowedBookRow>().ExecuteUpdateAsync(set => set.SetProperty(row => row.Compared, ""));
        });
        await investor.UntilAsync(deal => deal.Warnings.Contains("DIFFERS"));
    }
}
