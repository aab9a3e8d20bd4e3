using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>10,000 are lent at 60 %, and nothing is paid.</summary>
public sealed class LateTopUpTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _member = null!;
    private ProjectKey _own;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate);
        _member = await _lender.BorrowerAsync();
        _own = await _lender.ProjectAsync("Dear", terms => terms with
        {
            InterestRate = RateE4.FromPercent(60),
            CashBackRate = default,
            Penalty = new() { LateFee = Kes("100") },
        });
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Another_project_settles_a_loan_at_no_step_once_it_is_late()
    {
        var earlier = await LendAsync("10000");
        await _node.PassAsync(days: 25);
        var topUp = await SignAsync(_lender.Project, "11000", isTopUp: true);
        var order = await _lender.DoAsync(new AddDisbursement(topUp));
        await _node.PassAsync(days: 10);

        Assert.Contains(OwnProject, (await _lender.AskAsync(new CheckPayment(order.Key))).Obstacle);
        var confirm = new ConfirmDisbursement(order.Key, Proof: "TOPUP1");
        Assert.Contains(OwnProject, (await _lender.RefusalAsync(confirm, _lender.SecondAdmin)).Message);
        await _lender.DoAsync(new FailPayment(order.Key, "The earlier loan is late"));
        Assert.Contains(OwnProject, (await _lender.RefusalAsync(new AddDisbursement(topUp))).Message);
        await _lender.DoAsync(new CancelLoan(topUp, "The earlier loan is late"));
        Assert.Contains(OwnProject, await DeclinedAsync(_lender.Project));
        Assert.Equal(Kes("0"), (await _lender.LoanAsync(earlier)).RepaidAmount);
    }

    [Fact]
    public async Task Money_that_left_before_the_loan_was_late_is_confirmed_with_its_day_and_can_be_entered_again()
    {
        var earlier = await LendAsync("10000");
        var order = await OrderElsewhereAsync(hasInvestor: true);
        await _node.PassAsync(days: 10);

        await _lender.DoAsync(OnItsDay(order), _lender.SecondAdmin);

        Assert.Equal(LoanStatus.Repaid, (await _lender.LoanAsync(earlier)).Status);
        await _node.PassAsync(days: 10);
        await _lender.ReverseAsync(order.Key);
        var again = await _lender.DoAsync(new AddDisbursement(order.Facts.LoanKey, order.Facts.On));
        await _lender.DoAsync(OnItsDay(again), _lender.SecondAdmin);
        Assert.Equal(LoanStatus.Repaid, (await _lender.LoanAsync(earlier)).Status);
    }

    [Fact]
    public async Task An_old_day_passes_no_loan_to_investors_that_has_been_late_for_over_a_week()
    {
        var earlier = await LendAsync("10000");
        var order = await OrderElsewhereAsync(hasInvestor: true);
        await _node.PassAsync(days: 20);

        Assert.Contains(OwnProject, (await _lender.RefusalAsync(OnItsDay(order), _lender.SecondAdmin)).Message);
        await _lender.DoAsync(new FailPayment(order.Key, "The earlier loan is late"));
        var backdated = new AddDisbursement(order.Facts.LoanKey, order.Facts.On);
        Assert.Contains(OwnProject, (await _lender.RefusalAsync(backdated)).Message);
        Assert.Equal(Kes("0"), (await _lender.LoanAsync(earlier)).RepaidAmount);
    }

    [Fact]
    public async Task A_payout_of_the_lenders_own_money_is_confirmed_with_its_day_weeks_later()
    {
        var earlier = await LendAsync("10000");
        var order = await OrderElsewhereAsync(hasInvestor: false);
        await _node.PassAsync(days: 20);

        await _lender.DoAsync(OnItsDay(order), _lender.SecondAdmin);

        Assert.Equal(LoanStatus.Repaid, (await _lender.LoanAsync(earlier)).Status);
    }

    [Fact]
    public async Task Within_its_project_the_arrears_become_income_only_as_cash_comes()
    {
        var earlier = await LendAsync("10000");
        await _node.PassAsync(days: 75);

        var topUp = await LendAsync("12000", isTopUp: true);

        var arrears = (await _lender.LoanAsync(topUp)).CapitalisedArrears!.Value;
        Assert.Equal((await _lender.LoanAsync(earlier)).RepaidAmount - Kes("10000"), arrears);
        Assert.Equal([Kes("0"), Kes("0"), Kes("0")], await IncomesAsync());
        Assert.Equal(Kes("0"), (await _lender.AskAsync(new GetLendingFigures())).Single().Collected);
        await _lender.DoAsync(new AddRepayment(topUp, Kes("300"), PaymentRail.Bank, "FIRST"));
        Assert.Equal([Kes("300"), Kes("300"), Kes("300")], await IncomesAsync());
    }

    [Fact]
    public async Task What_a_top_up_settles_on_time_is_neither_collected_nor_money_in()
    {
        var earlier = await LendAsync("10000");
        await _node.PassAsync(days: 5);
        await _lender.DoAsync(new AddRepayment(earlier, Kes("300"), PaymentRail.Bank, "FIRST"));

        await LendAsync("12000", isTopUp: true);

        var today = _node.Clock.Today;
        var totals = (await _lender.AskAsync(new ListPayments(Direction: PaymentDirection.Repayment))).Totals.Single();
        var settled = await _lender.LoanAsync(earlier);
        Assert.Equal(settled.RepaidAmount + settled.CreditBalance - Kes("300"), totals.KeptBack);
        Assert.Equal(Kes("300"), totals.Paid);
        Assert.Equal(Kes("300"), (await _lender.AskAsync(new GetLendingFigures())).Single().Collected);
        Assert.Equal(Kes("300"), (await _lender.AskAsync(new ListCollectionsByMonth(today, today))).Single().Paid);
    }

    [Fact]
    public async Task The_money_of_investors_settles_no_late_loan_that_was_imported()
    {
        var today = _node.Clock.Today;
        var list = "Phone,Loan amount,Date issued,Term,Principal balance,Interest owed,Next due date\n"
            + $"{_member.Phone},10000,{today.AddDays(-45):O},12,10000,0,{today.AddDays(-14):O}";
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = _own, On = today };
        await _lender.ImportLoansAsync(list, form);
        var topUp = await SignAsync(_own, "11000", isTopUp: true);

        await InvestAsync(_own);

        Assert.Contains("was imported", (await _lender.RefusalAsync(new AddDisbursement(topUp))).Message);
    }

    /// <summary>Another project orders the payout of a top-up, some days before the first instalment is due.</summary>
    private async Task<PaymentView> OrderElsewhereAsync(bool hasInvestor)
    {
        await _node.PassAsync(days: 25);
        var topUp = await SignAsync(_lender.Project, "11000", isTopUp: true);
        if (hasInvestor)
            await InvestAsync(_lender.Project);
        return await _lender.DoAsync(new AddDisbursement(topUp));
    }

    private static ConfirmDisbursement OnItsDay(PaymentView order) =>
        new(order.Key, Proof: "TOPUP1", ValueDate: order.Facts.On);

    private async Task InvestAsync(ProjectKey project)
    {
        var today = _node.Clock.Today;
        await _lender.DoAsync(new AddProjectFunding(project, CapitalMoves.Source("bank", Tranche.Senior)));
        await _lender.DoAsync(
            new Fund(project, new() { SourceId = "bank", Amount = Kes("50000"), Proof = "SENIOR", ValueDate = today }));
    }

    /// <summary>What can be taken out, what the project's account has, and what the ledger has.</summary>
    private async Task<Money[]> IncomesAsync()
    {
        await Wait.UntilAsync(async () => (await _lender.AskAsync(new GetFunding(_own)))!.Income < Kes("1000"));
        return
        [
            (await _lender.AskAsync(new PlanRepayment(_own)))!.IncomeToTake!.Value,
            (await _lender.AskAsync(new GetFunding(_own)))!.Income,
            -await _lender.BalanceAsync(LedgerAccount.Interest) - await _lender.BalanceAsync(LedgerAccount.Penalties),
        ];
    }

    private async Task<string> DeclinedAsync(ProjectKey project) => string.Concat(
        (await Assert.ThrowsAsync<RefusedError>(() => _lender.ApplyAsync(_member, project, "11000", isTopUp: true)))
            .Refusal.Reasons);

    private async Task<LoanKey> LendAsync(string amount, bool isTopUp = false)
    {
        var order = await _lender.DoAsync(new AddDisbursement(await SignAsync(_own, amount, isTopUp)));
        await _lender.DoAsync(new ConfirmDisbursement(order.Key, Proof: $"OUT{amount}"), _lender.SecondAdmin);
        return order.Facts.LoanKey;
    }

    private async Task<LoanKey> SignAsync(ProjectKey project, string amount, bool isTopUp)
    {
        var key = (await _lender.ApplyAsync(_member, project, amount, duration: 6, isTopUp)).Key;
        var agreement = await _lender.AskAsync(new GetLoanAgreement(key));
        return (await _lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), _member.Caller)).Key;
    }

    private const string OwnProject = "only a loan of its own project";
}
