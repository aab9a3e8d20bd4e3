using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Starts a repayment in cash. Count the cash before you call this. The borrower gets a code by text message, and sees
/// it under `myCodes`; an earlier code for the same loan stops working. RATE_LIMITED for a day after five codes that
/// were not confirmed.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the business date. Cash is entered
/// within 7 days. Not in the future, and not before the loan.</param>
[ForRepaying, Essential, Undated]
internal sealed record RequestPaymentCode(LoanKey LoanKey, Money Amount, DateOnly? ValueDate = null)
    : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        // Borrowers who asked for a code themselves could confirm money that nobody took.
        call.Needs(Scope.Any);
        var (loan, key) = (await call.LoanAsync(LoanKey), call.NewPayment());
        var (codes, made) = (call.Get<CashCodes>(), await call.Node.Payments.Find(call.Tenant, key));
        var sent = await call.Get<UndatedRepayments>().EnterAsync(call, key, ValueDate, (today, isInDoubt) =>
            made is null
                ? codes.MakeAsync(call, LoanKey, key, () => RequestAsync(today, isInDoubt))
                : RequestAsync(today, isInDoubt));
        if (made is { Status: PaymentStatus.Pending })
            await codes.RepeatAsync(call, made.Facts.LoanKey, key);
        return await call.WaitingAsync(loan, key, sent);

        Task<CodeSent> RequestAsync(DateOnly today, bool isInDoubt) => call.Node.Payments.RequestCashCode(
            call.IdOf(key), call.Command, call.User, LoanKey, loan.ProjectKey, Amount, today, ValueDate, isInDoubt);
    }
}
