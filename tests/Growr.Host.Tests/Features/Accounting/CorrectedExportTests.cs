using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Exports;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounting;

[Collection(nameof(LedgerHouse))]
public sealed class CorrectedExportTests(LedgerHouse house)
{
    private static readonly string[] Tables = ["payments", "funding", "journal", "balances"];

    private Lender Lender => house.Lender;

    [Fact]
    public async Task Mistakes_that_are_reversed_change_no_export_and_are_not_money_that_came_in()
    {
        await house.FoundAsync();
        var began = house.Today;
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var before = await ExportsAsync(began, house.MonthEnd);
        var all = await ExportsAsync(default, DateOnly.MaxValue, "payments");

        var paid = await Lender.DoAsync(new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "QK1"));
        var capital = await FundAsync("C1", began);
        var income = await Lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Income, PaymentRail.Bank, Kes("70"), "INT1", began));
        await Lender.DoAsync(new ConfirmCashEntry(income.Key), Lender.SecondAdmin);
        await ReverseAsync(paid.Key, isMistake: true);
        await Lender.PostAsync(new RevertFunding(Lender.Project, capital.Row.Key, "Mistyped", EnteredWrongly: true));
        var reversal = await Lender.DoAsync(new ReverseCashEntry(income.Key, "Mistyped"));
        await Lender.DoAsync(new ConfirmCashEntry(reversal.Proposal!.Id), Lender.SecondAdmin);

        Assert.Equal(before, await ExportsAsync(began, house.MonthEnd));
        Assert.Equal(all, await ExportsAsync(default, DateOnly.MaxValue, "payments"));
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var report = await Lender.AskAsync(new GetPeriodReport(began.AddDays(1 - began.Day), house.MonthEnd));
        var bank = report.Currencies[0].Accounts.Single(account => account.Account == LedgerAccount.Bank.Number);
        Assert.Equal(Kes("100000000"), bank.Debit);
        Assert.DoesNotContain(await Lender.JournalAsync(), posting => posting.Reference is "QK1" or "C1" or "INT1");
    }

    [Fact]
    public async Task A_payment_that_bounces_on_its_own_day_stays_in_the_exports()
    {
        await house.FoundAsync();
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var paid = await Lender.DoAsync(new AddRepayment(loan, Kes("2120"), PaymentRail.Bank, "QK1"));

        await ReverseAsync(paid.Key, isMistake: false);

        Assert.Equal(2, (await Lender.JournalAsync()).Count(posting => posting.Reference == "QK1"));
        Assert.Contains(paid.Key.Value, await house.ExportAsync("payments", house.Today, house.Today, default));
    }

    [Fact]
    public async Task A_payout_that_is_corrected_into_the_month_before_is_exported_only_there()
    {
        await house.FoundAsync();
        var loan = await Lender.SignedAsync();
        await house.PassMonthEndAsync();
        await ReverseAsync(await PayOutAsync(loan, house.Today), isMistake: true);

        var right = await PayOutAsync(loan, house.MonthEnd);

        Assert.Equal(-6_000, await house.BalanceAsync(LedgerAccount.MobileMoney, house.MonthEnd));
        Assert.Equal([right.Value], await house.ExportAsync("payments", house.MonthEnd, house.Today, default));
    }

    [Fact]
    public async Task A_bounced_cheque_is_divided_as_the_corrected_payout_would_have_divided_it()
    {
        await house.FoundAsync();
        var (began, careful, careless) = (house.Today, await Lender.SignedAsync(), await Lender.SignedAsync());
        await PayOutAsync(careful, began, "OUT2");
        await house.PassMonthEndAsync();
        var wrong = await PayOutAsync(careless, house.Today);
        await house.PassDayAsync();
        foreach (var (loan, cheque) in new[] { (careful, "CHEQUE17"), (careless, "DRAFT952") })
            await ReverseAsync(
                (await Lender.PostAsync(new AddRepayment(loan, Kes("900"), PaymentRail.Bank, cheque))).Key, false);

        await ReverseAsync(wrong, isMistake: true);
        await PayOutAsync(careless, began);

        foreach (var from in (DateOnly[])[began, default])
        {
            var cheques = (await RowsAsync("payments", from, house.Today)).FindAll(row => row[4] is "REVERSED");
            Assert.Equal(2, cheques.Count);
            Assert.Equal(cheques[0].Take(6..13), cheques[1].Take(6..13));
        }
    }

    [Fact]
    public async Task A_forgotten_payment_that_only_postpones_a_default_postpones_it_in_the_export()
    {
        await house.FoundAsync();
        var (began, careful) = (house.Today, await Lender.LendAsync(await Lender.BorrowerAsync()));
        var careless = await Lender.LendAsync(await Lender.BorrowerAsync());
        var schedule = (await Lender.LoanAsync(careful)).Schedule;
        var first = new AddRepayment(careful, Kes("2100"), PaymentRail.Bank, "CHEQUE17", schedule[0].Due);
        var defaultsOn = schedule[1].Due.AddDays(91);
        while (house.Today <= defaultsOn)
        {
            await house.PassDayAsync();
            if (house.Today == schedule[0].Due)
                await Lender.PostAsync(first);
        }

        await Lender.PostAsync(first with { LoanKey = careless, Proof = "DRAFT952" });

        Assert.Equal(["DISBURSED", "DISBURSED"], await StatusesAsync(defaultsOn.AddDays(-1)));
        Assert.Equal(["DEFAULTED", "DEFAULTED"], await StatusesAsync(defaultsOn));

        async Task<IEnumerable<object?>> StatusesAsync(DateOnly day) =>
            (await RowsAsync("loans", began, day)).Select(row => row[3]);
    }

    [Fact]
    public async Task Capital_of_a_closed_month_keeps_its_files_and_is_reversed_in_the_next()
    {
        await house.FoundAsync();
        var began = house.Today;
        var capital = await FundAsync("C1", began);
        await house.PassMonthEndAsync();
        await house.CloseMonthAsync();
        var closed = await ExportsAsync(began, house.MonthEnd);

        await Lender.PostAsync(new RevertFunding(Lender.Project, capital.Row.Key, "Mistyped", EnteredWrongly: true));

        Assert.Equal(closed, await ExportsAsync(began, house.MonthEnd));
        Assert.Single(await house.ExportAsync("funding", house.MonthEnd.AddDays(1), house.Today, default));
        Assert.Equal(0, await house.BalanceAsync(LedgerAccount.Bank, house.Today));
    }

    private Task<FundingRowView> FundAsync(string proof, DateOnly on) => Lender.DoAsync(
        new Fund(Lender.Project, new() { SourceId = "own", Amount = Kes("900"), Proof = proof, ValueDate = on }));

    private async Task<PaymentKey> PayOutAsync(LoanKey loan, DateOnly on, string proof = "OUT1")
    {
        var payout = await Lender.DoAsync(new AddDisbursement(loan, on));
        return (await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: proof), Lender.SecondAdmin)).Key;
    }

    private async Task ReverseAsync(PaymentKey payment, bool isMistake)
    {
        await Lender.DoAsync(new ReversePayment(payment, "Not so", isMistake));
        await Lender.DoAsync(new ReversePayment(payment, "Not so", isMistake), Lender.SecondAdmin);
    }

    private async Task<List<string>> ExportsAsync(DateOnly from, DateOnly until, string? only = null)
    {
        var lines = new List<string>();
        foreach (var name in only is null ? Tables : [only])
            lines.AddRange((await RowsAsync(name, from, until)).Select(row => string.Join('|', row)));
        return lines;
    }

    private async Task<List<IReadOnlyList<object?>>> RowsAsync(string name, DateOnly from, DateOnly until)
    {
        var call = Lender.Gate.Admit(Lender.Admin, Access.To(Act.ReadLoans));
        return await (await ExportTables.ReadAsync(call, name, from, until, default)).Rows.ToListAsync();
    }
}
