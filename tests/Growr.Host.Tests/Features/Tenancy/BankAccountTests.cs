using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Statements;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Statements;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounting;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Features.Accounting.LedgerHouse;
using static Growr.Host.Tests.Features.Tenancy.ListedCalls;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Tenancy;

[Collection(nameof(LedgerHouse))]
public sealed class BankAccountTests(LedgerHouse house)
{
    private Lender Lender => house.Lender;

    [Fact]
    public async Task One_admin_can_name_the_first_account_but_not_add_another()
    {
        await house.FoundAsync();

        Assert.True(await Lender.DoAsync(new SaveBankAccount("Equity")));
        Assert.False(await Lender.DoAsync(new SaveBankAccount("My own")));
        var proposal = Assert.Single((await Lender.AskAsync(new ListProposals())).Edges).Node;

        await RefusesAsync(Codes.Forbidden, Lender.DoAsync(new ConfirmProposal(proposal.Id)));
        await RefusesAsync(Codes.Validation, Lender.DoAsync(new SaveBankAccount("Equity", Equity, IsClosed: true)));
        await RefusesAsync(Codes.NotFound, Lender.DoAsync(new WithdrawCash(Kes("10"), "CH1", BankAccount: Coop)));
        await Lender.DoAsync(new WithdrawCash(Kes("10"), "CH1"));
        Assert.DoesNotContain("Bank account", await Lender.CsvAsync("funding", house.Today), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_account_has_its_own_balance_and_statement()
    {
        var loan = await (await house.FoundAsync()).LendAsync(await Lender.BorrowerAsync());
        await Lender.WithBankAccountsAsync();
        var (today, repayment) = (house.Today, new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "R1"));

        await RefusesAsync(Codes.Validation, Lender.DoAsync(repayment));
        await Lender.PostAsync(repayment with { BankAccount = Coop });
        await Lender.PostAsync(repayment with { Proof = "R2", Amount = Kes("300"), BankAccount = Equity });
        await Lender.DoAsync(new Fund(Lender.Project,
            new() { SourceId = "own", Amount = Kes("5000"), Proof = "F1", ValueDate = today, BankAccount = Coop }));
        await Lender.DoAsync(new WithdrawCash(Kes("200"), "CH1", BankAccount: Coop));
        await Lender.DoAsync(new DepositOfficeCash(Kes("50"), "SL1", BankAccount: Equity));
        var transfer = await Lender.DoAsync(new ProposeManualEntry(CashEntryKind.Transfer, PaymentRail.Bank,
            Kes("1000"), "T1", today, PaymentRail.Bank, BankAccount: Coop, ToBankAccount: Equity));
        await Lender.DoAsync(new ConfirmCashEntry(transfer.Key), Lender.SecondAdmin);

        Assert.Equal([(Equity, Kes("100001350")), (Coop, Kes("4500"))],
            (await Lender.AskAsync(new ListMoneyBalances())).Where(one => one.Account is Equity or Coop)
            .Select(one => (one.Account, one.Balance)));
        Assert.Equal(Kes("4500"), await Lender.BalanceAsync(LedgerAccount.Of(PaymentRail.Bank, Coop)));
        var statement = $"Date,Amount,Reference\n{today:O},700,R1\n{today:O},5000,F1\n{today:O},-1000,T1";
        var found = await Lender.AskAsync(new Reconcile(statement, BankAccount: Coop));
        Assert.All(found.Entries, entry => Assert.Equal(ReconciledAs.Matched, entry.Outcome));
        Assert.Equal(["CH1"], found.Missing.Select(movement => movement.Proof));
        await RefusesAsync(Codes.Validation, Lender.AskAsync(new Reconcile(statement, Account: PaymentRail.Bank)));
        Assert.EndsWith(",1021", (await Lender.CsvAsync("payments", today)).Split("\r\n")
            .Single(line => line.Contains(",R1,", StringComparison.Ordinal)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_list_and_what_is_left_of_it_stay_in_one_account()
    {
        var payroll = await Payroll.OpenAsync(await house.FoundAsync(), house.Today);
        await Lender.WithBankAccountsAsync();
        var rest = new AddRepayment(payroll.Loans["L-4"], Kes("400"), PaymentRail.Bank, "FT1", payroll.PaidOn,
            TransferTotal: Kes("4400"), BankAccount: Equity);

        await RefusesAsync(Codes.Validation, payroll.PostAsync(RepaymentImportTests.List));
        await payroll.PostAsync(RepaymentImportTests.List, payroll.Transfer with { BankAccount = Coop });
        await RefusesAsync(Codes.Validation, Lender.DoAsync(rest));

        Assert.Equal(Kes("4400"), await Lender.BalanceAsync(LedgerAccount.Of(PaymentRail.Bank, Coop)));
    }

    [Fact]
    public async Task Money_in_the_wrong_account_is_reversed_as_a_mistake_and_entered_again()
    {
        var loan = await (await house.FoundAsync()).LendAsync(await Lender.BorrowerAsync());
        await Lender.WithBankAccountsAsync();
        var repayment = new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "R1", BankAccount: Equity);
        var wrong = await Lender.PostAsync(repayment);
        var statement = new Reconcile($"Date,Amount,Reference\n{house.Today:O},700,R1", BankAccount: Coop);
        Assert.Null(Assert.Single((await Lender.AskAsync(statement)).Entries).Booked!.BankAccount);

        foreach (var admin in (Caller[])[Lender.Admin, Lender.SecondAdmin])
            await Lender.DoAsync(new ReversePayment(wrong.Key, "Other account", EnteredWrongly: true), admin);
        await Lender.PostAsync(repayment with { BankAccount = Coop });

        Assert.Equal(Coop, Assert.Single((await Lender.AskAsync(statement)).Entries).Booked!.BankAccount);
        Assert.Equal(0, await house.BalanceAsync(LedgerAccount.Bank, house.Today));
        Assert.Empty((await Lender.AskAsync(new ListOpenCorrections())).Edges);
    }

    [Fact]
    public async Task An_account_closes_empty_and_then_takes_only_a_repeat_and_a_reversal()
    {
        var loan = await (await house.FoundAsync()).LendAsync(await Lender.BorrowerAsync());
        await Lender.WithBankAccountsAsync();
        var repayment = new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "R1", IsUnusual: true, BankAccount: Coop);
        var payment = await Lender.Gate.DoAsync(Lender.Admin, "first", repayment);
        var closing = new SaveBankAccount("Co-op", Coop, IsClosed: true);

        await RefusesAsync(Codes.Validation, Lender.DoAsync(closing));
        await Lender.DoAsync(new WithdrawCash(Kes("700"), "CH1", BankAccount: Coop));
        await Lender.AgreeAsync(closing);

        Assert.Equal(payment.Key, (await Lender.Gate.DoAsync(Lender.Admin, "first", repayment)).Key);
        await RefusesAsync(Codes.Validation, Lender.DoAsync(repayment with { Proof = "R2", Amount = Kes("9") }));
        foreach (var admin in (Caller[])[Lender.Admin, Lender.SecondAdmin])
            await Lender.DoAsync(new ReversePayment(payment.Key, "Bounced", EnteredWrongly: false), admin);
        Assert.Equal(Kes("-700"), await Lender.BalanceAsync(LedgerAccount.Of(PaymentRail.Bank, Coop)));
    }
}
