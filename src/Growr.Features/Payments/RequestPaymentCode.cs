using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// Starts a repayment in cash. Count the cash before you call this. The borrower gets a code by text message, and sees
/// it under `myCodes`; an earlier code for the same loan stops working. RATE_LIMITED for a day after five codes that
/// were not confirmed. LIMIT_EXCEEDED for an agent who holds more than `agentCashMax`. A code lasts 15 minutes and
/// three tries, and covers at most 10 % more than the debt. After a restart of the node, repeat the request with the
/// same `commandId` to get it back.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the business date. Cash is entered
/// within 7 days. Not in the future, and not before the loan. With the day of a reversed payment of this borrower, its
/// cash is entered again: once, however old it is, and for the person who collected it. A larger amount
/// is your own cash, unless another admin has just requested the same.</param>
/// <param name="IsOfficeCash">For admins under the approval policy SOLE: true, their default, uses the cash box of the
/// office instead of their own.</param>
/// <param name="Guarantee">Number of the guarantee whose guarantor pays, up to what is `due`. The guarantor then gets
/// the code.</param>
/// <param name="IsUnusual">True if the amount is meant, even if `repaymentCheck` finds it unusual. Otherwise only
/// another admin can enter the code for such an amount.</param>
[ForRepaying, Essential, Undated, WithoutReceipt]
internal sealed record RequestPaymentCode(
    LoanKey LoanKey, Money Amount, DateOnly? ValueDate = null, bool? IsOfficeCash = null, int? Guarantee = null,
    bool IsUnusual = false) : Command<PaymentView>
{
    protected override async Task<PaymentView> RunAsync(Call call)
    {
        // Borrowers who asked for a code themselves could confirm money that nobody took.
        call.Needs(Scope.Any);
        var (loan, key) = (await call.LoanAsync(LoanKey), call.NewPayment());
        var (codes, made) = (call.Get<CashCodes>(), await call.Node.Payments.Find(call.Tenant, key));
        // The payment cannot compare this, because the node chooses the box for cash that is entered again.
        if (made?.Facts is { Reentry: null } facts && IsOfficeCash == !facts.IsOfficeCash)
            throw RefusedError.CommandReused;
        if (made is null && Guarantee is { } number
            && (await call.Get<Guarantors>().OfAsync(loan, number)).RefusalOf(Amount) is { } notDue)
            throw notDue;
        var replaces = made is null ? await FindReversedAsync(call, loan) : null;
        if (made is null && replaces is null)
            await call.Get<ICashLimit>().RequireRoomAsync(call);
        var isOfficeCash = made is null && await GoesToOfficeAsync(call, replaces);
        var isDoubted = made is null && !IsUnusual
            && await new CheckRepayment(LoanKey, Amount, Proof: null, ValueDate, Guarantee).FindAsync(call) is not null;
        CodeSent sent;
        using (var day = await call.Get<UndatedRepayments>().BeginAsync(call, key, ValueDate))
            sent = await (made is null
                ? codes.MakeAsync(call, LoanKey, key, () => RequestAsync(day))
                : RequestAsync(day));
        if (made is { Status: PaymentStatus.Pending })
            await codes.RepeatAsync(call, made.Facts.LoanKey, key);
        return await call.WaitingAsync(loan, key, sent);

        Task<CodeSent> RequestAsync(EntryDay day) => call.Node.Payments.RequestCashCode(
            call.IdOf(key), call.Command, call.User, LoanKey, loan.ProjectKey, Amount, day.Today, ValueDate,
            day.IsInDoubt, replaces, isOfficeCash, Guarantee, isDoubted);
    }

    // Cash that is entered again stays in the box that has it.
    private async Task<bool> GoesToOfficeAsync(Call call, ReversedCash? replaces)
    {
        var isWanted = IsOfficeCash ?? OfficeCash.IsOwnBox(call);
        if (isWanted)
            OfficeCash.RequireAccess(call);
        return replaces is null
            ? isWanted
            : await call.Node.Payments.Find(call.Tenant, replaces.Key) is { Facts: { IsOfficeCash: true } first }
                && (isWanted || Amount.MinorUnits <= first.Amount.MinorUnits);
    }

    private async Task<ReversedCash?> FindReversedAsync(Call call, LoanView loan)
    {
        // What an agent enters for today is the agent's own cash in any case.
        if (ValueDate is null && !call.May(Act.MoveLoans))
            return null;
        var lookup = call.Get<LoanLookup>();
        var loans = await lookup.BorrowerOfAsync(call.Tenant, loan) is { } borrower
            ? await lookup.LoansOfAsync(call.Tenant, borrower.Id)
            : [loan];
        var today = await call.TodayAsync();
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        var nearestFirst =
            from paid in loans.SelectMany(own => own.Payments)
            where paid.IsReversed
            orderby Math.Abs(paid.On.DayNumber - (ValueDate ?? today).DayNumber), paid.Amount != Amount
            select paid.PaymentKey;
        foreach (var key in nearestFirst)
            if (await call.Node.Payments.Find(call.Tenant, key) is { Facts.Rail: PaymentRail.Cash } cash
                && cash.Method is not (ConfirmationMethod.Sheet or ConfirmationMethod.TopUp or ConfirmationMethod.Moved)
                && ValueDates.IsSameCash(cash, dayOf(cash.AddedAt), ValueDate, today)
                && await call.Node.Entities.Query<ProofView>(new GetProof(ProofIds.OfReversedCash(call.Tenant, key)))
                    is null)
                return new(key, await KeepsCollectorAsync(call, cash) ? cash.Facts.By : call.User);
        return null;
    }

    // One person must not be able to charge another with more cash than that one has entered.
    private async Task<bool> KeepsCollectorAsync(Call call, PaymentView reversed)
    {
        if (Amount.MinorUnits <= reversed.Facts.Amount.MinorUnits)
            return true;
        if (!call.May(Act.MoveLoans))
            return false;
        if (call.Organization.ApprovalPolicy == ApprovalPolicy.Sole)
            return true;
        await call.Books.WholeAsync();
        var waiting = await Task.WhenAll(
            from row in call.Books.Read("payments").Rows(BookKeys.PaymentsOf(LoanKey))
            let entry = PaymentEntry.Of(row.Value)
            where entry.Status == PaymentStatus.Pending && entry.Amount == Amount
            select call.Node.Payments.Find(call.Tenant, entry.Key));
        return waiting.FirstOrDefault(payment => payment!.Facts.Reentry?.Replaces == reversed.Key) is { } first
            && await call.Get<UserAccounts>().FindAsync(first.Facts.Author())
                is not ({ Type: not UserType.OriginatorAdmin } or { Status: not UserStatus.Active })
            && (first.Facts.By == reversed.Facts.By
                || await call.Get<Approvals>().RefusalAsync(
                    call, FirstAct.At(first.Facts.Author(), first.AddedAt)) is null);
    }
}
