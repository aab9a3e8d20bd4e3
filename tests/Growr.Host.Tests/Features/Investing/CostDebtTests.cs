using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>
/// One project has 100,000 of own capital, all lent. Another has 1,000, and 50,000 of a junior investor. Then the
/// office pays salaries of 20,000.
/// </summary>
[Slow]
public sealed class CostDebtTests
{
    private readonly List<LoanKey> _loans = [];
    private Scene _scene = null!;
    private Caller _investor = null!;
    private ProjectKey _own, _shared;
    private string _salaries = "";

    private Lender Lender => _scene.Lender;

    [Fact]
    public async Task The_lender_owes_what_its_investor_has_covered_and_repays_it_before_it_takes_anything_out()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        await OpenAsync(new(), node);
        await InvestorSeesAsync(debt: "19000", lost: "0", covered: "31000");
        await AccountsHaveAsync(debt: "19000", lost: "0");
        Assert.Equal(Kes("31000"), (await Lender.AskAsync(new GetFunding(_shared)))!.Available);
        await RefusesAsync(Codes.InsufficientFunds, Lender.ApplyAsync(await Lender.BorrowerAsync(), _shared, "31100"));
        var investor = await _scene.BrowserAsync(_investor);
        foreach (var place in (string[])["invest/portfolio", $"invest/projects/{_shared}/intent"])
            (await investor.GetAsync(place)).Says("KES 19,000.00 of your money has covered the lender's costs");

        await Lender.DoAsync(new AddRepayment(_loans[0], Kes("17000"), PaymentRail.Bank, "FT 1"));
        await RefusesAsync(Codes.InsufficientFunds, Lender.ApplyAsync(await Lender.BorrowerAsync(), _own, "1000"));
        await InvestorSeesAsync(debt: "2000", lost: "0", covered: "48000");
        await RefusesAsync(Codes.IllegalState, Lender.PostAsync(new Refund(_own, Own("1"))));
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new ProposeRefund(_own, Own("1"), "Rent")));

        await Lender.DoAsync(new AddRepayment(_loans[0], Kes("34000"), PaymentRail.Bank, "FT 2"));
        await Lender.DoAsync(new AddRepayment(_loans[1], Kes("51000"), PaymentRail.Bank, "FT 3"));
        await RefusesAsync(Codes.InsufficientFunds, Lender.PostAsync(new Refund(_own, Own("83000.01"))));
        await Lender.PostAsync(new Refund(_own, Own("83000")));
        await InvestorSeesAsync(debt: null, lost: "0", covered: "50000");
        await AccountsHaveAsync(debt: "0", lost: "0");
        Assert.Equal(Kes("50000"),
            await Lender.BalanceAsync(LedgerAccount.Bank) + await Lender.BalanceAsync(LedgerAccount.MobileMoney));
    }

    [Fact]
    public async Task A_write_off_takes_two_admins_is_a_visible_loss_and_leaves_a_closed_month_alone()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    [Fact]
    public async Task What_an_overdraft_has_used_of_an_investors_cash_is_in_the_accounts_and_can_be_written_off()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        await OpenAsync(new(), node);
        await Lender.DoAsync(new AddRepayment(_loans[0], Kes("17000"), PaymentRail.Bank, "FT 1"));
        await Lender.DoAsync(new AddRepayment(_loans[1], Kes("2000"), PaymentRail.Bank, "FT 2"));
        await Lender.Gate.Get<ICashSharing>().ShareAsync(Lender.Tenant);
        await InvestorSeesAsync(debt: null, lost: "0", covered: "50000");
        var monthEnd = BookingCalendar.EndOfMonth(_scene.Today);
        await node.PassAsync(monthEnd.DayNumber - _scene.Today.DayNumber + 1);
        var closing = await Lender.DoAsync(new ProposeMonthClosing(monthEnd));
        await Lender.DoAsync(new ConfirmMonthClosing(closing.Id), Lender.SecondAdmin);

        // The closed month keeps the costs in the lender's own project, whose cash for them now goes back.
        var cheque = new ReversePayment(
            (await Lender.LoanAsync(_loans[0])).Payments.Single().PaymentKey, "Bounced", EnteredWrongly: false);
        await Lender.DoAsync(cheque);
        await Lender.DoAsync(cheque, Lender.SecondAdmin);
        await Lender.Gate.Get<ICashSharing>().ShareAsync(Lender.Tenant);

        await InvestorSeesAsync(debt: "17000", lost: "0", covered: "33000");
        await AccountsHaveAsync(debt: "17000", lost: "0");
        await Lender.DoAsync(new WriteOffCostDebt(_shared, "Drought"));
        var proposal = Assert.Single((await Lender.AskAsync(new ListProposals())).Edges).Node;
        await Lender.DoAsync(new ConfirmProposal(proposal.Id), Lender.SecondAdmin);
        await InvestorSeesAsync(debt: null, lost: "17000", covered: "33000");
        var line = (await Lender.AskAsync(new PlanRepayment(_shared)))!.Lines.Single(one => one.IntentId is not null);
        Assert.Equal((Kes("17000"), Kes("0")), (line.Lost, (await Lender.AskAsync(new GetFunding(_shared)))!.Lost));
        await AccountsHaveAsync(debt: "0", lost: "17000");
        await AccountsHaveAsync(debt: "0", lost: "0", monthEnd);
    }

    internal async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        await OpenAsync(walk, node);
        var monthEnd = BookingCalendar.EndOfMonth(_scene.Today);
        await node.PassAsync(monthEnd.DayNumber - _scene.Today.DayNumber + 1);
        var closing = await Lender.DoAsync(new ProposeMonthClosing(monthEnd));
        await Lender.DoAsync(new ConfirmMonthClosing(closing.Id), Lender.SecondAdmin);
        await RefusesAsync(Codes.IllegalState, Lender.DoAsync(new WriteOffCostDebt(_own, "Nothing is owed here.")));

        await _scene.SendAsync(_scene.Admin, $"office/projects/{_shared}/capital", "writeOffCosts", "reason=Drought");
        var proposal = Assert.Single((await Lender.AskAsync(new ListProposals())).Edges).Node;
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmProposal(proposal.Id), _scene.Admin));
        await InvestorSeesAsync(debt: "19000", lost: "0", covered: "31000");
        await Lender.DoAsync(new ConfirmProposal(proposal.Id));

        await InvestorSeesAsync(debt: null, lost: "19000", covered: "31000");
        await AccountsHaveAsync(debt: "0", lost: "19000");
        await AccountsHaveAsync(debt: "19000", lost: "0", monthEnd);
        await Lender.DoAsync(new AddRepayment(_loans[0], Kes("5000"), PaymentRail.Bank, "FT 1"));
        await RefusesAsync(Codes.InsufficientFunds, Lender.ApplyAsync(await Lender.BorrowerAsync(), _own, "1000"));
        await RefusesAsync(Codes.InsufficientFunds, Lender.PostAsync(new Refund(_own, Own("1"))));
        await InvestorSeesAsync(debt: null, lost: "14000", covered: "36000");
        var reversal = await Lender.DoAsync(new ReverseCashEntry(_salaries, "They were never paid."));
        await Lender.DoAsync(new ConfirmCashEntry(reversal.Proposal!.Id), Lender.SecondAdmin);
        await InvestorSeesAsync(debt: null, lost: "0", covered: "50000");
    }

    /// <summary>The lender whose first project has covered its costs.</summary>
    internal async Task<Lender> InDebtAsync(PortalNode node)
    {
        await OpenAsync(new(), node);
        return Lender;
    }

    private async Task OpenAsync(FormWalk walk, PortalNode node)
    {
        _scene = await new Scene(walk, node, await FoundAsync(node.Api.Gate)).OpenAsync();
        _investor = await _scene.JoinAsync(UserType.Investor);
        _shared = Lender.Project;
        _own = await Lender.ProjectAsync("Maize", _ => new()
        {
            Type = LoanType.Flat,
            InterestRate = RateE4.FromPercent(8),
            EarlySettlementRebate = EarlySettlementRebate.None,
        });
        await Lender.PostAsync(new Refund(_own, Own("99900000")));
        await Lender.PostAsync(new Refund(_shared, Own("99999000")));
        await LendAsync();
        await LendAsync();
        await InvestAsync();
        _salaries = (await Lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Expense, PaymentRail.Bank, Kes("20000"), "Pay", _scene.Today))).Key;
        await Lender.DoAsync(new ConfirmCashEntry(_salaries), Lender.SecondAdmin);
    }

    private async Task LendAsync()
    {
        var member = await Lender.BorrowerAsync();
        var loan = (await Lender.ApplyAsync(member, _own, "50000")).Key;
        var agreement = await Lender.AskAsync(new GetLoanAgreement(loan), member.Caller);
        await Lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), member.Caller);
        var payout = await Lender.DoAsync(new AddDisbursement(loan));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"PAID{_loans.Count}"), Lender.SecondAdmin);
        _loans.Add(loan);
    }

    private async Task InvestAsync()
    {
        await Lender.DoAsync(new Growr.Features.Projects.AddProjectFunding(
            _shared, Simulation.CapitalMoves.Source("partners", Tranche.Junior)));
        var intent = (await Lender.DoAsync(new InviteInvestor(_shared, _investor.User))).Intent.Id;
        var contract = await Lender.DoAsync(new AcceptInvitation(
            intent, new() { Amount = Kes("50000"), SourceId = "partners", InvestorAddress = "0110 22" }), _investor);
        await Lender.DoAsync(new SignContract(intent, contract.Hash, ApiClient.Password), _investor);
        await Lender.DoAsync(new Fund(_shared, new()
        {
            SourceId = "partners",
            Amount = Kes("50000"),
            IntentId = intent.Value,
            Proof = "IN 1",
            ValueDate = _scene.Today,
        }));
    }

    private OutgoingFunding Own(string amount) =>
        new() { Kind = FundingKind.Principal, SourceId = "own", Amount = Kes(amount), ValueDate = _scene.Today };

    private async Task InvestorSeesAsync(string? debt, string lost, string covered)
    {
        var seen = Assert.Single((await Lender.AskAsync(new ListReturns(), _investor)).Edges).Node;
        Assert.Equal((debt is null ? null : Kes(debt), Kes(lost), Kes(covered), Kes("50000") - Kes(lost)),
            (seen.CostDebt, seen.Lost, seen.Covered, seen.Owed));
    }

    private async Task AccountsHaveAsync(string debt, string lost, DateOnly? until = null)
    {
        var lines = (await Lender.JournalAsync()).Where(posting => posting.On <= (until ?? _scene.Today))
            .SelectMany(posting => posting.Lines).ToLookup(line => line.Account, line => -line.Amount);
        Assert.Equal((Kes(debt), Kes(lost)), (Sum(LedgerAccount.CostDebt), Sum(LedgerAccount.InvestorLosses)));

        Money Sum(LedgerAccount account) => lines[account].Aggregate(Kes("0"), (sum, amount) => sum + amount);
    }
}
