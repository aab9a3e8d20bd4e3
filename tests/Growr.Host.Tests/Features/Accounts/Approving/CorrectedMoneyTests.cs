using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>What the second admin reads, and what the accounts have after the approval.</summary>
[Slow]
public sealed class CorrectedMoneyTests(PayingHouse house) : IClassFixture<PayingHouse>
{
    [Fact]
    public async Task A_corrected_total_is_recorded_with_both_totals_and_leaves_a_closed_month_alone()
    {
        var lender = await FoundAsync();
        var part = await lender.DoAsync(new AddRepayment(await lender.LendAsync(await lender.BorrowerAsync()),
            Kes("1920"), PaymentRail.Bank, "FT1", TransferTotal: Kes("21920")));
        var monthEnd = BookingCalendar.EndOfMonth(part.Facts.On);
        await house.PassDaysAsync(lender, monthEnd.DayNumber - part.Facts.On.DayNumber + 1);
        var closing = await lender.DoAsync(new ProposeMonthClosing(monthEnd));
        await lender.DoAsync(new ConfirmMonthClosing(closing.Id), lender.SecondAdmin);
        var closed = await BankAsync(monthEnd);

        var unexplained = new CorrectTransferTotal(PaymentRail.Bank, "FT1", Kes("1920"));
        Assert.Equal("reason", (await lender.RefusalAsync(unexplained)).Field);
        await lender.DoAsync(unexplained with { Reason = "Typo" });
        var read = await ApproveAsync(lender);

        Assert.Matches("21,920.00.* 1,920.00", read.Description.Replace('\u00a0', ' '));
        Assert.Equal("Typo", read.Reason);
        Assert.Equal(closed, await BankAsync(monthEnd));
        Assert.Equal(closed - Kes("20000"), await BankAsync(DateOnly.MaxValue));
        var proof = ProofIds.Of(lender.Tenant, $"{PaymentRail.Bank}", "FT1");
        var stored = lender.Gate.Node.Journal.ReadOf([proof], long.MaxValue).Last().Event;
        var correction = Assert.IsType<ProofEvents.TotalSet>(stored).Correction!;
        Assert.Equal((Kes("21920"), lender.Admin.User), (correction.Before, correction.ProposedBy));
        Assert.Equal("Typo", lender.Gate.Get<AccountKeys>().OpenReason(lender.Tenant, correction.Reason!));
        var log = await lender.Gate.Get<AuditLog>().ReadAsync(lender.Tenant, after: 0, countMax: 100);
        Assert.Equal(
            [("first", "TOTAL_21920.00_1920.00_KES"), ("second", "TOTAL_21920.00_1920.00_KES")],
            log.Where(one => one.Row.Target == "FT1").Select(one => (one.Row.Actor, one.Row.Reason)));
        var browser = await (await new Scene(new(), house.House.Portal, lender).OpenAsync()).BrowserAsync();
        (await browser.GetAsync("office/settings/audit")).Says("Total of FT1: KES 1,920.00 instead of KES 21,920.00");

        async Task<Money> BankAsync(DateOnly until) => (await lender.JournalAsync())
            .Where(posting => posting.On <= until).SelectMany(posting => posting.Lines)
            .Where(line => line.Account == LedgerAccount.Bank).Aggregate(Kes("0"), (sum, line) => sum + line.Amount);
    }

    [Theory]
    [InlineData("6000")]
    [InlineData("5200")]
    public async Task A_payout_that_is_paid_after_its_loan_was_cancelled_ends_as_a_shortage(string paid)
    {
        var lender = await FoundAsync();
        var sent = await lender.SendByPhoneAsync(new(RailOutcome.Failed), new(RailOutcome.Done, Kes(paid)));
        await lender.DoAsync(new CancelLoan(sent.LoanKey, "Too slow"));

        await lender.DoAsync(new DismissPayout(sent.Key, "She denies it"));
        var read = await ApproveAsync(lender);

        Assert.Contains(ProviderNews.Receipt, read.Description);
        Assert.Equal("She denies it", read.Reason);
        Assert.Null((await lender.AskAsync(new FindPayout(sent.Key)))!.Doubt);
        Assert.Equal(Kes(paid), await lender.BalanceAsync(LedgerAccount.CashDifferences));
        Assert.Equal(-Kes(paid), await lender.BalanceAsync(LedgerAccount.MobileMoney));
    }

    [Fact]
    public async Task A_payout_that_is_paid_after_all_is_posted_to_its_loan_only_under_the_providers_reference()
    {
        var lender = await FoundAsync();
        var sent = await lender.SendByPhoneAsync(new(RailOutcome.Failed), new(RailOutcome.Done));
        Assert.Equal(Codes.IllegalState, (await lender.RefusalAsync(new AddDisbursement(sent.LoanKey))).Code);
        var today = await lender.Gate.Node.TodayAsync(lender.Tenant);
        var confirm = new ConfirmDisbursement((await lender.DoAsync(new AddDisbursement(sent.LoanKey, today))).Key);

        var early = await lender.RefusalAsync(new DismissPayout(sent.Key, "It is posted"));
        var other = await lender.RefusalAsync(confirm with { Proof = "PAID AGAIN" }, lender.SecondAdmin);
        await lender.DoAsync(confirm with { Proof = ProviderNews.Receipt }, lender.SecondAdmin);

        Assert.Contains("Another payout of this loan is waiting", early.Message);
        Assert.Contains("has paid an earlier payout", other.Message);
        Assert.Null((await lender.DoAsync(new DismissPayout(sent.Key))).Doubt);
        Assert.Equal(LoanStatus.Disbursed, (await lender.LoanAsync(sent.LoanKey)).Status);
        Assert.Equal(Kes("-6000"), await lender.BalanceAsync(LedgerAccount.MobileMoney));
    }

    [Fact]
    public async Task A_payout_that_is_posted_as_a_shortage_is_not_posted_to_its_loan_too()
    {
        var lender = await FoundAsync();
        var sent = await lender.SendByPhoneAsync(new(RailOutcome.Failed), new(RailOutcome.Done));
        await lender.DoAsync(new DismissPayout(sent.Key, "She denies it"));
        await ApproveAsync(lender);
        var today = await lender.Gate.Node.TodayAsync(lender.Tenant);
        var confirm = new ConfirmDisbursement((await lender.DoAsync(new AddDisbursement(sent.LoanKey, today))).Key);

        var twice = await lender.RefusalAsync(confirm with { Proof = ProviderNews.Receipt }, lender.SecondAdmin);

        Assert.Contains("is posted as missing", twice.Message);
        Assert.Equal(Kes("-6000"), await lender.BalanceAsync(LedgerAccount.MobileMoney));
    }

    [Fact]
    public async Task One_admin_withdraws_a_payout_that_has_not_left_the_node()
    {
        var lender = await FoundAsync();
        var sent = await lender.SendByPhoneAsync();
        Assert.Equal(PayoutStatus.Failed, (await lender.DoAsync(new SettlePayout(sent.Key))).Status);
    }

    [Fact]
    public async Task A_stopped_payout_that_leaves_the_wallet_is_a_shortage_when_its_transfer_is_dismissed()
    {
        var office = await house.OfficeAsync(PayoutManner.Signature);
        var sent = await office.SendAsync();
        await office.FirstAsync(new SettlePayout(sent.Key));
        await office.SeeAsync(SpendingTests.Mined(sent));

        await office.BothAsync(new DismissSpend("CHAIN", SpendingTests.Mined(sent).Proof));

        await office.SeeAsync();
        await office.IsAsync(sent, PayoutStatus.Failed);
        var missing = (await office.Office.Lender.JournalAsync()).SelectMany(posting => posting.Lines)
            .Where(line => line.Account == LedgerAccount.CashDifferences);
        Assert.Equal(sent.Amount, Assert.Single(missing).Amount);
        var byHand = new ConfirmDisbursement(
            await office.WaitingAsync(sent.LoanKey), Proof: SpendingTests.Mined(sent).Proof[..64]);
        var twice = await office.Office.Lender.RefusalAsync(byHand, office.Office.Lender.SecondAdmin);
        Assert.Contains("is posted as missing", twice.Message);
    }

    [Fact]
    public async Task Money_that_one_admin_enters_under_its_reference_does_not_explain_a_transfer_out_of_the_wallet()
    {
        var office = await house.OfficeAsync(PayoutManner.Transfer);
        var (loan, _) = await office.Office.LoanAsync();
        var spend = SpendingTests.Made(5_000);
        await office.FirstAsync(new AddRepayment(loan, office.Office.Of(1), PaymentRail.Bank, spend.Proof));

        await office.SeeAsync(spend);

        Assert.Equal([spend.Proof], await office.UnknownAsync());
    }

    private static async Task<WaitingProposal> ApproveAsync(Lender lender)
    {
        var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
        await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
        return proposal;
    }

    private async Task<Lender> FoundAsync() =>
        await Lender.FoundAsync((await house.House.StartAsync()).Api.Gate, number: NextNumber());
}
