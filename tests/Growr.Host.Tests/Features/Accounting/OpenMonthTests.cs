using System.Text;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Reports;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

[Collection(nameof(LedgerHouse))]
public sealed class OpenMonthTests(LedgerHouse house)
{
    private static readonly ProvisionClass Provision = new(LoanClass.Performing, 0, RateE4.FromPercent(7));
    private readonly Random _dice = new(Depth.Seed);

    private Lender Lender => house.Lender;

    private Organization Organization => Lender.Gate.Node.FindOrganization(Lender.Tenant)!;

    private DateOnly ThisMonth => house.Today.AddDays(1 - house.Today.Day);

    [Fact]
    public async Task The_kept_figures_equal_the_full_count_after_each_kind_of_change()
    {
        var (borrower, began) = (await (await house.FoundAsync()).BorrowerAsync(), house.Today);
        var (paying, lost, ended) = (await Lender.LendAsync(borrower), await LendAsync(), await LendAsync());
        var table = new ProvisionTable(
            [.. ProvisionTable.Kenya.Classes.Select(one => one with { Rate = RateE4.FromPercent(50) })], 10);
        await AssertKeptAsync("the first loans");
        await AfterAsync("a repayment", () => PayAsync(paying));
        await AfterAsync("a payoff", () => PayOffAsync(ended));
        await AfterAsync("a new day", house.PassDayAsync);
        await AfterAsync("an earlier value date", () => PayAsync(paying, began));
        await AfterAsync("a write-off", () => DecideAsync(new WriteOffLoan(lost, "Gone", IsEarly: true)));
        await AfterAsync("an investor", InvestAsync);
        var (wrong, bouncing) = (await PayAsync(paying), await PayAsync(paying));
        await AfterAsync("a new month", house.PassMonthEndAsync);
        await AfterAsync("a reversal", () => AgreeAsync(new ReversePayment(wrong, "Mistyped", EnteredWrongly: true)));
        await AfterAsync("a new table", () => AgreeAsync(new SetProvisionTable(table)));
        await AfterAsync("the cash book", () => Lender.DoAsync(new WithdrawCash(Kes("700"), "CHQ-1")));
        await AfterAsync("a closing", house.CloseMonthAsync);
        await AfterAsync("a bounce", () => AgreeAsync(new ReversePayment(bouncing, "Bounced", EnteredWrongly: false)));
        await AfterAsync("a day with ended loans", house.PassDayAsync);
        await AfterAsync("a repayment for a closed day", () => PayAsync(paying, began));
        await AfterAsync("a recovery and a new day", async () =>
        {
            await PayAsync(lost);
            await house.PassDayAsync();
        });
        await AfterAsync(
            "a waiver", () => DecideAsync(new WaiveCharges(paying, WaivedCharge.Principal, Kes("200"), "Fire")));
        await AfterAsync("a new plan", () => RescheduleAsync(paying, borrower));
        await AfterAsync("an import", ImportAsync);
        await AfterAsync("reports during repayments", () => Task.WhenAll(Enumerable.Range(0, 4).Select(async _ =>
        {
            await PayAsync(paying);
            await Lender.AskAsync(new GetPeriodReport(ThisMonth, house.Today));
        })));
    }

    [Fact]
    public async Task Ended_loans_count_the_same_from_their_sums_when_they_change_and_years_pass()
    {
        await house.FoundAsync();
        var began = house.Today;
        var bounced = await LendAsync();
        var late = await LendAsync();
        var lost = await LendAsync();
        var slow = await LendAsync();
        await InvestAsync();
        await Lender.DoAsync(new AddProjectFunding(Lender.Project, CapitalMoves.Source("more", Tranche.Junior)));
        await house.PassDayAsync();
        await AddOwnCapitalAsync(house.Today);
        var bouncing = await PayOffAsync(bounced);
        await PayOffAsync(await Lender.LendAsync(await Lender.BorrowerAsync(), await Lender.ProjectAsync("Hens")));
        await DecideAsync(new WriteOffLoan(lost, "Gone", IsEarly: true));
        await AfterAsync("a new month", house.PassMonthEndAsync);
        await AfterAsync("a day of sharing", () => AddOwnCapitalAsync(house.Today));
        var closing = await Lender.DoAsync(new ProposeMonthClosing(began));
        await AfterAsync("a late entry", () => PayAsync(late, began.AddDays(1), Kes("6500")));
        await AfterAsync("another month", house.PassMonthEndAsync);
        await AfterAsync("a rejection", () => Lender.DoAsync(new RejectMonthClosing(closing.Id), Lender.SecondAdmin));
        await AfterAsync(
            "a reversal", () => AgreeAsync(new ReversePayment(bouncing, "Bounced", EnteredWrongly: false)));
        await AfterAsync("a second payoff", () => PayOffAsync(bounced));
        for (var month = 0; month < 11; month++)
            await AfterAsync($"{month + 3} months", house.PassMonthEndAsync);
        Assert.Equal([slow], Lender.Gate.Get<MonthCheckpoints>().Find(Lender.Tenant, ThisMonth)!.Ended.ActiveKeys);
        await AfterAsync("a recovery", () => PayAsync(lost));
        await AfterAsync("a payoff in another year", () => PayOffAsync(slow));
        var beforePayoff = house.Today.AddDays(-1);
        await AfterAsync("the last month", house.PassMonthEndAsync);
        await AfterAsync("a backdated day of sharing", () => AddOwnCapitalAsync(beforePayoff));
        await AfterAsync("a new table", () => AgreeAsync(new SetProvisionTable(new([Provision], 400))));
        var account = await Lender.Gate.Node.Funding.Find(Lender.Tenant, Lender.Project);
        Assert.Equal(3, SharingDays.Of(account!)!.Days.Count);
    }

    [Fact]
    public async Task A_report_replays_only_the_loans_that_have_changed_whoever_asks()
    {
        await house.FoundAsync();
        var (paying, _, ended) = (await LendAsync(), await LendAsync(), await LendAsync());
        await PayOffAsync(ended);
        await house.PassMonthEndAsync();
        await Lender.Gate.Node.IdleAsync();
        Assert.Equal(3, await LoansReadAsync());
        Assert.Equal(0, await LoansReadAsync(by: Lender.SecondAdmin));
        await PayAsync(paying);
        Assert.Equal(1, await LoansReadAsync());
        await PayAsync(paying);
        await house.ExportAsync("balances", ThisMonth, house.Today, default);
        Assert.Equal(0, await LoansReadAsync());
        await house.PassDayAsync();
        Assert.Equal(2, await LoansReadAsync());
        Assert.Equal(3, await LoansReadAsync(isToClose: true));
        await InvestAsync();
        Assert.Equal(3, await LoansReadAsync());
    }

    [Fact]
    public async Task The_open_months_of_a_large_organization_are_counted_before_anybody_asks()
    {
        await house.FoundAsync();
        for (var loans = 0; loans < LedgerHouse.PreparedFromLoans; loans++)
            await LendAsync();
        await house.PassMonthEndAsync();
        await Lender.Gate.Node.IdleAsync();
        Assert.Equal((0, 0), (await LoansReadAsync(), await LoansReadAsync(ThisMonth.AddMonths(-1))));
        await Lender.DoAsync(new ProposeMonthClosing(house.MonthEnd));
        await Lender.Gate.Node.IdleAsync();
        Assert.Equal(0, await LoansReadAsync());
    }

    [Fact]
    public async Task The_present_month_does_not_wait_for_the_replay_of_another_period()
    {
        await house.FoundAsync();
        var loan = await LendAsync();
        await LoansReadAsync();
        var replay = new TaskCompletionSource<PeriodCount>();
        var replaying = Lender.Gate.Get<PeriodCounts>().Others.FinishAsync(Lender.Tenant, _ => replay.Task);
        try
        {
            await PayAsync(loan);
            Assert.Equal(1, await LoansReadAsync());
        }
        finally
        {
            replay.SetResult(null!);
            await replaying;
        }
    }

    [Fact]
    public async Task A_closed_month_gives_its_trial_balance_without_a_replay()
    {
        await house.FoundAsync();
        await PayAsync(await LendAsync());
        await house.PassMonthEndAsync();
        var (first, last) = (house.MonthEnd.AddDays(1 - house.MonthEnd.Day), house.MonthEnd);
        await Lender.DoAsync(new ProposeMonthClosing(last));
        var replayed = (await Lender.Gate.Get<Ledger>().OpenAsync(Organization)).Balances(first, last, default);
        var (counts, replay) = (Lender.Gate.Get<PeriodCounts>(), new TaskCompletionSource<PeriodCount>());
        var replaying = counts.Others.FinishAsync(Lender.Tenant, _ => replay.Task);
        try
        {
            Assert.NotEmpty(replayed);
            Assert.Equal(replayed, await counts.BalancesAsync(Organization, first, last).WaitAsync(Wait.Patience));
        }
        finally
        {
            replay.SetResult(null!);
            await replaying;
        }
    }

    [Fact]
    public async Task The_counts_of_an_organization_that_is_not_served_here_are_dropped()
    {
        var (gate, gone) = ((await house.FoundAsync()).Gate, new TenantId("gone"));
        var (kept, job) = (gate.Get<KeptCounts>(), gate.Get<OpenMonthJob>());
        await LoansReadAsync();
        kept.Use(gone, default, default, count => count);
        foreach (var tenant in await job.FindAsync())
            await job.RunNowAsync(tenant);
        Assert.Equal((true, false), (kept.Tenants.Contains(Lender.Tenant), kept.Tenants.Contains(gone)));
    }

    private async Task AfterAsync(string what, Func<Task> change)
    {
        await change();
        await AssertKeptAsync(what);
    }

    /// <summary>Compares the present month, and the days since the lender's first month began.</summary>
    private async Task AssertKeptAsync(string after)
    {
        var (ledger, today) = (Lender.Gate.Get<Ledger>(), house.Today);
        foreach (var monthsAgo in (int[])[1, 0])
        {
            var month = await CountComparison.OpenAsync(Lender.Gate, Lender.Tenant, monthsAgo);
            var difference = month.DifferenceOfExports(LedgerView.All)
                ?? await month.DifferenceOfSharesAsync(Lender.Project) ?? month.DifferenceOfReports();
            Assert.True(difference is null, $"After {after}, {difference}\n{Depth.Again(Depth.Seed)}");
        }
        foreach (var from in new[] { ThisMonth, house.MonthEnd.AddDays(1 - house.MonthEnd.Day) }.Distinct())
        {
            var kept = await Lender.AskAsync(new GetPeriodReport(from, today));
            var reading = await ledger.OpenAsync(Organization);
            var full = new RunningCount(from) { IsFull = true }.Next(reading, Organization, today, default).Report;
            Assert.True(Months.Write(full) == Months.Write(kept),
                $"After {after}. {Depth.Again(Depth.Seed)}\n{Months.Write(full)}\n{Months.Write(kept)}");
            Assert.Equal(reading.Balances(from, today, default), kept.Currencies.Single().Accounts);
        }
    }

    private Task AddOwnCapitalAsync(DateOnly on) => Lender.DoAsync(new Fund(
        Lender.Project, new() { SourceId = "more", Amount = Kes("5000"), Proof = Ids.NewRandom(), ValueDate = on }));

    private async Task<int> LoansReadAsync(DateOnly? month = null, Caller? by = null, bool isToClose = false)
    {
        var (call, first) = (Lender.Gate.Admit(by ?? Lender.Admin, Access.To(Act.MoveLoans)), month ?? ThisMonth);
        return (await call.Get<PeriodCounts>().CountAsync(call, first, BookingCalendar.EndOfMonth(first), isToClose))
            .LoansRead;
    }

    private async Task<LoanKey> LendAsync() => await Lender.LendAsync(await Lender.BorrowerAsync());

    private async Task<PaymentKey> PayAsync(LoanKey loan, DateOnly? on = null, Money? amount = null)
    {
        lock (_dice)
            amount ??= Kes($"{_dice.Next(50, 400)}");
        return (await Lender.DoAsync(
            new AddRepayment(loan, amount.Value, PaymentRail.Bank, Ids.NewRandom(), on, IsSeparate: true))).Key;
    }

    private async Task<PaymentKey> PayOffAsync(LoanKey loan) =>
        await PayAsync(loan, amount: (await Lender.AskAsync(new GetPayoff(loan)))!.Amount);

    private async Task AgreeAsync<T>(Command<T> command)
    {
        await Lender.DoAsync(command);
        await Lender.DoAsync(command, Lender.SecondAdmin);
    }

    private async Task DecideAsync(Command<LoanView> change)
    {
        if (await Lender.DoAsync(change) is { Proposal: { } proposal } loan)
            await Lender.DoAsync(new ConfirmLoanChange(loan.Key, proposal.Number), Lender.SecondAdmin);
    }

    private async Task RescheduleAsync(LoanKey loan, Member borrower)
    {
        var terms = (await Lender.LoanAsync(loan)).Terms with { GracePeriod = 6, GraceMode = GraceMode.Capitalise };
        await DecideAsync(new RescheduleLoan(loan, terms, 12, "Drought"));
        if (await Lender.AskAsync(new GetNewPlanAgreement(loan), borrower.Caller) is { } paper)
            await Lender.DoAsync(new SignNewPlan(loan, paper.Hash, Pin), borrower.Caller);
        Assert.Equal(1, (await Lender.LoanAsync(loan)).RescheduledCount);
    }

    private async Task InvestAsync()
    {
        await Lender.DoAsync(new AddProjectFunding(Lender.Project, new()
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
        await Lender.DoAsync(new Fund(
            Lender.Project, new() { SourceId = "senior", Amount = Kes("900"), Proof = "S1", ValueDate = house.Today }));
        await Lender.PostAsync(new Refund(
            Lender.Project, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("1000"),
                Proof = "R1",
                ValueDate = house.Today,
            }));
    }

    private async Task ImportAsync()
    {
        var (member, today) = (await Lender.BorrowerAsync(), house.Today);
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = Lender.Project, On = today };
        if (await Record.ExceptionAsync(() => SendAsync(Lender.Admin)) is RefusedError)
            await SendAsync(Lender.SecondAdmin);
        Assert.Equal(4, await LoansReadAsync(isToClose: true));

        async Task SendAsync(Caller by)
        {
            using var list = new MemoryStream(Encoding.UTF8.GetBytes(
                "Phone,Loan amount,Date issued,Term,Principal balance,Interest owed,Next due date\n"
                + $"{member.Phone},12000,{today.AddDays(-45):O},12,9000,0,{today.AddDays(6):O}"));
            using var turn = new SemaphoreSlim(1);
            await Lender.Gate.HandleFileAsync(by, LoanImport.Use,
                call => call.Get<LoanImport>().RunAsync(by, new(list, turn, Timeout.InfiniteTimeSpan, default), form));
        }
    }
}
