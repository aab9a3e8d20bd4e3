using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>What makes a payment count: the borrower's code for cash, for the rest a proof from an admin.</summary>
internal sealed record Confirmation(
    PaymentKey Key, string? Code, string? Proof, DateOnly? ValueDate, Money? TransferTotal = null,
    bool ReusesReference = false, bool MayUseOfficeCash = false, int? BankAccount = null)
{
    /// <param name="call">Of who confirms.</param>
    /// <param name="isMeant">Payments of other directions are not found.</param>
    public async Task<PaymentView> SendAsync(Call call, Func<PaymentDirection, bool> isMeant)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        if (!isMeant(payment.Facts.Direction))
            throw RefusedError.NotFound("No such payment.");
        // A guarantor's cash is between her and the staff.
        if (payment.Facts.Guarantee is not null && call.Scope == Scope.Confirming)
            throw new RefusedError(Codes.Forbidden, "Your kind of account may not do this.");
        Input.Either(Code, Proof);
        if (Code is not null && ValueDate is not null)
            throw RefusedError.Invalid(
                "valueDate", "Leave this out: cash counts from the day that was named when its code was requested.");
        // No code reaches an erased borrower, so a second person checks the receipt instead.
        var isCashReceipt = Proof is not null && payment.Facts.Rail == PaymentRail.Cash
            && await call.Get<Guarantors>().PersonAsync(loan, payment.Facts.Guarantee) is null;
        if ((Code is not null || isCashReceipt) && TransferTotal is not null)
            throw RefusedError.Invalid("transferTotal", "Leave this out: cash is not a part of a transfer.");
        // A repayment has its account already.
        var isAtBank = Proof is not null
            && payment.Facts is { Rail: PaymentRail.Bank, Direction: not PaymentDirection.Repayment };
        var account = await call.BankAccountAsync(BankAccount, isAtBank, call.IdOf(Key));
        var approved = payment.Facts.NeedsChecker || isCashReceipt ? await ApproveAsync(call, payment, loan) : null;
        var isAlone = approved == Approved.Alone;
        // Saying that money arrived, without its borrower, is for those who may move loans.
        if (Code is null && Rights.RefusalOf(call.Caller.Role, Act.MoveLoans) is { } refusal)
            throw new RefusedError(refusal);
        var payee = await CashPayee.CheckAsync(call, payment, loan);
        var today = await call.TodayAsync();
        var entry = new HandEntry.PaymentConfirmation(call.IdOf(Key), payment, Proof)
        {
            TransferTotal = TransferTotal,
            NamedOn = ValueDate,
            Reuse = ReusesReference && Proof is not null && payment.Status == PaymentStatus.Pending
                ? Reuse.OfPayment(call.IdOf(Key), payment.Facts.Rail, Input.Words(Proof), payment.Facts.Net(),
                    TransferTotal, ValueDate ?? today)
                : null,
        };
        // A refusal is thrown inside, so that a reference which was shared for this entry is given back.
        await call.Get<HandEntries>().EnterAsync(call, entry, async () => Code is null
            ? (await ByProofAsync(call, today, isAlone, isCashReceipt, account)).OrThrow()
            : (await ByCodeAsync(call, payment.Facts, loan, today, isAlone)).OrThrow());
        call.Get<PendingCodes>().Forget(Key.Value);
        if (payee is { SetUpBy.IsEmpty: false })
            await call.Get<AdminAccounts>().ConfirmBorrowerAsync(payee);
        // Once: a repeat confirms nothing, and must not give another five codes.
        if (payment is { Facts.Direction: PaymentDirection.Repayment, Status: PaymentStatus.Pending })
            CashCodes.Forgive(call, loan.Key, Key);
        // Only the command that pays out, also when it is repeated after a crash.
        if (payment.Facts.Direction == PaymentDirection.Disbursement
            && (payment.Status == PaymentStatus.Pending
                || await call.Node.Entities.HasDone(call.IdOf(Key), call.Command)))
            await LatePayouts.CatchUpAsync(call, loan.Key);
        call.Books.Promise(call.IdOf(loan.Key), (await call.FindApplicationAsync(loan.Key))!.Version);
        return await call.ShownAsync(Key);
    }

    public static ApprovalRule RuleOf(PaymentFacts facts) =>
        facts.Direction == PaymentDirection.Repayment ? ApprovalRule.RecordingRepayment : ApprovalRule.RecordingPayout;

    public override string ToString() => $"confirmation of {Key}";

    // Borrowers and agents confirm cash with the borrower's code, whatever the policy is. But a member without a phone
    // mostly reads that code on the agent's.
    private static async Task<Approved?> ApproveAsync(Call call, PaymentView payment, LoanView loan)
    {
        if (payment is not { Status: PaymentStatus.Pending, Facts: var facts })
            return null;
        if (call.May(Act.MoveLoans))
            return await call.Get<Approvals>().RequireAsync(
                call, RuleOf(facts), FirstAct.At(facts.Author(), payment.AddedAt), facts.LoanKey);
        if (facts is { Direction: PaymentDirection.Repayment, Rail: PaymentRail.Cash, NeedsChecker: true })
            throw new RefusedError(Codes.Forbidden, "This amount is unusual, so an admin has to enter its code.");
        // The admin who ordered it can give the borrower or an agent a new PIN, and confirm in their name.
        if ((await call.Get<UserAccounts>().FindAsync(call.User))?.PinResetAt + PayoutHold.Length > call.Now)
            throw new RefusedError(Codes.Forbidden,
                "Your PIN or number was reset recently. Give the code to a second admin, who can confirm it.");
        return facts.Direction != PaymentDirection.Repayment
            && await call.Get<Guarantors>().PersonAsync(loan, facts.Guarantee) is { CardNumber: not null }
            ? throw new RefusedError(Codes.Forbidden, "Only an admin can confirm cash for a member without a phone.")
            : null;
    }

    private async Task<CommandReply> ByCodeAsync(
        Call call, PaymentFacts facts, LoanView loan, DateOnly today, bool isAlone) =>
        await call.Node.Payments.Confirm(
            call.IdOf(Key), call.Command, call.ActorAs(loan.UserDid), Input.Code(Code!, Codes.CodeInvalid),
            call.Scope == Scope.Confirming ? ConfirmationMethod.BorrowerCode : ConfirmationMethod.AgentCode, today,
            isAlone, await TakesOfficeCashAsync(call, facts.Amount));

    private async Task<bool> TakesOfficeCashAsync(Call call, Money amount) =>
        MayUseOfficeCash && call.Scope != Scope.Confirming
        && !(await (await CashMovements.ReadAsync(call)).OfAsync(call.User))
            .Any(cash => cash.Held.Currency == amount.Currency && cash.Held >= amount);

    private async Task<CommandReply> ByProofAsync(
        Call call, DateOnly today, bool isAlone, bool isCashReceipt, int? account)
    {
        var confirm = new PaymentCommands.ConfirmByProof(
            call.IdOf(Key), call.Command, call.User, Input.Words(Proof!), ConfirmationMethod.Checker);
        return await call.Node.Payments.Send(confirm with
        {
            On = today,
            ValueDate = ValueDate,
            TransferTotal = TransferTotal,
            IsAlone = isAlone,
            IsCashReceipt = isCashReceipt,
            BankAccount = account,
        });
    }
}
