using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;

namespace Growr.Host.Tests.Features.Loans;

[Slow]
public sealed class ErasedCreditTests
{
    [Fact]
    public async Task Credit_of_an_erased_cash_borrower_is_paid_by_bank_and_needs_no_code()
    {
        await using var house = new WalletHouse();
        var office = await house.OfficeAsync("KES");
        var (lender, (loan, member)) = (office.Lender, await office.SignedAsync(6_000, new(PaymentRail.Cash)));
        var payout = await office.DoAsync(new AddDisbursement(loan));
        await office.DoAsync(new ConfirmDisbursement(payout.Key, await CodeAsync(payout)), lender.SecondAdmin);
        await office.DoAsync(new AddRepayment(loan, office.Of(9_000), PaymentRail.Bank, "TOO MUCH"));
        var refund = new AddReturn(loan, PaymentDirection.Refund, (await lender.LoanAsync(loan)).CreditBalance);
        var wrong = await office.DoAsync(refund);
        await office.DoAsync(new ConfirmReturn(wrong.Key, await CodeAsync(wrong)), lender.SecondAdmin);
        await lender.EraseAsync(member.Id);
        await office.DoAsync(new ReversePayment(wrong.Key, "It was never handed over.", EnteredWrongly: false));
        await office.DoAsync(
            new ReversePayment(wrong.Key, "It was never handed over.", EnteredWrongly: false), lender.SecondAdmin);

        var paid = await office.DoAsync(refund);
        await office.DoAsync(new ConfirmReturn(paid.Key, Proof: "CHEQUE 7"), lender.SecondAdmin);

        Assert.Equal((PaymentRail.Bank, office.Of(0)), (paid.Facts.Rail, (await lender.LoanAsync(loan)).CreditBalance));

        async Task<string> CodeAsync(PaymentView payment) =>
            (await office.AskAsync(new ListMyCodes(), member.Caller)).Single(one => one.Key == payment.Key.Value).Code;
    }

    // The reversal leaves the loan as a restore does that has lost its last payments.
    [Fact]
    public async Task Two_admins_enter_the_cash_of_an_erased_borrower_again_with_its_receipts()
    {
        await using var house = new WalletHouse();
        var office = await house.OfficeAsync("KES");
        var lender = office.Lender;
        var (loan, member) = await office.SignedAsync(6_000, new(PaymentRail.Bank, "0110223344"));
        var payout = await office.DoAsync(new AddDisbursement(loan));
        await office.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "PAYOUT 1"), lender.SecondAdmin);
        var payoff = (await lender.AskAsync(new GetPayoff(loan)))!.Amount;
        var repayment = new RequestPaymentCode(loan, payoff);
        var lost = await office.DoAsync(repayment);
        var unseen = await lender.RefusalAsync(new ConfirmRepayment(lost.Key, Proof: "RECEIPT 1"), lender.SecondAdmin);
        Assert.Contains("borrower's code", unseen.Message);
        await lender.ConfirmCashAsync(member, lost);
        var refund = new AddReturn(loan, PaymentDirection.Refund, office.Of(100), IsCash: true);
        Assert.Equal("isCash", (await lender.RefusalAsync(refund)).Field);
        await office.DoAsync(new EraseUser(member.Id));
        await lender.ReverseAsync(lost.Key);
        var cash = await lender.BalanceAsync(LedgerAccount.Cash);

        var taken = await office.DoAsync(repayment with { Amount = payoff + refund.Amount });
        await ConfirmAsync(new ConfirmRepayment(taken.Key, Proof: "RECEIPT 1"));
        await ConfirmAsync(new ConfirmReturn((await office.DoAsync(refund)).Key, Proof: "RECEIPT 2"));

        Assert.Equal(office.Of(0), (await lender.LoanAsync(loan)).CreditBalance);
        Assert.Equal(cash + payoff, await lender.BalanceAsync(LedgerAccount.Cash));

        async Task ConfirmAsync(Command<PaymentView> confirm)
        {
            Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(confirm)).Code);
            Assert.Equal(PaymentStatus.Confirmed, (await office.DoAsync(confirm, lender.SecondAdmin)).Status);
        }
    }
}
