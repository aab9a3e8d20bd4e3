using Growr.Actors.Payments;
using Growr.Features.Core.Wording;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Paying;
using Growr.Web.Portals.Office.Spending;

namespace Growr.Web.Portals.Office.Lending;

/// <summary>Takes the forms of a loan's page that are about payments, and says what came of each.</summary>
internal sealed class PaymentForms(OfficePage page, LoanRow row, SentForm form)
{
    /// <summary>Tells the next page which payment has just been booked.</summary>
    public const string ReceiptNote = "receipt";

    /// <summary>Tells it the code of the link that has just been made.</summary>
    public const string LinkNote = "link";

    /// <summary>Null unless the amount of a repayment needs a tick.</summary>
    public UnusualAmount? Unusual { get; private set; }

    public static string TickOf(UnusualAmount unusual) =>
        unusual.Doubt == AmountDoubt.AboveOwed ? "aboveOwed" : "unusual";

    /// <returns>Null for a form of another kind.</returns>
    public Task? Take() => form.Kind switch
    {
        "payout" or "topUp" => PayOutAsync(),
        "cash" => TakeCashAsync(),
        "transfer" => TakeTransferAsync(),
        "link" => LinkAsync(),
        "refund" => ReturnAsync(PaymentDirection.Refund),
        "moveCredit" => DoAsync(
            new MoveToLoan(new(form.Id("loanKey")), Amount, FromLoanKey: Key), T["The overpayment is moved."]),
        "cashBack" => ReturnAsync(PaymentDirection.CashBack),
        "returnDeposit" when form.Has("loanKey") => DoAsync(
            new MoveToLoan(new(form.Id("loanKey")), Amount, FromLoanKey: Key, IsDeposit: true),
            T["The deposit is kept for the guarantors."]),
        "returnDeposit" => ReturnAsync(PaymentDirection.DepositReturn),
        "confirm" => ConfirmAsync(),
        "fail" => DoAsync(new FailPayment(new(form.Key), form.Text("reason"))),
        "withdraw" => DoAsync(new WithdrawPaymentCode(new(form.Key))),
        "send" => SendFields.SendAsync(Visit, form, new(form.Key)),
        "paid" or "unpaid" or "seen" => SettleAsync(),
        "reverse" => ReverseAsync(),
        "keep" => DoAsync(
            new RejectReversal(new(form.Key), form.Optional("requestId")), T["The payment stays posted."]),
        _ => null,
    };

    private Visit Visit => page.Visit;

    private Words T => Visit.Words;

    private LoanKey Key => row.Loan.Key;

    private Money Amount => form.Amount("amount", row.Loan.ContractAmount.Currency);

    private Money? TransferTotal =>
        form.Optional("transferTotal") is null ? null : form.Amount("transferTotal", row.Loan.ContractAmount.Currency);

    private LoanKey? Settles => form.Optional("settles") is null ? null : new(form.Id("settles"));

    private DateOnly? ValueDate => form.Optional("valueDate") is null ? null : form.Day("valueDate");

    private async Task PayOutAsync()
    {
        var payout = form["wasNeverPaid"] == "yes"
            ? new AddDisbursement(Key, Settles: Settles, WasNeverPaid: true)
            : new AddDisbursement(Key, form.Has("valueDate") ? form.Day("valueDate") : null, Settles);
        var withdrawal = CashSource.WithdrawalIn(Visit, form, row.Loan.PayoutAmount);
        var payment = await Visit.DoAsync(payout with { CashFrom = withdrawal });
        if (withdrawal is not null)
            await Visit.DoAsync(withdrawal);
        await TellAsync(payment);
    }

    private Task ReturnAsync(PaymentDirection direction) => DoAsync(
        new AddReturn(Key, direction, Amount, IsCash: form["isCash"] == "yes"));

    private async Task TakeCashAsync()
    {
        await AskAsync(proof: null);
        await DoAsync(new RequestPaymentCode(Key, Amount, ValueDate, IsUnusual: Unusual is not null));
    }

    private async Task TakeTransferAsync()
    {
        var entry = new AddRepayment(Key, Amount, form.Choice<PaymentRail>("rail"), form.Text("proof"),
            form.Day("valueDate"), form["isSeparate"] == "yes", ReusesReference: Parts.ReuseTick.IsSet(form),
            BankAccount: Parts.BankAccountChoice.In(form));
        await AskAsync(entry.Proof);
        await DoAsync(entry with { IsUnusual = Unusual is not null });
    }

    private async Task AskAsync(string? proof)
    {
        Unusual = await Visit.AskAsync(new CheckRepayment(Key, Amount, proof, ValueDate));
        RequireTick(T, form, Amount, Unusual);
    }

    /// <summary>A tick counts only for the amount that was asked about.</summary>
    public static void RequireTick(Words T, SentForm form, Money amount, UnusualAmount? unusual)
    {
        if (unusual is not null && (form[TickOf(unusual)] != "yes" || form["asked"] != form["amount"]))
            throw RefusedError.Invalid("amount", QuestionOf(T, amount, unusual));
    }

    public static string QuestionOf(Words T, Money amount, UnusualAmount unusual) => unusual.Doubt switch
    {
        AmountDoubt.AboveOwed => T[
            "{0} is more than the {1} that settle this loan. Correct the amount, or tick the box.",
            amount, unusual.Compared],
        AmountDoubt.Repeated => T[
            "{0} is already posted for this day. If this is another payment, tick the box.", amount],
        AmountDoubt.AboveCapital => T[
            "{0} is more than the {1} that we have for payouts. Correct the amount, or tick the box.",
            amount, unusual.Compared],
        AmountDoubt.AboveBalance => T[
            "{0} is more than the {1} in this account. Correct the amount, or tick the box.",
            amount, unusual.Compared],
        _ => T[
            "{0} is much more than the {1} that we expect. Correct the amount, or tick the box.",
            amount, unusual.Compared],
    };

    private async Task ConfirmAsync() => await TellAsync(form.Has("proof")
        ? await page.ConfirmAsync(new(form.Key), null, form.Text("proof"), ValueDate, transferTotal: TransferTotal)
        : await page.ConfirmAsync(new(form.Key), form.Text("code"), null, null));

    private async Task LinkAsync()
    {
        var link = await Visit.DoAsync(new CreatePayLink(Key, Amount, Send: true));
        Visit.Notes.Leave(LinkNote, Visit.Path, link.Code);
        Visit.Done(said: link.IsSent
            ? T["The link is on its way by text message."]
            : T["No text message can be sent. Pass on the link below yourself."]);
    }

    private async Task SettleAsync() => Visit.Done(said: page.SaidOf(await page.SettlePayoutAsync(form)));

    private async Task ReverseAsync()
    {
        var reversal = await Visit.DoAsync(new ReversePayment(new(form.Id("key")), form.Text("reason"),
            form.YesOrNo("enteredWrongly"), form.OptionalDay("valueDate"), form.Optional("requestId")));
        if (reversal.WaitsForSecondPerson)
            Visit.Done(said: Visit.Proposed);
        else
            await TellAsync(reversal.Payment);
    }

    private async Task DoAsync<TAnswer>(Command<TAnswer> command, string said)
    {
        await Visit.DoAsync(command);
        Visit.Done(said: said);
    }

    private async Task DoAsync(Command<PaymentView> command) => await TellAsync(await Visit.DoAsync(command));

    private async Task TellAsync(PaymentView payment)
    {
        var (facts, loan) = (payment.Facts, await Visit.AskAsync(new GetLoan(Key)) ?? row.Loan);
        if (payment.Status == PaymentStatus.Confirmed)
            Visit.Notes.Leave(ReceiptNote, Visit.Path, payment.Key.Value);
        var earlier = facts.Settles is { } kept ? await Visit.AskAsync(new GetLoan(kept.LoanKey)) : null;
        Visit.Done(said: payment.Status switch
        {
            _ when payment.AwaitsDate() =>
                T["The payment is stored, and will be posted once today's date is confirmed."],
            PaymentStatus.Pending when row.BorrowerId is null && facts.Rail == PaymentRail.Cash => Visit.Proposed,
            PaymentStatus.Pending when facts.NeedsChecker && Visit.DecidesAlone => facts.Rail == PaymentRail.Cash
                ? facts.Direction is PaymentDirection.Disbursement or PaymentDirection.Repayment
                    ? T["The borrower confirms it on their phone, or tells you the code."]
                    : T["Now ask the borrower for the code."]
                : Visit.Proposed,
            PaymentStatus.Pending when facts.NeedsChecker => T["{0} now waits for a second person.", facts.Net()],
            PaymentStatus.Pending => T["Now ask the borrower for the code."],
            PaymentStatus.Confirmed when facts.IsFromOffice =>
                T["{0} was paid back from the cash box of the office.", facts.Amount],
            PaymentStatus.Confirmed when facts.Guarantee is not null => facts.Direction == PaymentDirection.Repayment
                ? T["The guarantor's payment of {0} is posted.", facts.Amount]
                : T["{0} was paid back to the guarantor.", facts.Amount],
            PaymentStatus.Confirmed when facts.Direction == PaymentDirection.Repayment =>
                $"{T["Posted {0} for {1}.", facts.Amount, row.Borrower]} {DebtWords.Left(T, loan)}",
            PaymentStatus.Confirmed when earlier is { OutstandingAmount.IsPositive: true } =>
                T["{0} was paid to {1}.", facts.Net(), row.Borrower] + " "
                + T["The earlier loan still owes {0}. Tell the borrower, or waive it.", earlier.OutstandingAmount],
            PaymentStatus.Confirmed => T["{0} was paid to {1}.", facts.Net(), row.Borrower],
            PaymentStatus.Reversed => T["The payment of {0} is reversed.", facts.Amount],
            _ => T["The payment of {0} is stopped, and nothing is posted.", facts.Amount],
        });
    }
}
