using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Statements;
using Growr.Web.Portals;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Actors.Payments.CashEntryKind;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

[Collection(nameof(LedgerHouse))]
public sealed class CashBookTests(LedgerHouse house)
{
    [Theory]
    [InlineData(false, 500)]
    [InlineData(true, 2_000)]
    public async Task A_deposit_counts_from_its_day_and_is_corrected_there_unless_that_is_closed(
        bool isClosed, int banked)
    {
        var lender = await house.FoundAsync();
        var (member, agent) = (await lender.BorrowerAsync(), lender.Agent.Caller);
        var cash = await lender.DoAsync(new RequestPaymentCode(await lender.LendAsync(member), Kes("2000")), agent);
        var code = (await lender.AskAsync(new ListMyCodes(), member.Caller)).Single().Code;
        await lender.DoAsync(new ConfirmRepayment(cash.Key, code), agent);
        await house.PassMonthEndAsync();
        var deposit = new DepositCash(Kes("2000"), "SLIP 1", ValueDate: house.MonthEnd);
        foreach (var days in (int[])[1, -8])
            await RefusesAsync(
                Codes.Validation, lender.DoAsync(deposit with { ValueDate = house.Today.AddDays(days) }, agent));
        await lender.DoAsync(deposit, agent);
        if (isClosed)
            await house.CloseMonthAsync();
        await ReverseAsync("slip-1");
        Assert.Equal(Kes("1500"), (await lender.DoAsync(deposit with { Amount = Kes("500") }, agent)).Held);
        Assert.Equal(banked, await house.BalanceAsync(Bank, house.MonthEnd));
        Assert.Equal(banked, await house.BalanceAsync(Bank, house.Today.AddDays(-1)));
        Assert.Equal(500, await house.BalanceAsync(Bank, house.Today));
        await lender.DoAsync(new WithdrawCash(Kes("9"), "CHQ 1"));
        Assert.Equal([CashEntryStatus.Posted, CashEntryStatus.Reversed],
            (await lender.AskAsync(new ListCashEntries(), agent)).Items().Select(entry => entry.Status).Order());
    }

    [Fact]
    public async Task The_bank_account_comes_to_agree_with_its_statement()
    {
        var (lender, began, day) = (await house.FoundAsync(), house.Today, house.MonthEnd);
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        await house.PassMonthEndAsync();
        await lender.DoAsync(new WithdrawCash(Kes("50000"), "CHQ1", day));
        var paid = await lender.DoAsync(new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "QK1"));
        var reconcile = new Reconcile($"""
            Date,Reference,Amount,Balance
            {began:O},Dairy goats,100000000.00,100000700.00
            {day:O},QK1,2120.00,100002820.00
            {day:O},CHQ1,-5000.00,99997820.00
            {day:O},IN77,3000.00,100000820.00
            {day:O},,-35.00,100000785.00
            """, Account: PaymentRail.Bank);
        var before = await lender.AskAsync(reconcile);
        Assert.Equal([Kes("700"), Kes("50785")], before.Balances.Select(one => one.Difference));
        Assert.Equal(2, before.Entries[1].DaysApart);

        await ApproveAsync(new ProposeManualEntry(OpeningBalance, PaymentRail.Bank, Kes("700"), "Start", began));
        await ApproveAsync(new ProposeManualEntry(Charge, PaymentRail.Bank, Kes("35"), "Ledger fee", day));
        await ApproveAsync(
            new ProposeManualEntry(Transfer, PaymentRail.MobileMoney, Kes("3000"), "OUT5", day, PaymentRail.Bank));
        await ReverseAsync("CHQ1");
        await lender.DoAsync(new WithdrawCash(Kes("5000"), "CHQ1", day));
        foreach (var admin in (Caller[])[lender.Admin, lender.SecondAdmin])
            await lender.DoAsync(new ReversePayment(paid.Key, "Wrong day", EnteredWrongly: true), admin);
        await lender.DoAsync(new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "QK1", day));

        var after = await lender.AskAsync(reconcile);
        Assert.Equal([Kes("0"), Kes("0")], after.Balances.Select(one => one.Difference));
        Assert.All(after.Entries, one => Assert.Equal((ReconciledAs.Matched, 0), (one.Outcome, one.DaysApart)));
        Assert.Empty(after.Missing);
        await house.CloseMonthAsync();
        Assert.Equal([5050], (await house.ExportAsync("balances", began, day, default)).Intersect([5040, 5050]));
    }

    [Fact]
    public async Task A_transfer_holds_its_reference_until_it_is_reversed_and_a_repeat_does_not_take_it_again()
    {
        var lender = await house.FoundAsync();
        var repayment =
            new AddRepayment(await lender.LendAsync(await lender.BorrowerAsync()), Kes("90"), PaymentRail.Bank, "TR1");
        var transfer =
            new ProposeManualEntry(Transfer, PaymentRail.MobileMoney, Kes("90"), "TR1", house.Today, PaymentRail.Bank);
        var entry = await lender.Gate.DoAsync(lender.Admin, "sent-twice", transfer);
        await lender.DoAsync(new ConfirmCashEntry(entry.Proposal!.Id), lender.SecondAdmin);
        await RefusesAsync(Codes.Duplicate, lender.DoAsync(repayment));
        await ReverseAsync("TR1");
        await lender.Gate.DoAsync(lender.Admin, "sent-twice", transfer);
        await lender.DoAsync(repayment);
        Assert.Equal(90, await house.BalanceAsync(Bank, house.Today));
    }

    [Fact]
    public async Task Opening_cash_can_be_banked_once_its_own_organization_has_approved_it()
    {
        var (stranger, lender) = (await house.FoundAsync(), await house.FoundAsync());
        var entry = await lender.DoAsync(
            new ProposeManualEntry(OpeningBalance, PaymentRail.Cash, Kes("800"), "Count", house.Today));
        var (confirm, deposit) = (new ConfirmCashEntry(entry.Proposal!.Id), new DepositOfficeCash(Kes("800"), "S1"));
        foreach (var command in (Command<CashEntry>[])
            [confirm, new RejectCashEntry(confirm.Id), new ReverseCashEntry(entry.Key, "Wrong")])
        {
            await RefusesAsync(Codes.NotFound, stranger.DoAsync(command));
            await RefusesAsync(Codes.Forbidden, lender.DoAsync(command, lender.Agent.Caller));
        }
        await RefusesAsync(Codes.Validation, lender.DoAsync(deposit));
        await lender.DoAsync(confirm, lender.SecondAdmin);
        Assert.Equal(Kes("800"), (await lender.DoAsync(deposit)).Deposited);
    }

    [Fact]
    public async Task An_old_slip_counts_only_with_approval()
    {
        var (lender, day) = (await house.FoundAsync(), house.Today.AddDays(-8));
        var withdrawal = await lender.DoAsync(new WithdrawCash(Kes("900"), "CHQ1", day));
        await lender.DoAsync(new ConfirmCashEntry(withdrawal.ProposalId!), lender.SecondAdmin);

        await lender.DoAsync(new WithdrawCash(Kes("50"), "CHQ2", day));
        var cash = await lender.DoAsync(new DepositOfficeCash(Kes("600"), "S1", day));
        Assert.Equal((Kes("900"), Kes("0")), (cash.Withdrawn, cash.Deposited));
        await RefusesAsync(Codes.Validation, lender.DoAsync(new DepositOfficeCash(Kes("301"), "S2")));
        await lender.DoAsync(new ConfirmCashEntry(cash.ProposalId!), lender.SecondAdmin);
        Assert.Equal(-300, await house.BalanceAsync(Bank, day));
    }

    private async Task ReverseAsync(string reference) => await ApproveAsync(new ReverseCashEntry(
        Assert.Single((await house.Lender.AskAsync(new ListCashEntries(reference))).Items()).Key, "Mistyped"));

    private async Task ApproveAsync(Command<CashEntry> proposal) => await house.Lender.DoAsync(
        new ConfirmCashEntry((await house.Lender.DoAsync(proposal)).Proposal!.Id), house.Lender.SecondAdmin);
}
