using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

/// <summary>A loan of 6,000, from 1,200 of junior and 4,800 of senior capital, is never repaid.</summary>
[Slow]
public sealed class OneFigureTests : IAsyncDisposable
{
    private readonly LendingHouse _house = new();
    private Lender _lender = null!;
    private Caller _investor = null!;

    private DateOnly Today => _house.Clock.Today;

    [Fact]
    public async Task An_investor_sees_the_principal_risk_and_provision_that_the_office_sees()
    {
        await FundAsync();
        var borrower = await _lender.BorrowerAsync();
        var loan = await _lender.LendAsync(borrower);
        await AgreeAsync("6000", percent: 0, provision: "60");
        Assert.Equal(Kes("0"), (await ReturnAsync()).Impairment);

        await GoToAsync(Today.AddDays(72));
        await AgreeAsync("6000", percent: 100, provision: "1500");
        var own = await ReturnAsync();
        // The loan is worth 4,500, of which 60 are set aside for cash-back.
        Assert.Equal((Kes("4896"), Kes("456"), true), (own.Owed, own.Impairment, own.YearlyReturn < RateE4.Zero));
        Assert.Equal(FundingRowStatus.Unmatched, (await InvestAsync("100")).Status);

        await CapitaliseAsync(loan, borrower);
        await AgreeAsync("6000", percent: 100, provision: "1500");
        await GoToAsync(Today.AddMonths(1));
        await AgreeAsync("6090", percent: 100, provision: "1500");
    }

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    private async Task AgreeAsync(string principal, int percent, string provision)
    {
        var sums = (await _lender.AskAsync(new GetFundedLoanSums(_lender.Project), _investor))!;
        var row = Assert.Single((await _lender.AskAsync(new ListFundedLoans(_lender.Project), _investor)).Edges).Node;
        Assert.Equal((Kes(principal), percent, Kes(provision)),
            (sums.OutstandingPrincipal, sums.AtRiskPercent, sums.Provision));
        Assert.Equal((Kes(principal), percent > 0), (row.OutstandingPrincipal, row.IsAtRisk));
        PortfolioRisk?[] office =
        [
            (await _lender.AskAsync(new GetLendingFigures()))[0].Risk,
            (await _lender.AskAsync(new GetProjectPerformance(_lender.Project)))!.Risk,
            (await _lender.AskAsync(new GetPeriodReport(Today, Today))).Currencies[0].Risk,
        ];
        Assert.All(office, risk => Assert.Equal((Kes(principal), percent), (risk!.Principal, risk.AtRiskPercent)));
        Assert.Equal(-Kes(provision), await _lender.BalanceAsync(LedgerAccount.Allowance));
    }

    private async Task FundAsync()
    {
        var id = LendingHouse.TextOf(await _house.Investor.DataAsync("{ me { id } }"), "me", "id");
        _investor = new(Role.Investor, new(id), MembershipRules.Node, "test");
        _lender = await FoundAsync(_house.Gate, number: 1);
        await _lender.PostAsync(new Refund(
            _lender.Project, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("99998800"),
                Proof = "back",
                ValueDate = Today,
            }));
        await _lender.DoAsync(new AddProjectFunding(_lender.Project, new()
        {
            Id = "senior",
            Type = FundingType.Bank,
            NetworkName = FundingNetwork.Bank,
            TokenName = "KES",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("5"),
            FundingMinAmount = Kes("100"),
            FundingMaxAmount = Kes("50000"),
        }));
        await InvestAsync("4800");
    }

    private Task<FundingRowView> InvestAsync(string amount) => _lender.DoAsync(new Fund(_lender.Project, new()
    {
        SourceId = "senior",
        Amount = Kes(amount),
        Proof = Ids.NewRandom(),
        InvestorRef = _investor.User.Value,
        ValueDate = Today,
    }));

    private async Task CapitaliseAsync(LoanKey loan, Member borrower)
    {
        var terms = (await _lender.LoanAsync(loan)).Terms with { GracePeriod = 6, GraceMode = GraceMode.Capitalise };
        var proposed = await _lender.DoAsync(new RescheduleLoan(loan, terms, 12, "Drought"));
        await _lender.DoAsync(new ConfirmLoanChange(loan, proposed.Proposal!.Number), _lender.SecondAdmin);
        var paper = await _lender.AskAsync(new GetNewPlanAgreement(loan), borrower.Caller);
        await _lender.DoAsync(new SignNewPlan(loan, paper!.Hash, Pin), borrower.Caller);
    }

    private async Task<ProjectReturn> ReturnAsync() =>
        Assert.Single((await _lender.AskAsync(new ListReturns(), _investor)).Edges).Node;

    private async Task GoToAsync(DateOnly day)
    {
        _house.Clock.GoTo(day);
        await new EndOfDay(_house.Node, _lender.Tenant).CloseAsync(day.AddDays(-1));
    }
}
