using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>A new code voids the one before, whatever has happened to the row of the loan's lock.</summary>
public sealed class CashCodesTests(LendingHouse house)
{
    [Fact]
    public async Task A_code_of_an_earlier_release_is_voided()
    {
        var (loan, first) = await WaitingAsync("+254739250001", house.NewCommand());
        await ChangeLockAsync("""UPDATE locks SET "Waiting" = NULL""", loan);
        await AssertVoidedByNextAsync(loan, first);
    }

    [Fact]
    public async Task A_code_whose_row_was_never_stored_is_voided()
    {
        var (loan, first) = await WaitingAsync("+254739250004", house.NewCommand());
        await ChangeLockAsync("DELETE FROM locks", loan);
        await AssertVoidedByNextAsync(loan, first);
    }

    [Fact]
    public async Task A_code_that_only_a_repeat_gave_out_is_voided()
    {
        var command = house.NewCommand();
        var (loan, first) = await WaitingAsync("+254739250002", command);
        await ChangeLockAsync("DELETE FROM locks", loan);
        Assert.Equal(first, await RequestAsync(loan, command));
        await AssertVoidedByNextAsync(loan, first);
    }

    [Fact]
    public async Task A_code_is_voided_although_another_repayment_was_confirmed_meanwhile()
    {
        var (loan, first) = await WaitingAsync("+254739250003", house.NewCommand());
        var proof = new string('c', 58) + "250003";
        var other = TextOf(await house.Admin.DataAsync($$"""
            mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", rail: BITCOIN,
              proof: "{{proof}}", amount: { amount: "100", currency: "KES" }) { key } }
            """), "addRepayment", "key");
        await house.SecondAdmin.DataAsync($$"""
            mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{other}}", proof: "{{proof}}") {
              status } }
            """);
        await AssertVoidedByNextAsync(loan, first);
    }

    private async Task<(string Loan, string Payment)> WaitingAsync(string phone, string command)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await house.AppliedAsync(borrower, person, "5000");
        await house.PaidOutAsync(borrower, loan);
        var payment = await RequestAsync(loan, command);
        await house.Node.BooksOf(new TenantId(house.Organization)).CaughtUpAsync();
        return (loan, payment);
    }

    private async Task<string> RequestAsync(string loan, string command) => TextOf(await house.Agent.DataAsync($$"""
        mutation { requestPaymentCode(commandId: "{{command}}", loanKey: "{{loan}}",
          amount: { amount: "100", currency: "KES" }) { key } }
        """), "requestPaymentCode", "key");

    private Task ChangeLockAsync(string change, string loan) => house.Gate.Get<AccountsStore>().WriteAsync(
        new Sql($"""{change} WHERE "Door" = @p1""", house.Gate.Get<AccountKeys>().Lookup("cash codes", loan)));

    private async Task AssertVoidedByNextAsync(string loan, string payment)
    {
        await RequestAsync(loan, house.NewCommand());
        var voided = await house.Node.Payments.Find(new TenantId(house.Organization), new PaymentKey(payment));
        Assert.Equal(Growr.Actors.Payments.PaymentStatus.Failed, voided!.Status);
    }
}
