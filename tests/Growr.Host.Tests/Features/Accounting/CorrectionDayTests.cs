using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Statements;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Statements;
using static Growr.Actors.Accounting.LedgerAccount;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

[Collection(nameof(LedgerHouse))]
public sealed class CorrectionDayTests(LedgerHouse house)
{
    [Fact]
    public async Task A_payment_that_moves_to_the_right_loan_counts_once()
    {
        var (lender, paidOn) = (await house.FoundAsync(), house.Today);
        var (wrong, right) = (await PayAsync(), await lender.LendAsync(await lender.BorrowerAsync()));
        await house.PassMonthEndAsync();
        await lender.DoAsync(new ReversePayment(wrong, "Wrong loan", EnteredWrongly: true));
        await lender.DoAsync(new ReversePayment(wrong, "Wrong loan", EnteredWrongly: true), lender.SecondAdmin);
        await lender.DoAsync(new AddRepayment(right, Kes("2120"), PaymentRail.Bank, "QK1", paidOn));
        await house.CloseMonthAsync();
        Assert.Equal(2_120, await house.BalanceAsync(Bank, house.MonthEnd));
    }

    [Fact]
    public async Task A_bounce_takes_a_possible_day_on_which_both_admins_agree()
    {
        var lender = await house.FoundAsync();
        var bounce = new ReversePayment(await PayAsync(), "Bounced", EnteredWrongly: false, ValueDate: house.MonthEnd);
        await house.PassMonthEndAsync();
        foreach (var days in (int[])[-4, 3])
            await RefusesAsync(
                Codes.Validation, lender.DoAsync(bounce with { ValueDate = house.MonthEnd.AddDays(days) }));
        await RefusesAsync(Codes.Validation, lender.DoAsync(bounce with { EnteredWrongly = true }));
        await lender.DoAsync(bounce);
        await RefusesAsync(Codes.Conflict, lender.DoAsync(bounce with { ValueDate = house.Today }, lender.SecondAdmin));
        await lender.DoAsync(bounce with { ValueDate = null }, lender.SecondAdmin);
        Assert.Equal(2_120, await house.BalanceAsync(Bank, house.MonthEnd.AddDays(-1)));
        Assert.Equal(0, await house.BalanceAsync(Bank, house.MonthEnd));
    }

    [Fact]
    public async Task Money_that_bounced_is_expected_in_the_statement_in_both_directions()
    {
        var (lender, began) = (await house.FoundAsync(), house.Today);
        var bounce = new ReversePayment(await PayAsync(), "Bounced", EnteredWrongly: false, ValueDate: house.MonthEnd);
        var capital = await lender.DoAsync(
            new Fund(lender.Project, new() { SourceId = "own", Amount = Kes("900"), Proof = "C1", ValueDate = began }));
        await house.PassMonthEndAsync();
        await lender.DoAsync(bounce);
        await lender.DoAsync(bounce, lender.SecondAdmin);
        await lender.PostAsync(new RevertFunding(lender.Project, capital.Row.Key, "Bounced", EnteredWrongly: false));
        var found = await lender.AskAsync(new Reconcile($"""
            Date,Reference,Amount
            {began:O},QK1,2120.00
            {began:O},C1,900.00
            {house.Today:O},C1,-900.00
            """, Account: PaymentRail.Bank));
        Assert.All(found.Entries, one => Assert.Equal((ReconciledAs.Matched, 0), (one.Outcome, one.DaysApart)));
        var missing = Assert.Single(found.Missing, one => one.Proof == "QK1");
        Assert.Equal((false, house.MonthEnd), (missing.IsIncoming, missing.On));
    }

    [Fact]
    public async Task Capital_for_a_closed_month_is_posted_in_the_first_open_one_where_its_export_lists_it()
    {
        var (lender, paidOn) = (await house.FoundAsync(), house.Today);
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var firstOpen = house.MonthEnd.AddDays(1);
        await house.PassMonthEndAsync();
        var before = await house.BalanceAsync(Bank, house.MonthEnd);
        await lender.DoAsync(new Fund(
            lender.Project, new() { SourceId = "own", Amount = Kes("900"), Proof = "C1", ValueDate = paidOn }));
        Assert.Single(await house.ExportAsync("funding", firstOpen, house.MonthEnd, default));
        Assert.Equal(before + 900, await house.BalanceAsync(Bank, house.MonthEnd));
    }

    [Fact]
    public async Task Exports_list_a_reversal_in_its_period_and_can_leave_accruals_out()
    {
        var (lender, began) = (await house.FoundAsync(), house.Today);
        var bounce = new ReversePayment(await PayAsync(), "Bounced", EnteredWrongly: false);
        await house.PassMonthEndAsync();
        await lender.DoAsync(bounce);
        await lender.DoAsync(bounce, lender.SecondAdmin);
        var cash = new LedgerView(IsCashBasis: true);
        foreach (var name in (string[])["loans", "payments"])
            Assert.Contains(Assert.Single(await house.ExportAsync(name, house.Today, house.Today, default)),
                await house.ExportAsync(name, began, house.MonthEnd, default));
        Assert.Equal([1110, 1190, 5030], (await house.ExportAsync("balances", began, house.Today, default))
            .Except(await house.ExportAsync("balances", began, house.Today, cash)).Intersect([1110, 1190, 5030]));
    }

    private async Task<PaymentKey> PayAsync()
    {
        var loan = await house.Lender.LendAsync(await house.Lender.BorrowerAsync());
        return (await house.Lender.DoAsync(new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "QK1"))).Key;
    }
}
