using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary><see cref="EveryDecisionTests"/> tries one way to each rule. These are the other ways to lower a debt.
/// </summary>
[Slow]
public sealed class SecondAccountTests(WalletHouse house) : IClassFixture<WalletHouse>
{
    [Fact]
    public async Task Under_STRICT_an_admins_second_account_confirms_no_correction_of_a_loan_or_of_cash()
    {
        var office = await house.OfficeAsync("KES");
        var (lender, today, (running, member)) = (office.Lender, await office.TodayAsync(), await office.LoanAsync());
        var first = await lender.AdminAsync(by: lender.Operator);
        var (own, late) = (await lender.AdminAsync(by: first), await ImportLateLoanAsync(office, member, today));
        await lender.ChooseAsync(ApprovalPolicy.Strict);

        Command<LoanView>[] changes =
        [
            new WaiveCharges(late, WaivedCharge.Interest, office.Of(100), "Illness."),
            new PauseDelinquency(late, today.AddDays(-10), today.AddDays(10), "Illness."),
            new WriteOffLoan(late, "Moved away."),
            new TakeBackImport(late, "Wrong row."),
        ];
        foreach (var change in changes)
        {
            var number = (await lender.DoAsync(change, first)).Proposal!.Number;
            await IsRefusedAsync(new ConfirmLoanChange(late, number));
            await lender.DoAsync(new RejectLoanChange(late));
        }

        var cash = await lender.DoAsync(new RequestPaymentCode(running, office.Of(2_120)), first);
        var code = Assert.Single(await lender.AskAsync(new ListMyCodes(), member.Caller)).Code;
        await lender.DoAsync(new ConfirmRepayment(cash.Key, code), first);
        await lender.DoAsync(new ReversePayment(cash.Key, "Mistyped."), first);
        await IsRefusedAsync(new ReversePayment(cash.Key, "Mistyped."));
        Assert.Equal(office.Of(2_120), await office.RepaidAsync(running));

        async Task IsRefusedAsync<T>(Command<T> command) => Assert.StartsWith("One person may be behind",
            (await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(command, own))).Refusal.Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ApprovalPolicy.Basic)]
    [InlineData(ApprovalPolicy.Strict)]
    public async Task Under_STRICT_no_import_lowers_the_share_at_risk_of_loans_that_were_paid_out_here(
        ApprovalPolicy policy)
    {
        var office = await house.OfficeAsync("KES");
        var (lender, today, (loan, member)) = (office.Lender, await office.TodayAsync(), await office.LoanAsync());
        await lender.ChooseAsync(policy);
        // An imported loan that is late does not keep out the rest of its list.
        var first = await ImportLateLoanAsync(office, member, today);
        await ImportLateLoanAsync(office, member, today.AddDays(-5));

        var writeOff = await lender.DoAsync(new WriteOffLoan(loan, "Died.", IsEarly: true));
        await lender.DoAsync(new ConfirmLoanChange(loan, writeOff.Proposal!.Number), lender.SecondAdmin);

        Assert.Equal(first, await ImportLateLoanAsync(office, member, today));
        var fault = await Record.ExceptionAsync(() => ImportLateLoanAsync(office, member, today.AddDays(-10)));
        Assert.Equal(policy == ApprovalPolicy.Strict ? Codes.IllegalState : null, ((RefusedError?)fault)?.Refusal.Code);
    }

    private static async Task<LoanKey> ImportLateLoanAsync(WalletOffice office, Member member, DateOnly today)
    {
        var list = "Phone,Loan amount,Paid out on,Instalments,Principal owed,Interest owed,Next due date\n"
            + $"{member.Phone},12000,{today.AddMonths(-12):O},6,12000,700,{today.AddMonths(-11):O}";
        var form = ImportForm.Of(_ => null) with
        {
            IsDryRun = false,
            ProjectKey = office.Project,
            On = today.AddDays(-20),
        };
        var answer = await office.Gate.Get<FileTurns>().WorkAsync(
            office.Tenant, new MemoryStream(Encoding.UTF8.GetBytes(list)),
            file => office.Gate.Get<LoanImport>().RunAsync(office.Lender.Admin, file, form), CancellationToken.None);
        return answer.Rows.Cast<LoanImportRow>().Single().LoanKey!.Value;
    }
}
