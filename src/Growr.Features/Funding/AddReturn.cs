using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Gives cash-back, a deposit or credit back to the borrower, in the way the loan was paid out. If that was to somebody
/// else, or to a phone that the borrower may have lost since, or if the borrower is blocked, it is given in cash.
/// An erased borrower gets it by bank instead of cash, unless `isCash` is set. Credit and deposits get ILLEGAL_STATE
/// while the borrower owes money to a guarantor; `moveToLoan` pays that.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Direction">CASHBACK, DEPOSIT_RETURN or REFUND.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the business date of the
/// confirmation. Not in the future, and not before the loan.</param>
/// <param name="IsOfficeCash">For admins under the approval policy SOLE: true, their default, uses the cash box of the
/// office instead of their own.</param>
/// <param name="IsCash">For an erased borrower: true records cash from the office's cash box, such as a refund that a
/// restore has lost. Confirm it today, with the number of its receipt as the proof.</param>
/// <param name="Guarantee">Number of the guarantee whose `refund` this is. The guarantor gets it in cash, and gets the
/// code.</param>
/// <param name="IsTransfer">For a guarantor: true records a bank transfer instead, such as one to heirs. A second admin
/// confirms it with its reference. A guarantor who is blocked or erased always gets a transfer.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record AddReturn(
    LoanKey LoanKey, PaymentDirection Direction, Money Amount, DateOnly? ValueDate = null, bool? IsOfficeCash = null,
    bool IsCash = false, int? Guarantee = null, bool IsTransfer = false) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (loan, today, key) = (await call.LoanAsync(LoanKey), await call.TodayAsync(), call.NewPayment());
        var entry = new HandEntry.Outgoing(call.IdOf(key), loan, Direction);
        var payment = await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, key, loan, today));
        if (Direction == PaymentDirection.DepositReturn)
            await call.UseDepositsAsync(loan.ProjectKey);
        return payment;
    }

    private async Task<PaymentView> SendAsync(Call call, PaymentKey key, LoanView loan, DateOnly today)
    {
        var payments = call.Node.Payments;
        if (Guarantee is null && Direction != PaymentDirection.CashBack
            && await payments.Find(call.Tenant, key) is null)
            await call.Get<Guarantors>().RequireNoClaimsAsync(loan);
        if (Direction == PaymentDirection.DepositReturn && await payments.Find(call.Tenant, key) is null)
            await call.CheckDepositReturnAsync(loan, Amount);
        // A repeat says the same, also when the borrower's number has changed since.
        var to = await payments.Find(call.Tenant, key) is { Facts: var known }
            ? new PayoutTo(known.Rail, known.Target)
            : await (Guarantee is null ? TargetAsync(call, loan) : GuarantorTargetAsync(call, loan));
        var isOfficeCash = (IsOfficeCash ?? OfficeCash.IsOwnBox(call)) && to.Rail == PaymentRail.Cash
            && await payments.Find(call.Tenant, key) is null;
        if (isOfficeCash)
            OfficeCash.RequireAccess(call);
        await payments.Lapse(loan);
        if (to.Rail == PaymentRail.Cash)
            return await call.WaitingAsync(loan, key, await payments.AddCashReturn(
                call.IdOf(key), call.Command, call.User, Direction, LoanKey, loan.ProjectKey, Amount, today,
                PaymentAccess.NeedsChecker, ValueDate, isOfficeCash, Guarantee));
        var order = new PaymentCommands.AddReturn(
            call.IdOf(key), call.Command, call.User, Direction, LoanKey, loan.ProjectKey, to.Rail, to.Target, Amount,
            today, PaymentAccess.NeedsChecker, null);
        (await payments.Send(order with { ValueDate = ValueDate, Guarantee = Guarantee })).OrThrow();
        return await call.ShownAsync(key);
    }

    private async Task<PayoutTo> GuarantorTargetAsync(Call call, LoanView loan) =>
        new(await call.Get<Guarantors>().PersonAsync(loan, Guarantee) is { Status: UserStatus.Active } && !IsTransfer
            ? PaymentRail.Cash
            : PaymentRail.Bank);

    private async Task<PayoutTo> TargetAsync(Call call, LoanView loan) =>
        IsTransfer ? throw RefusedError.Invalid("isTransfer", "Leave this out: it is only for a guarantor's refund.")
        : !IsCash ? await call.Get<PayoutTargets>().BackAsync(call.Tenant, loan)
        : await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is null ? new PayoutTo(PaymentRail.Cash)
        : throw RefusedError.Invalid("isCash", "Leave this out: cash can be chosen only for an erased borrower.");
}
