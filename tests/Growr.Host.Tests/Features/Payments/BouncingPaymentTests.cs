using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Imports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>What one admin cannot do on the day of a cheque.</summary>
public sealed class BouncingPaymentTests(LendingHouse house)
{
    private Lender _lender = null!;
    private Member _member = null!;
    private LoanKey _loan;

    [Fact]
    public async Task A_refund_of_a_cheque_takes_a_second_admin_beside_the_borrowers_code()
    {
        await LendAsync("20000", interest: "600");
        await _lender.DoAsync(new AddRepayment(_loan, Kes("56000"), PaymentRail.Bank, "CHEQUE 1", IsUnusual: true));
        var confirm = await OrderRefundAsync("35400");

        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(confirm, _lender.Agent.Caller)).Code);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(confirm, _member.Caller)).Code);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(confirm)).Code);
        Assert.Equal(Kes("35400"), (await _lender.LoanAsync(_loan)).CreditBalance);
        Assert.Equal(PaymentStatus.Confirmed, (await _lender.DoAsync(confirm, _lender.SecondAdmin)).Status);
    }

    [Fact]
    public async Task An_agent_refunds_cash_that_was_too_much()
    {
        await LendAsync("20000", interest: "600");
        await _lender.ConfirmCashAsync(_member, await _lender.DoAsync(new RequestPaymentCode(_loan, Kes("21000"))));

        var refund = await _lender.DoAsync(await OrderRefundAsync("400"), _lender.Agent.Caller);

        Assert.Equal(PaymentStatus.Confirmed, refund.Status);
    }

    [Fact]
    public async Task An_erasure_waits_for_a_second_admin_and_its_repeat_then_gets_the_receipt()
    {
        await PayByChequeAsync();
        Task<ErasureReceipt> EraseAsync() => house.Gate.DoAsync(_lender.Admin, "erase-1", new EraseUser(_member.Id));

        Assert.Equal(Codes.IllegalState, (await Assert.ThrowsAsync<RefusedError>(EraseAsync)).Refusal.Code);
        Assert.Equal(UserStatus.Active, await StatusAsync());
        var confirm = await _lender.ConfirmationAsync();
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(confirm)).Code);
        await _lender.DoAsync(confirm, _lender.SecondAdmin);

        Assert.Equal(UserStatus.Erased, await StatusAsync());
        Assert.Equal(_member.Id, (await EraseAsync()).UserId);
    }

    [Fact]
    public async Task An_erasure_that_the_borrower_has_taken_back_cannot_be_approved()
    {
        await PayByChequeAsync();
        await _lender.RefusalAsync(new EraseUser(_member.Id));
        await _lender.DoAsync(new WithdrawErasure(), _member.Caller);

        var refusal = await _lender.RefusalAsync(await _lender.ConfirmationAsync(), _lender.SecondAdmin);

        Assert.Equal((Codes.Conflict, UserStatus.Active), (refusal.Code, await StatusAsync()));
    }

    private async Task<UserStatus> StatusAsync() =>
        (await house.Gate.Get<UserAccounts>().FindAsync(_member.Id))!.Status;

    private async Task PayByChequeAsync()
    {
        await LendAsync("45000", interest: "0");
        await _lender.DoAsync(new AddRepayment(_loan, Kes("45000"), PaymentRail.Bank, "CHEQUE 2", IsUnusual: true));
    }

    private async Task<ConfirmReturn> OrderRefundAsync(string amount)
    {
        var refund = await _lender.DoAsync(new AddReturn(_loan, PaymentDirection.Refund, Kes(amount)));
        var codes = await _lender.AskAsync(new ListMyCodes(), _member.Caller);
        return new(refund.Key, codes.Single(one => one.Key == refund.Key.Value).Code);
    }

    // An imported loan has exactly this debt, and its refunds are in cash.
    private async Task LendAsync(string principal, string interest)
    {
        _lender = await FoundAsync(house.Gate, number: NextNumber());
        _member = await _lender.BorrowerAsync();
        var today = await house.Node.TodayAsync(_lender.Tenant);
        var list = "Phone,Loan No,Loan amount,Date issued,Term,Principal owed,Interest owed,Next due date\n"
            + $"{_member.Phone},LN-1,{principal},{today.AddDays(-20):O},3,{principal},{interest},{today.AddDays(9):O}";
        var form = ImportForm.Of(_ => null) with { IsDryRun = false, ProjectKey = _lender.Project, On = today };
        await _lender.ImportLoansAsync(list, form);
        _loan = house.Gate.Get<LoanLookup>().ImportedKeyOf(_lender.Tenant, "LN-1")!.Value;
    }
}
