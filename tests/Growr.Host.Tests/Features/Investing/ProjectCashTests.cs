using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Node.Jobs;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>25,000 of own capital, and 100,000 of senior capital at 10 % with a lowest cover of 115 %.</summary>
[Slow]
public sealed class ProjectCashTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Scene _scene = null!;
    private Caller _investor = null!;
    private ProjectKey _key;
    private IntentId _intent;

    private Lender Lender => _scene.Lender;

    [Fact]
    public async Task A_robbery_frees_the_agent_lowers_the_cover_and_stays_in_its_closed_month()
    {
        await InvestAsync(interest: 12);
        var member = await Lender.BorrowerAsync();
        var loan = await LendAsync(member, "120000", months: 3);
        await PassMonthAsync();
        var cash = await Lender.DoAsync(new RequestPaymentCode(loan, Kes("41200")), Lender.Agent.Caller);
        var codes = await Lender.AskAsync(new ListMyCodes(), member.Caller);
        await Lender.DoAsync(new ConfirmRepayment(cash.Key, codes[0].Code), Lender.Agent.Caller);
        await ShowsAsync(cash: "46200", cover: 126);

        var theft = new ProposeManualEntry(CashEntryKind.Shortage, PaymentRail.Cash, Kes("5"), "OB 1", _scene.Today);
        await RefusesAsync(Codes.Validation, Lender.DoAsync(theft));
        await RefusesAsync(Codes.NotFound, Lender.DoAsync(theft with { HolderId = member.Id }));
        var tooEarly = theft with { HolderId = Lender.Agent.Id, ValueDate = _scene.Today.AddDays(-1) };
        await RefusesAsync(Codes.Validation, Lender.DoAsync(tooEarly));
        var atBank = theft with { Account = PaymentRail.Bank, Amount = await Lender.BalanceAsync(LedgerAccount.Bank) };
        await RefusesAsync(Codes.Validation, Lender.DoAsync(atBank with { Amount = atBank.Amount + Kes("1") }));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(atBank with { ValueDate = _scene.Today.AddYears(-1) }));
        var waiting = await Lender.DoAsync(atBank);
        var cards = await (await _scene.BrowserAsync()).GetAsync("office/money/agents");
        await _scene.SendAsync(
            _scene.Admin, cards.LinkTo("office/money/missing?"), "propose", "amount=41200", "reference=OB 17");
        var entry = (await Lender.AskAsync(new ListCashEntries("OB 17"))).Edges.Single().Node.Key;
        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmCashEntry(entry), _scene.Admin));
        await Lender.DoAsync(new ConfirmCashEntry(entry));
        await ShowsAsync(cash: "5000", cover: 85);
        Assert.Equal(Kes("0"), (await Lender.AskAsync(new ListCashFloats())).Edges[0].Node.Held);
        Assert.Empty((await Lender.AskAsync(new ListCashBoxLines())).Edges);
        await RefusesAsync(Codes.InsufficientFunds, LendAsync(await Lender.BorrowerAsync(), "45000", months: 3));
        await LendAsync(await Lender.BorrowerAsync(), "5000", months: 3);
        await ShowsAsync(cash: "0", cover: 85);
        await Lender.DoAsync(new WithdrawCash(Kes("1"), "CHQ 1"));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new ConfirmCashEntry(waiting.Key), Lender.SecondAdmin));
        await Lender.DoAsync(new RejectCashEntry(waiting.Key), Lender.SecondAdmin);

        var monthEnd = BookingCalendar.EndOfMonth(_scene.Today);
        await PassMonthAsync();
        Assert.Equal([BreachReason.Cover], (await HealthAsync()).Reasons);
        var closing = await Lender.DoAsync(new ProposeMonthClosing(monthEnd));
        await Lender.DoAsync(new ConfirmMonthClosing(closing.Id), Lender.SecondAdmin);
        var debt = await CostDebtAsync(monthEnd);
        Assert.InRange(debt, 15_000, 16_200);
        var reversal = await Lender.DoAsync(new ReverseCashEntry(entry, "The bag was in the safe."));
        await Lender.DoAsync(new ConfirmCashEntry(reversal.Proposal!.Id), Lender.SecondAdmin);
        await ShowsAsync(cash: "41200", cover: 126);
        Assert.Equal(debt, await CostDebtAsync(monthEnd));
        Assert.Equal(0, await CostDebtAsync(_scene.Today));
        Assert.Empty(_scene.Walk.Faults);
    }

    [Fact]
    public async Task The_next_day_shares_a_charge_again_when_capital_was_entered_late()
    {
        await InvestAsync(interest: 12);
        var charge = await Lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Charge, PaymentRail.Bank, Kes("400"), "Fee", _scene.Today));
        await Lender.DoAsync(new ConfirmCashEntry(charge.Key), Lender.SecondAdmin);
        await PayInAsync(Lender.Project, "own", "375000", intent: null);
        await _node.PassAsync(1);
        await _node.Node.IdleAsync();

        await ShowsAsync(cash: "124900", cover: 124);
        Assert.Equal(Kes("300"), (await Lender.AskAsync(new GetFunding(Lender.Project)))!.Costs);
    }

    [Theory]
    [InlineData(null, "15972.22")]
    [InlineData(8, "0")]
    public async Task Wages_are_paid_from_income_if_the_contract_allows_it(int? textVersion, string most)
    {
        await InvestAsync(interest: 36, textVersion);
        var loan = await LendAsync(await Lender.BorrowerAsync(), "120000", months: 12);
        foreach (var month in Enumerable.Range(1, 6))
        {
            await PassMonthAsync();
            await Lender.DoAsync(new AddRepayment(loan, Kes("13600"), PaymentRail.Bank, $"QK{month}"));
        }
        await RefundAsync("senior", Kes("5027.78"), FundingKind.Yield);

        Assert.Equal(Kes(most), (await Lender.AskAsync(new PlanRepayment(_key)))!.IncomeToTake);
        if (textVersion is null)
            await RefundAsync("own", Kes(most), FundingKind.Yield);
        await RefusesAsync(Codes.InsufficientFunds, RefundAsync("own", Kes("0.01"), FundingKind.Yield));
    }

    [Theory]
    [InlineData(null, HealthState.Curing)]
    [InlineData(8, HealthState.Good)]
    public async Task A_bounce_excuses_a_due_for_as_long_as_the_contract_says(int? textVersion, HealthState state)
    {
        await InvestAsync(interest: 12, textVersion, dueInDays: 1);
        var refund = await RefundAsync("senior", Kes("100000"), FundingKind.Principal);
        await Lender.PostAsync(new RevertFunding(_key, refund.Row.Key, "The account is closed.", EnteredWrongly: false));
        await _node.PassAsync(12);

        Assert.Equal(state, (await HealthAsync()).State);
    }

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _scene = await new Scene(new FormWalk(), _node, await FoundAsync(_node.Api.Gate)).OpenAsync();
        _investor = await _scene.JoinAsync(UserType.Investor);
        await Lender.PostAsync(new Refund(
            Lender.Project, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("100000000"),
                ValueDate = _scene.Today,
            }));
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    private async Task InvestAsync(int interest, int? textVersion = null, int dueInDays = 730)
    {
        var like = (await Lender.AskAsync(new GetProject(Lender.Project)))!;
        _key = (await Lender.DoAsync(new CreateProject(like.Offer with
        {
            Name = "Harvest",
            LoanMaxAmount = Kes("120000"),
            LoanTerms = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(interest) },
        }))).Key;
        var senior = like.Funding[0].Source with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("4"),
        };
        await Lender.DoAsync(new AddProjectFunding(_key, like.Funding[0].Source));
        await Lender.DoAsync(new AddProjectFunding(_key, senior));
        await Lender.DoAsync(new ActivateProject(_key));
        await PayInAsync(_key, "own", "25000", intent: null);
        await Lender.DoAsync(new SetSeniorTerms(_key, new(
            [new(_scene.Today.AddDays(dueInDays), RateE4.OneHundredPercent)], 10, CoverMin: RateE4.FromPercent(115))));
        await SignAsync(senior, textVersion);
        await PayInAsync(_key, "senior", "100000", _intent.Value);
    }

    private async Task SignAsync(FundingSource source, int? textVersion)
    {
        _intent = (await Lender.DoAsync(new InviteInvestor(_key, _investor.User))).Intent.Id;
        var contract = await Lender.DoAsync(new AcceptInvitation(
            _intent, new() { Amount = Kes("100000"), SourceId = source.Id, InvestorAddress = "0110 22" }), _investor);
        var offered = (await _node.Node.Intents.Find(Lender.Tenant, _intent))!.Contract!.Commitment;
        if (textVersion is not null)
            Assert.IsType<Replies.Done>(await _node.Node.Intents.Send(new IntentCommands.AcceptInvitation(
                IntentGateway.IdOf(Lender.Tenant, _intent), new(Ids.NewRandom()), _investor.User, _intent,
                offered with { TextVersion = textVersion }, source)));
        await Lender.DoAsync(new SignContract(_intent, contract.Hash, ApiClient.Password), _investor);
    }

    private async Task<LoanKey> LendAsync(Member member, string amount, int months)
    {
        var loan = (await Lender.ApplyAsync(member, _key, amount, months)).Key;
        var agreement = await Lender.AskAsync(new GetLoanAgreement(loan), member.Caller);
        await Lender.DoAsync(new SignLoan(loan, agreement!.Hash, Pin), member.Caller);
        var payout = await Lender.DoAsync(new AddDisbursement(loan));
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: $"PAID{amount}"), Lender.SecondAdmin);
        return loan;
    }

    private Task<FundingRowView> PayInAsync(ProjectKey project, string source, string amount, string? intent) =>
        Lender.DoAsync(new Fund(project, new()
        {
            SourceId = source,
            Amount = Kes(amount),
            IntentId = intent,
            Proof = $"IN{amount}",
            ValueDate = _scene.Today,
        }));

    private Task<FundingRowView> RefundAsync(string source, Money amount, FundingKind kind) =>
        Lender.PostAsync(new Refund(_key, new()
        {
            SourceId = source,
            IntentId = source == "senior" ? _intent.Value : null,
            Amount = amount,
            Kind = kind,
            Proof = $"OUT{amount.MinorUnits}",
            ValueDate = _scene.Today,
        }));

    private Task PassMonthAsync() => _node.PassAsync(_scene.Today.AddMonths(1).DayNumber - _scene.Today.DayNumber);

    private async Task<decimal> CostDebtAsync(DateOnly until) => (await Lender.JournalAsync())
        .Where(posting => posting.On <= until).SelectMany(posting => posting.Lines)
        .Where(line => line.Account == LedgerAccount.CostDebt).Sum(line => line.Amount.MinorUnits / -100m);

    private async Task ShowsAsync(string cash, int cover)
    {
        var health = await HealthAsync();
        Assert.Equal((Kes(cash), cover), (health.Cash, health.CoverPercent));
    }

    private async Task<ProjectHealth> HealthAsync() => (await Lender.AskAsync(new GetProjectHealth(_key), _investor))!;
}
