using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.MemberFiles;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>Tries to complete a decision, and reports whether it now counts.</summary>
internal delegate Task<bool> Confirm(Caller by, SoleApproval? approval, string commandId);

/// <summary>A way to a decision.</summary>
/// <param name="Rule">The rule that it must be kept under.</param>
/// <param name="ProposeAsync">Lets the first admin propose it.</param>
internal sealed record Proposed(ApprovalRule Rule, Func<Decisions, Task<Confirm>> ProposeAsync);

/// <summary>Proposes each decision through its use cases.</summary>
internal sealed class Decisions(PayingOffice paying, Caller first)
{
    public static readonly Dictionary<string, Proposed> All = new()
    {
        ["send a payout"] = new(ApprovalRule.SendingPayout, one => one.PayoutAsync()),
        ["send a refund"] = new(ApprovalRule.SendingPayout, one => one.WalletRefundAsync()),
        ["record a payout"] = new(ApprovalRule.RecordingPayout, one => one.RecordedPayoutAsync()),
        ["settle a payout"] = new(ApprovalRule.SettlingPayout, one => one.SettlementAsync()),
        ["dismiss a spend"] = new(ApprovalRule.DismissingSpend, one => one.SpendAsync()),
        ["dismiss an arrival"] = new(ApprovalRule.DismissingArrival, one => one.DismissalAsync()),
        ["correct a total"] = new(ApprovalRule.CorrectingTransfer, one => one.TotalAsync()),
        ["connect a wallet"] = new(ApprovalRule.ConnectingWallet, one => one.WalletAsync()),
        ["assign dismissed money"] = new(ApprovalRule.AssigningArrival, one => one.ArrivalAsync()),
        ["set a rate"] = new(ApprovalRule.SettingRate, one => one.RateAsync()),
        ["close a month"] = new(ApprovalRule.ClosingMonth, one => one.MonthAsync()),
        ["post a manual entry"] = new(ApprovalRule.ChangingCashBook, one => one.ManualEntryAsync()),
        ["add a bank account"] = new(ApprovalRule.ChangingCashBook, one => one.BankAccountAsync()),
        ["date cash back"] = new(ApprovalRule.BackdatingCash, one => one.OldDepositAsync()),
        ["receive an admin's cash"] = new(ApprovalRule.ReceivingCash, one => one.HandoverAsync()),
        ["approve a sheet"] = new(ApprovalRule.ApprovingSheet, one => one.SheetAsync()),
        ["cancel a sheet"] = new(ApprovalRule.CancellingSheet, one => one.CancellationAsync()),
        ["record a repayment"] = new(ApprovalRule.RecordingRepayment, one => one.RepaymentAsync()),
        ["reverse a payment"] = new(ApprovalRule.ReversingPayment, one => one.ReversalAsync()),
        ["change a loan"] = new(ApprovalRule.ChangingLoan, one => one.ChangeAsync()),
        ["pause a loan"] = new(ApprovalRule.PausingLoan, one => one.PauseAsync()),
        ["set the provisions"] = new(ApprovalRule.SettingProvisions, one => one.ProvisionsAsync()),
        ["shorten the retention"] = new(ApprovalRule.ShorteningRetention, one => one.RetentionAsync()),
        ["change the terms"] = new(ApprovalRule.ChangingTerms, one => one.TermsAsync()),
        ["reverse capital"] = new(ApprovalRule.ReversingCapital, one => one.CapitalReversalAsync()),
        ["date capital back"] = new(ApprovalRule.BackdatingCapital, one => one.OldCapitalAsync()),
        ["date a refund back"] = new(ApprovalRule.WithdrawingCapital, one => one.OldRefundAsync()),
        ["withdraw capital"] = new(ApprovalRule.WithdrawingCapital, one => one.OwnRefundAsync()),
        ["refund out of order"] = new(ApprovalRule.RefundingOutOfOrder, one => one.RefundAsync()),
    };

    /// <summary>The first admin's last command, which has made the proposal.</summary>
    public SentCommand Proposing { get; private set; } = null!;

    public UseCase Confirming { get; private set; } = null!;

    /// <summary>Null if the decision has no command that rejects it.</summary>
    public UseCase? Rejecting => Confirming switch
    {
        ConfirmProposal proposal => new RejectProposal(proposal.Id),
        ConfirmDisbursement payout => new FailPayment(payout.Key, "Mistyped."),
        ConfirmRepayment repayment => new FailPayment(repayment.Key, "Mistyped."),
        SendPayout payout when Proposing.Command is AddDisbursement => new FailPayment(payout.Key, "Mistyped."),
        ConfirmRail rail => new RejectRail(rail.Provider, rail.ProposalId),
        ConfirmMonthClosing month => new RejectMonthClosing(month.Id),
        ConfirmCashEntry entry => new RejectCashEntry(entry.Id),
        ReversePayment reversal => new RejectReversal(reversal.Key),
        ConfirmLoanChange change => new RejectLoanChange(change.Key),
        SetProvisionTable => new SetProvisionTable(ProvisionTable.Kenya),
        ChangeProjectTerms terms => terms with { Terms = new() { LoanMinDuration = 5 } },
        ConfirmFunding entry => new RejectFunding(entry.ProjectKey, entry.FundingKey),
        ConfirmRefund refund => new RejectRefund(refund.ProjectKey, refund.FundingKey),
        _ => null,
    };

    /// <summary>Confirms the one proposal of a kind that the inbox decides.</summary>
    public async Task<Confirm> FromInboxAsync()
    {
        var proposal = Assert.Single((await Office.AskAsync(new ListProposals())).Edges).Node;
        return By(new ConfirmProposal(proposal.Id), isDone => isDone);
    }

    private WalletOffice Office => paying.Office;

    private async Task<Confirm> PayoutAsync() =>
        By(new SendPayout(await OrderAsync(new(paying.Rail.Rail, PayingOffice.Target))), IsToSign);

    private async Task<Confirm> WalletRefundAsync()
    {
        var order =
            await DoAsync(new OrderRefund((await paying.InvestedAsync()).Id, Office.Of(900), FundingKind.Principal));
        return By(new SendPayout(order.Key), IsToSign);
    }

    private async Task<Confirm> RecordedPayoutAsync() =>
        By(new ConfirmDisbursement(await OrderAsync(null), Proof: "QK1234"), paid => paid.ConfirmedBy is not null);

    private async Task<Confirm> SettlementAsync() =>
        await TwiceAsync(new SettlePayout((await paying.SendAsync()).Key), sent => sent.Status == PayoutStatus.Failed);

    private async Task<Confirm> SpendAsync()
    {
        var spend = SpendingTests.Made(5_000);
        await paying.SeeAsync(spend);
        return await TwiceAsync(new DismissSpend("CHAIN", spend.Proof), isDismissed => isDismissed);
    }

    private async Task<Confirm> WalletAsync()
    {
        var rail = await DoAsync(new ConnectRail("INVOICES", null, [new("connection", Ids.NewRandom())]));
        return By(new ConfirmRail("INVOICES", rail.Wallet!.Proposal!.Id), now => now.Wallet!.Proposal is null);
    }

    private async Task<Confirm> ArrivalAsync()
    {
        var (loan, _) = await Office.LoanAsync();
        await paying.SeeAsync(MemoryRail.Payment(PayingOffice.Target, 9_000));
        var money = Assert.Single(await Office.PaymentsAsync());
        await paying.BothAsync(new DismissArrival(money.Key, "Sent back."));
        return await TwiceAsync(new AssignArrival(money.Key, loan), now => now.Status == ArrivalStatus.Booked);
    }

    private async Task<Confirm> DismissalAsync()
    {
        await paying.SeeAsync(MemoryRail.Payment(PayingOffice.Target, 9_000));
        await DoAsync(new DismissArrival(Assert.Single(await Office.PaymentsAsync()).Key, "Sent back."));
        return await FromInboxAsync();
    }

    private async Task<Confirm> TotalAsync()
    {
        var (loan, _) = await Office.LoanAsync();
        await DoAsync(new AddRepayment(loan, Office.Of(500), PaymentRail.Bank, "FT1", TransferTotal: Office.Of(900)));
        return await TwiceAsync(
            new CorrectTransferTotal(PaymentRail.Bank, "FT1", Office.Of(700), Reason: "Typo"), isDone => isDone);
    }

    private Task<Confirm> RateAsync() =>
        TwiceAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "10000000"), now => now.Rate is not null);

    private async Task<Confirm> MonthAsync()
    {
        var month = await DoAsync(new ProposeMonthClosing((await Office.TodayAsync()).AddMonths(-1)));
        return By(new ConfirmMonthClosing(month.Id), now => now.ClosedBy is not null);
    }

    private async Task<Confirm> ManualEntryAsync()
    {
        var entry = await DoAsync(new ProposeManualEntry(
            CashEntryKind.Charge, PaymentRail.Bank, Office.Of(35), "FEE", await Office.TodayAsync()));
        return By(new ConfirmCashEntry(entry.Proposal!.Id), now => now.Status == CashEntryStatus.Posted);
    }

    private async Task<Confirm> OldDepositAsync()
    {
        var today = await Office.TodayAsync();
        await DoAsync(new WithdrawCash(Office.Of(900), "CHQ 1", today.AddDays(-7)));
        var cash = await DoAsync(new DepositOfficeCash(Office.Of(900), "SLIP 1", today.AddDays(-8)));
        return By(new ConfirmCashEntry(cash.ProposalId!), now => now.Status == CashEntryStatus.Posted);
    }

    private async Task<Confirm> RepaymentAsync()
    {
        var ((loan, _), proof) = (await Office.LoanAsync(), MemoryRail.NewHash());
        var payment = await DoAsync(new AddRepayment(loan, Office.Of(900), PaymentRail.Rootstock, proof));
        return By(new ConfirmRepayment(payment.Key, Proof: proof), paid => paid.ConfirmedBy is not null);
    }

    private async Task<Confirm> ReversalAsync()
    {
        var (loan, _) = await Office.LoanAsync();
        var payment = await DoAsync(new AddRepayment(loan, Office.Of(900), PaymentRail.Bank, "QK1234"));
        return await TwiceAsync(
            new ReversePayment(payment.Key, "Mistyped.", EnteredWrongly: false),
                now => now.Payment.Status == PaymentStatus.Reversed);
    }

    private async Task<Confirm> ChangeAsync()
    {
        var loan = await Office.Lender.LoanAsync((await Office.LoanAsync()).Key);
        var plan = (await DoAsync(new RescheduleLoan(loan.Key, loan.Terms, 6, "Drought."))).Proposal!;
        return By(new ConfirmLoanChange(loan.Key, plan.Number), now => now.Proposal is null);
    }

    private async Task<Confirm> HandoverAsync()
    {
        var (loan, member) = await Office.LoanAsync();
        var key = (await DoAsync(new RequestPaymentCode(loan, Office.Of(900)))).Key;
        var codes = await Office.Lender.AskAsync(new ListMyCodes(), member.Caller);
        await DoAsync(new ConfirmRepayment(key, codes[0].Code));
        return By(new ReceiveCash(first.User, Office.Of(900)), cash => cash.Held.IsZero);
    }

    private async Task<Confirm> SheetAsync() =>
        By(await Office.Lender.ApprovalAsync(await WaitingSheetAsync()), now => now.Status != SheetStatus.Waiting);

    private async Task<Confirm> CancellationAsync() => await TwiceAsync(
        new CancelSheet(await WaitingSheetAsync(), "It rained."), now => now.Status == SheetStatus.Cancelled);

    private async Task<string> WaitingSheetAsync()
    {
        var (lender, member, paid) = (Office.Lender, await Office.Lender.BorrowerAsync(), Lender.Kes("900"));
        var loan = await lender.LendAsync(member, await lender.ProjectAsync("Market women"));
        await Meeting.LimitAsync(lender, Lender.Kes("100"));
        var group = await new Meeting(lender).GroupAsync("Tuesday", member);
        var sheet = await DoAsync(new OpenSheet(group.Id, await Office.TodayAsync()));
        await DoAsync(new SubmitSheet(sheet.Id, [new(loan, paid)], paid));
        return sheet.Id;
    }

    private async Task<Confirm> PauseAsync()
    {
        var ((loan, _), today) = (await Office.LoanAsync(), await Office.TodayAsync());
        var pause = (await DoAsync(new PauseDelinquency(loan, today, today.AddYears(1), "Flood."))).Proposal!;
        return By(new ConfirmLoanChange(loan, pause.Number), now => now.Proposal is null);
    }

    private Task<Confirm> ProvisionsAsync() => TwiceAsync(
        new SetProvisionTable(new([new(LoanClass.Performing, 0, RateE4.Zero)], 31)), now => now.Classes.Length == 1);

    // It is closed, so that no other decision must name an account.
    private async Task<Confirm> BankAccountAsync()
    {
        await Office.Lender.DoAsync(new SaveBankAccount("Equity"));
        await DoAsync(new SaveBankAccount("Co-op", IsClosed: true));
        return await FromInboxAsync();
    }

    private async Task<Confirm> RetentionAsync()
    {
        await Office.Lender.DoAsync(new SetFileRules(new(AreKept: true, RetentionYears: 7)));
        await DoAsync(new SetFileRules(new(AreKept: true, RetentionYears: 5)));
        Assert.Equal(7, Office.Gate.Node.FindOrganization(Office.Tenant)!.FileRules!.RetentionYears);
        return await FromInboxAsync();
    }

    private Task<Confirm> TermsAsync() => TwiceAsync(
        new ChangeProjectTerms(Office.Project, new() { LoanMinDuration = 4 }), now => now.Offer.LoanMinDuration == 4);

    private async Task<Confirm> CapitalReversalAsync() =>
        await CapitalAsync(new RevertFunding(
            Office.Project, (await Office.AccountAsync()).Rows[0].Row.Key, "Typo.", EnteredWrongly: false));

    private async Task<Confirm> OldCapitalAsync()
    {
        var source = await Office.SourceAsync(FundingNetwork.Rootstock, "DOC");
        var (intent, _) = await Office.IntentAsync(source, 100_000, PayingOffice.WithChecksum());
        return await CapitalAsync(new Fund(Office.Project, new()
        {
            SourceId = source,
            IntentId = intent.Value,
            Amount = Office.Of(100_000),
            Proof = MemoryRail.NewHash(),
            ValueDate = (await Office.TodayAsync()).AddDays(-40),
        }));
    }

    private async Task<Confirm> OldRefundAsync()
    {
        var intent = (await paying.InvestedAsync(PayingOffice.WithChecksum())).Id.Value;
        var paid = (await Office.AccountAsync()).Rows.Last(one => one.Row.IntentId == intent).Row;
        return await CapitalAsync(new Refund(Office.Project, new()
        {
            Kind = FundingKind.Principal,
            SourceId = paid.FundingId!,
            IntentId = intent,
            Amount = Office.Of(900),
            Proof = MemoryRail.NewHash(),
            ValueDate = paid.ValueDate.AddDays(-40),
        }));
    }

    private async Task<Confirm> OwnRefundAsync() => await CapitalAsync(new Refund(Office.Project, new()
    {
        Kind = FundingKind.Principal,
        SourceId = (await Office.AccountAsync()).Sources[0].Source.Id,
        Amount = Office.Of(900),
        Proof = "QK1234",
        ValueDate = await Office.TodayAsync(),
    }));

    private async Task<Confirm> CapitalAsync(Command<FundingRowView> entry) => By(
        new ConfirmFunding(Office.Project, (await DoAsync(entry)).Row.Key),
        now => now.Status == FundingRowStatus.Confirmed);

    private async Task<Confirm> RefundAsync()
    {
        var (source, today) = ((await Office.AccountAsync()).Sources[0].Source.Id, await Office.TodayAsync());
        var refund = await DoAsync(new ProposeRefund(Office.Project,
            new()
            {
                Kind = FundingKind.Principal,
                SourceId = source,
                Amount = Office.Of(900),
                Proof = "QK1234",
                ValueDate = today,
            }, "Urgent."));
        return By(new ConfirmRefund(Office.Project, refund.Row.Key), now => now.Row.IsOutOfOrder);
    }

    private static bool IsToSign(SentMoney sent) => sent.Status == PayoutStatus.ToSign;

    private async Task<PaymentKey> OrderAsync(PayoutTo? to) =>
        (await DoAsync(new AddDisbursement((await Office.SignedAsync(60_000, to)).Key))).Key;

    private Task<T> DoAsync<T>(Command<T> command)
    {
        Proposing = new(first, command);
        return Office.Gate.DoAsync(first, Proposing.Id, command);
    }

    private async Task<Confirm> TwiceAsync<T>(ApprovingCommand<T> command, Func<T, bool> counts)
    {
        Assert.False(counts(await DoAsync(command)));
        return By(command, counts);
    }

    private Confirm By<T>(ApprovingCommand<T> command, Func<T, bool> counts)
    {
        Confirming = command;
        return async (by, approval, id) =>
            counts(await Office.Gate.DoAsync(by, id, command with { Approval = approval }));
    }
}
