using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Impact;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Following;
using Growr.Host.Tests.Features.Network.Guests;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Jobs;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Each loan of 6,000 has a guarantee of 3,000, and a motorbike counts for 4,000.</summary>
public sealed class SecuredSharesTests(OpenHouse open) : IClassFixture<OpenHouse>
{
    [Fact]
    public async Task A_guarantor_does_not_count_while_she_is_over_thirty_days_late_with_a_loan_or_a_demand()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var own = await lender.LendAsync(amina, await lender.ProjectAsync("Plain"));
        var loan = await lender.GuaranteedAsync(await lender.BorrowerAsync(), amina);
        await node.PassAsync(45);
        await lender.DoAsync(new NoteGuarantorTold(loan, 1, GuarantorNews.Late));
        var due = (await lender.LoanAsync(own)).Schedule[0].Due;
        Assert.Equal(50, await ShareAfterAsync(due.DayNumber + 30 - node.Clock.Today.DayNumber));
        Assert.Null(await ShareAfterAsync(1));
        await lender.PayOffAsync(own);
        Assert.Equal(50, await ShareAfterAsync(1));

        await lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        Assert.Null(await ShareAfterAsync(30));
        var asked = (await lender.FiguresAsync(loan)).Due;
        await lender.DoAsync(new AddRepayment(loan, asked, PaymentRail.Bank, "AMINA1", Guarantee: 1));
        Assert.InRange((await ShareAfterAsync(1))!.Value, 1, 49);
        Assert.Equal("", node.Log.Errors);

        async Task<int?> ShareAfterAsync(int days)
        {
            await node.PassAsync(days);
            await node.Node.IdleAsync();
            var account = (await node.Node.Funding.Find(lender.Tenant, lender.Project))!;
            var risk = await lender.Gate.Get<FundedLoans>().RiskAsync(lender.Tenant, account);
            return risk.Sums().Secured?.GuaranteedPercent;
        }
    }

    [Fact]
    public async Task The_public_book_has_a_monthly_share_only_if_five_borrowers_stand_behind_it()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        for (var count = 0; count < 5; count++)
            await SecureAsync(lender, amina, hasItem: count < 4);
        Assert.Equal((50, null), await PublishedAsync());

        await SecureAsync(lender, amina, hasItem: true);
        Assert.Equal((50, 55), await PublishedAsync());

        async Task<(int?, int?)> PublishedAsync()
        {
            var today = node.Clock.Today;
            await node.PassAsync(DateTime.DaysInMonth(today.Year, today.Month) - today.Day + 1);
            await node.PassAsync(8);
            await node.Node.BooksOf(lender.Tenant).WholeAsync();
            var month = (await lender.AskAsync(new ListPublicFigures())).Edges.Single().Node.Months[^1];
            return (month.GuaranteedPercent, month.PledgedPercent);
        }
    }

    [Fact, Slow]
    public async Task A_fund_on_its_own_node_sees_both_shares()
    {
        await using var fund = await new TestNode(open.House.Clock)
            .StartAsync(TestNetwork.Trusting(open.House.Node) with { VisitEvery = TimeSpan.FromHours(1) });
        var lender = new Lender(open.House.Gate, new(open.House.Organization));
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma", UserType.OriginatorAgent));
        await SecureAsync(await lender.WithGuaranteesAsync(), await lender.BorrowerAsync(), hasItem: true);

        var investor = await FundedInvestor.InAsync(fund.Gate, lender, lender.Project);

        var page = await PageClient.Of(fund.Public.With(investor.Session.AccessToken))
            .GetAsync($"invest/remote/{investor.Deal.Id}");
        page.Reads("Guaranteed by members 50", "Covered by collateral 66");
        page.Reads("For borrowers", "Guarantors for each loan 1");
    }

    private static async Task SecureAsync(Lender lender, Member guarantor, bool hasItem)
    {
        var borrower = await lender.BorrowerAsync();
        var loan = await lender.DraftAsync(borrower);
        await lender.GuaranteeAsync(loan, guarantor);
        if (hasItem)
            await lender.DoAsync(
                await CollateralStoryTests.MotorbikeAsync(lender, loan) with { Identifier = $"KM {NextNumber()}" });
        await lender.PayOutAsync(loan, borrower);
    }
}
