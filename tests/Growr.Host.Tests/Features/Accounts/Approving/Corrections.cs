using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>One way in which a command changes or dismisses a posting, or money that has moved.</summary>
internal sealed record Correction(string Name, Type Command, Func<Corrections, Task<UseCase>> PrepareAsync);

/// <summary>Brings an office into the state in which a command would correct something.</summary>
internal sealed class Corrections(PayingHouse house, PortalNode node)
{
    private static readonly Heard Failed = new(RailOutcome.Failed);
    private static readonly Heard Paid = new(RailOutcome.Done);
    private static readonly Heard OtherAmount = new(RailOutcome.Done, Kes("5200"));

    public static readonly Correction[] All =
    [
        Of(async one => new ReversePayment((await one.RepayAsync()).Key, "Bounced.", EnteredWrongly: false)),
        Of(async one => new ReverseTransfer("FT1", (await one.RepayAsync("900")).Facts.On, "Typo.", true)),
        Of(async one => new CorrectTransferTotal(
            (await one.RepayAsync("900")).Facts.Rail, "FT1", Kes("5000000"), Reason: "Typo")),
        Of(async one => await one.ChargeAsync()),
        Of(async one => new ReverseCashEntry(await one.PostedChargeAsync(), "Typo.")),
        Of(async one => new RevertFunding(await one.FundAsync(), await one.CapitalAsync(), "Typo.", true)),
        Of(async one => await one.RefundAsync()),
        Of(async one => new WriteOffCostDebt(await one.OweCostsAsync(), "Drought.")),
        Of(async one => await one.ProvisionsAsync()),
        Of(async one => await one.WriteOffAsync()),
        Of(async one => await one.WaiverAsync()),
        Of(async one => await one.PlanAsync()),
        Of(async one => await one.PauseAsync()),
        Of(async one => new UndoWriteOff(await one.AgreeAsync(await one.WriteOffAsync()), "Typo.")),
        Of(async one => new UndoWaiver(await one.AgreeAsync(await one.WaiverAsync()), 1, "Typo.")),
        Of(async one => new UndoPlan(await one.AgreeAsync(await one.PlanAsync()), "Typo.")),
        Of(async one => await one.UndoPauseAsync()),
        Of(async one => new TakeBackImport(await one.ImportAsync(), "Wrong row.")),
        Of(async one => await one.BounceFeeAsync()),
        Of(async one => new CancelLoan(await one.MisenterPayoutAsync(), "Nothing came.")),
        Of(async one => await one.GroupPauseAsync()),
        Of(async one => await one.PastHolidayAsync()),
        Of(async one => await one.PastMeetingAsync()),
        Of(async one => new CorrectSheet(await one.SheetAsync("5000"), one._loan!.Value, Kes("50"), "Less.")),
        Of(async one => new CancelSheet(await one.SheetAsync("100"), "It rained.")),
        Of(async one => new SettlePayout(await one.PayoutAsync(OtherAmount), Reason: "Seen"), "not paid"),
        Of(async one => new SettlePayout(await one.PayoutAsync(OtherAmount), "INVENTED1", Reason: "Seen"), "paid"),
        Of(async one => new SettlePayout(await one.PayoutAsync(), "INVENTED1", Reason: "Seen"), "never sent"),
        Of(async one => new SettlePayout(await one.WalletPayoutAsync()), "wallet"),
        Of(async one => new DismissPayout(await one.PayoutAsync(Failed, Paid), "Seen"), "paid after all"),
        Of(async one => new DismissPayout(await one.PayoutAsync(Paid, Failed), "Seen"), "failed after all"),
        Of(async one => new DismissSpend("CHAIN", await one.SpendAsync())),
        Of(async one => new DismissArrival(await one.ArrivalAsync(), "Not ours.")),
        Of(async one => new DismissPrompt(await one.PromptAsync(), "Seen")),
        Of(async one => await one.ReviewAsync()),
        Of(async one => await one.ResumptionAsync()),
    ];

    private LoanKey? _loan;
    private string? _sheet;
    private Func<Task<object?>> _task = () => Task.FromResult<object?>(null);

    public Lender Lender { get; private set; } = null!;

    public static async Task<Corrections> OpenAsync(PayingHouse house) => new(house, await house.House.StartAsync());

    /// <summary>The journal, the debt of the loan, and the task that stands for money which is not posted.</summary>
    public async Task<List<string>> MoneyAsync()
    {
        await node.Node.IdleAsync();
        var loan = _loan is { } key ? await Lender.LoanAsync(key) : null;
        return
        [
            .. from posting in await Lender.JournalAsync()
               from line in posting.Lines
               select $"{posting.On} {line.Account} {line.Amount}",
            $"{loan?.Status} {loan?.OutstandingAmount} {loan?.DaysPastDue} {loan?.Schedule.Length}",
            $"{await _task()}",
        ];
    }

    /// <summary>The commands that would approve what waits.</summary>
    public async Task<List<UseCase>> ConfirmationsAsync()
    {
        List<UseCase> found =
        [
            .. (await Lender.AskAsync(new ListProposals())).Edges.Select(edge => new ConfirmProposal(edge.Node.Id)),
            .. from entry in await CashBook.AllAsync(node.Node, Lender.Tenant)
               where entry.Proposal is { DecidedBy: null }
               select new ConfirmCashEntry(entry.Proposal!.Id),
            .. from edge in (await Lender.AskAsync(new ListProposedFunding())).Edges
               select new ConfirmFunding(Lender.Project, edge.Node.Row.Key),
            .. from edge in (await Lender.AskAsync(new ListProposedRefunds())).Edges
               select new ConfirmRefund(Lender.Project, edge.Node.Refund.Row.Key),
        ];
        if (_loan is { } key && (await Lender.LoanAsync(key)).Proposal is { } change)
            found.Add(new ConfirmLoanChange(key, change.Number));
        if (_sheet is not null
            && (await Lender.AskAsync(new GetSheet(_sheet)))!.Holds.Contains(SheetHold.LineCorrected))
            found.Add(await Lender.ApprovalAsync(_sheet));
        return found;
    }

    public Task SendAsync(UseCase command, Caller by, SoleApproval? approval = null) =>
        SendAsync((dynamic)command, by, approval, Lender);

    private static Task SendAsync<T>(Command<T> command, Caller by, SoleApproval? approval, Lender lender) =>
        lender.DoAsync(command is ApprovingCommand<T> approving ? approving with { Approval = approval } : command, by);

    private static Correction Of<T>(Func<Corrections, Task<T>> prepare, string? way = null) where T : UseCase =>
        new($"{typeof(T).Name} {way}".Trim(), typeof(T), async office => await prepare(office));

    private Task<DateOnly> TodayAsync() => node.Node.TodayAsync(Lender.Tenant);

    private async Task<ProjectKey> FundAsync() =>
        (Lender ??= await FoundAsync(node.Api.Gate, number: NextNumber())).Project;

    private async Task<LoanKey> LendAsync(ProjectKey? project = null)
    {
        await FundAsync();
        return (_loan = await Lender.LendAsync(await Lender.BorrowerAsync(), project)).Value;
    }

    private async Task<PaymentView> RepayAsync(string? total = null, ProjectKey? project = null)
    {
        var repayment = new AddRepayment(await LendAsync(project), Kes("500"), PaymentRail.Bank, "FT1");
        return await Lender.DoAsync(repayment with { TransferTotal = total is null ? null : Kes(total) });
    }

    private async Task<ProposeManualEntry> ChargeAsync()
    {
        await FundAsync();
        return new(CashEntryKind.Charge, PaymentRail.Bank, Kes("300"), "FEE", await TodayAsync());
    }

    private async Task<string> PostedChargeAsync()
    {
        var charge = await ChargeAsync();
        var key = (await Lender.DoAsync(charge)).Key;
        return (await Lender.DoAsync(new ConfirmCashEntry(key), Lender.SecondAdmin)).Key;
    }

    private async Task<FundingKey> CapitalAsync() =>
        (await node.Node.Funding.Find(Lender.Tenant, Lender.Project))!.Rows[0].Row.Key;

    private async Task<ProposeRefund> RefundAsync() => new(await FundAsync(), new()
    {
        Kind = FundingKind.Principal,
        SourceId = "own",
        Amount = Kes("900"),
        Proof = "QK1234",
        ValueDate = await TodayAsync(),
    }, "Urgent.");

    private async Task<ProjectKey> OweCostsAsync()
    {
        Lender = await new CostDebtTests().InDebtAsync(node);
        return Lender.Project;
    }

    private async Task<SetProvisionTable> ProvisionsAsync()
    {
        await FundAsync();
        _task = async () => (await Lender.AskAsync(new GetProvisionTable())).Classes.Length;
        return new(new([new(LoanClass.Performing, 0, RateE4.Zero)], 31));
    }

    private async Task<LoanKey> AgreeAsync(Command<LoanView> change)
    {
        await Lender.AgreeAsync(change);
        return _loan!.Value;
    }

    private async Task<WriteOffLoan> WriteOffAsync() => new(await LendAsync(), "Has died.", IsEarly: true);

    private async Task<WaiveCharges> WaiverAsync() => new(await LendAsync(), WaivedCharge.Principal, Kes("80"), "Ill.");

    // A plan that ends a cash-back would wait for the borrower too.
    private async Task<RescheduleLoan> PlanAsync()
    {
        await FundAsync();
        var key = await LendAsync(await Lender.ProjectAsync("Plain", terms => terms with { CashBackRate = default }));
        return new(key, (await Lender.LoanAsync(key)).Terms with { InterestRate = RateE4.Zero }, 6, "Drought.");
    }

    private async Task<PauseDelinquency> PauseAsync()
    {
        var key = await ImportAsync();
        var today = await TodayAsync();
        return new(key, today.AddDays(-10), today.AddDays(10), "Flood.");
    }

    private async Task<UndoPause> UndoPauseAsync()
    {
        var pause = await PauseAsync();
        return new(await AgreeAsync(pause), pause.FromOn, pause.UntilOn, "Typo.");
    }

    private async Task<LoanKey> ImportAsync()
    {
        var office = await house.House.OfficeAsync("KES");
        Lender = office.Lender;
        var member = await Lender.BorrowerAsync();
        var today = await TodayAsync();
        await Assert.ThrowsAsync<RefusedError>(() => LateLoan.ImportAsync(office, member, today));
        return (_loan = await LateLoan.ImportAsync(office, member, today, Lender.SecondAdmin)).Value;
    }

    private async Task<ChargeBounceFee> BounceFeeAsync()
    {
        await FundAsync();
        var project =
            await Lender.ProjectAsync("Cheques", terms => terms with { Penalty = new() { BounceFee = Kes("50") } });
        var cheque = await RepayAsync(project: project);
        await Lender.ReverseAsync(cheque.Key, enteredWrongly: false);
        return new(cheque.Facts.LoanKey, cheque.Key, "No funds.");
    }

    private async Task<LoanKey> MisenterPayoutAsync()
    {
        var key = await LendAsync();
        await Lender.ReverseAsync((await Lender.LoanAsync(key)).Disbursement!.PaymentKey);
        return key;
    }

    private async Task<Meeting> GatherAsync(int days)
    {
        await FundAsync();
        var meeting = await Meeting.GatherAsync(Lender, members: 1);
        _loan = meeting.Loans[0];
        await house.PassDaysAsync(Lender, days);
        return meeting;
    }

    private async Task<PauseGroup> GroupPauseAsync()
    {
        var group = (await GatherAsync(days: 8)).Group;
        var today = await TodayAsync();
        return new(group.Id, today.AddDays(-3), today.AddDays(3), "The employer has not paid.");
    }

    private async Task<UpdateOrganization> PastHolidayAsync()
    {
        await GatherAsync(days: 8);
        var day = (await TodayAsync()).AddDays(-1);
        return new(new() { WorkingDays = new() { DueOnDayOff = DueOnDayOff.Next, Holidays = [new("Election", day)] } },
            (int)Lender.Stored().Version);
    }

    private async Task<OpenSheet> PastMeetingAsync()
    {
        var meeting = await GatherAsync(days: 9);
        var paidOn = await TodayAsync();
        await Lender.DoAsync(new AddRepayment(meeting.Loans[0], Kes("550"), PaymentRail.Bank, "FT1"));
        await house.PassDaysAsync(Lender, days: 1);
        return new(meeting.Group.Id, paidOn);
    }

    // Above the limit, a sheet waits with its cash on the agent.
    private async Task<string> SheetAsync(string cashMax)
    {
        var meeting = await GatherAsync(days: 0);
        await Meeting.LimitAsync(Lender, Kes(cashMax));
        var id = (await meeting.SendAsync(await meeting.OpenAsync(), 550)).Id;
        _task = async () => (await Lender.AskAsync(new GetSheet(id)))!.Status == SheetStatus.Cancelled;
        return _sheet = id;
    }

    private async Task<PaymentKey> PayoutAsync(params Heard[] news)
    {
        await FundAsync();
        var sent = await Lender.SendByPhoneAsync(news);
        _loan = sent.LoanKey;
        _task = async () => await Lender.AskAsync(new FindPayout(sent.Key));
        return sent.Key;
    }

    private async Task<PayingOffice> WalletAsync(PayoutManner manner)
    {
        var office = await house.OfficeAsync(manner);
        Lender = office.Office.Lender;
        return office;
    }

    private async Task<PaymentKey> WalletPayoutAsync()
    {
        var key = (await (await WalletAsync(PayoutManner.Transfer)).SendAsync()).Key;
        _task = async () => await Lender.AskAsync(new FindPayout(key));
        return key;
    }

    private async Task<string> SpendAsync()
    {
        var office = await WalletAsync(PayoutManner.Transfer);
        var spend = SpendingTests.Made(5_000);
        await office.SeeAsync(spend);
        _task = async () => (await office.UnknownAsync()).Count;
        return spend.Proof;
    }

    private async Task<string> ArrivalAsync()
    {
        await FundAsync();
        var id = Arrival.IdOf(Lender.Tenant, "MPESA", "QK70000");
        var facts = new ArrivalFacts("MPESA", "QK70000", Kes("70000"), node.Node.Now, Code: null, Ticket: null);
        await Lender.TellAsync(
            new ArrivalCommands.Report(id, new("report"), ActorId.System, facts, ReportTrust.Proven));
        await Lender.TellAsync(
            new ArrivalCommands.LeaveUnmatched(id, new("leave"), ActorId.System, ArrivalDoubt.UnknownPayer, null));
        _task = async () => (await node.Node.Entities.Query<ArrivalView>(new GetArrival(id)))!.Status;
        return id.Key;
    }

    private async Task<string> PromptAsync()
    {
        var loan = await LendAsync();
        var code = await Lender.PromptWithoutReceiptAsync(loan);
        var query = new GetExpected(Expected.IdOf(Lender.Tenant, code));
        _task = async () => (await node.Node.Entities.Query<ExpectedView>(query))!.Prompt;
        return code;
    }

    private async Task<ReviewBalance> ReviewAsync()
    {
        var office = await WalletAsync(PayoutManner.Invoice);
        await office.HoldsAsync(500_000);
        var balance = await office.HoldsAsync(470_000);
        _task = async () => Assert.Single(await Lender.AskAsync(new ListWalletBalances())).Differences();
        return new(balance.Provider, "BTC", balance.Revision, "Fees");
    }

    private async Task<ResumePayouts> ResumptionAsync()
    {
        await FundAsync();
        var store = Lender.Gate.Get<AccountsStore>();
        await store.DoAsync(db => RestoreHolds.Of("MPESA").MoveAsync(db, Lender.Tenant, null, node.Node.Now));
        _task = async () => await new RestoreHolds(store).SinceAsync(Lender.Tenant, "MPESA");
        return new("MPESA", "Date,Amount,Reference,Balance\n", IsComplete: true);
    }
}
