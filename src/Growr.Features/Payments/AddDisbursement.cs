using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Pays out a signed loan. For cash, the borrower gets a code by text message, and sees it under `myCodes`.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the business date of the
/// confirmation, or the day of a `misenteredPayout`. Not in the future, and not before the loan.</param>
/// <param name="Settles">For a top-up: a running loan of the same borrower, and the one that its agreement names, if
/// any. Its payoff is kept back and repays it, and only the difference is sent. If it is late or at risk, the new loan
/// counts as rescheduled. For a loan with `isTopUp`, the default is the named or the only running loan. After a
/// `misenteredPayout`, it is the loan which that one settled; null settles none.</param>
/// <param name="WasNeverPaid">For a loan with a `misenteredPayout`: true states that the borrower never got that money.
/// Otherwise this payout only records it again, and `sendPayout` is refused.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.RecordPayouts), OnRepeat(Repeat.RunAgain)]
internal sealed record AddDisbursement(
    LoanKey LoanKey, DateOnly? ValueDate = null, LoanKey? Settles = null, bool WasNeverPaid = false)
    : Command<PaymentView>
{
    /// <summary>A withdrawal that a page enters next. The payout is refused if that would be.</summary>
    internal WithdrawCash? CashFrom { get; init; }

    protected override async Task<PaymentView> RunAsync(Call call)
    {
        var (loan, today, key) = (await call.LoanAsync(LoanKey), await call.TodayAsync(), call.NewPayment());
        var entry = new HandEntry.Outgoing(call.IdOf(key), loan, PaymentDirection.Disbursement) { NamedOn = ValueDate };
        var payout = await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, key, loan, today));
        if (payout.Status == PaymentStatus.Pending)
            await call.Get<Guarantors>().UseRoomAsync(loan);
        return payout;
    }

    private async Task<PaymentView> SendAsync(Call call, PaymentKey key, LoanView loan, DateOnly today)
    {
        var (payments, to) = (call.Node.Payments, loan.PayoutTo);
        if (WasNeverPaid && await payments.Find(call.Tenant, key) is null)
            CheckNeverPaid(loan);
        if (loan.Status == LoanStatus.Approved && (loan.MisenteredPayout is null || WasNeverPaid)
            && await payments.Find(call.Tenant, key) is null
            && await call.Get<PayoutObstacles>().OfLoanAsync(loan) is { } obstacle)
            throw new RefusedError(obstacle);
        if (CashFrom is not null && await payments.Find(call.Tenant, key) is null)
            await CashFrom.RequirePossibleAsync(call);
        var wrong = WasNeverPaid ? null : loan.MisenteredPayout;
        var named = wrong is not null && IsOmitted("settles")
            ? (await payments.Find(call.Tenant, wrong.PaymentKey))!.Facts.Settles?.LoanKey
            : Settles;
        var settles = (named is not null || loan is { IsTopUp: true, Status: LoanStatus.Approved })
            && await payments.Find(call.Tenant, key) is null
            && await (this with { Settles = named }).EarlierAsync(call, loan) is { } earlier
            ? await SettlementAsync(call, loan, earlier, ValueDate ?? wrong?.On ?? today)
            : null;
        await payments.Lapse(loan);
        var charges = loan.Charges?.SumOf(loan.PayoutAmount.Currency);
        if (to.Rail == PaymentRail.Cash)
            return await call.WaitingAsync(loan, key, await payments.AddCashDisbursement(
                call.IdOf(key), call.Command, call.User, LoanKey, loan.ProjectKey, loan.PayoutAmount, today,
                PaymentAccess.NeedsChecker, ValueDate, settles, WasNeverPaid, charges, wrong?.On));
        var order = new PaymentCommands.AddDisbursement(
            call.IdOf(key), call.Command, call.User, LoanKey, loan.ProjectKey, to.Rail, to.Target, loan.PayoutAmount,
            today, PaymentAccess.NeedsChecker, CodeHash: null)
        {
            Charges = charges,
            WrongEntryOn = wrong?.On,
        };
        (await payments.Send(order with { ValueDate = ValueDate, Settles = settles, WasNeverPaid = WasNeverPaid }))
            .OrThrow();
        return await call.ShownAsync(key);
    }

    private void CheckNeverPaid(LoanView loan)
    {
        if (loan.MisenteredPayout is null)
            throw RefusedError.Invalid("wasNeverPaid", "Leave this out: the loan has no wrongly entered payout.");
        if (ValueDate is not null)
            throw RefusedError.Invalid("valueDate", "Leave the day out: this money has not been paid yet.");
    }

    /// <returns>Null if the borrower has repaid everything since the application.</returns>
    private async Task<LoanView?> EarlierAsync(Call call, LoanView loan)
    {
        if (loan.Settles is { } agreed && (Settles ?? agreed.LoanKey) != agreed.LoanKey)
            throw RefusedError.Invalid("settles", "The borrower's agreement does not say that this loan is settled. "
                + "Pay out as agreed, or let the borrower apply for a top-up of that loan.");
        if (loan.Settles is { LoanKey: var named })
            return await call.FindAnyLoanAsync(named) switch
            {
                { Status: LoanStatus.Disbursed or LoanStatus.Defaulted } earlier => earlier,
                { Status: LoanStatus.WrittenOff, OutstandingAmount.IsPositive: true } => throw NotRunning,
                _ => null,
            };

        var lookup = call.Get<LoanLookup>();
        var loans = await lookup.BorrowerOfAsync(call.Tenant, loan) is { } borrower
            ? await lookup.LoansOfAsync(call.Tenant, borrower.Id)
            : [];
        var running = loans.Where(own => own.Status is LoanStatus.Disbursed or LoanStatus.Defaulted);
        return running.Where(own => Settles is null || own.Key == Settles).ToList() switch
        {
            [var only] => only,
            [] when Settles is null => null,
            _ => throw RefusedError.Invalid("settles", "Name the running loan of this borrower that is to be settled."),
        };
    }

    private async Task<Settlement> SettlementAsync(Call call, LoanView loan, LoanView earlier, DateOnly on)
    {
        if (ValueDates.Fault(on, await call.TodayAsync()) is { } fault)
            throw new RefusedError(fault);
        var topUps = call.Get<LateTopUps>();
        // The difference has left already, so it stays the same on another day.
        if (!WasNeverPaid && await topUps.KeptBeforeAsync(loan, earlier.Key) is { } kept)
            return kept;
        if (await topUps.ObstacleAsync(call.Tenant, loan.ProjectKey, earlier.Key, on) is { } obstacle)
            throw new RefusedError(obstacle);
        return await call.Node.Entities.Query<TopUpRisk>(new LoanQueries.GetTopUpRisk(call.IdOf(earlier.Key), on))
            is { Payoff: { IsPositive: true } payoff }
            ? new(earlier.Key, earlier.ProjectKey, Settlement.AmountOf(payoff, loan.PayoutTo.Rail)) { QuotedOn = on }
            : throw NotRunning;
    }

    private static RefusedError NotRunning =>
        RefusedError.Invalid("settles", "The loan that this payout settles was not running on that day.");
}
