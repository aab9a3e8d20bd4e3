using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Node.Documents;

namespace Growr.Features.Documents;

/// <summary>
/// What a borrower got, paid and still has to pay on one loan. Nobody signs it, so it has the words, numbers and
/// formats of the pages.
/// </summary>
internal sealed class AccountStatement(Words words, Organization lender, LoanView loan, DateOnly today)
{
    /// <summary>Null once the borrower is erased.</summary>
    public string? Borrower { get; init; }

    public string? MemberNumber { get; init; }

    public required string LoanNumber { get; init; }

    public required string Project { get; init; }

    /// <summary>For a top-up that was paid out: what was kept back, for which loan, and the rest.</summary>
    public (Money Payoff, string Number, Money PaidOut)? Settled { get; init; }

    /// <summary>Everything that changed what is owed, oldest first.</summary>
    public IReadOnlyList<AccountMovement> Movements { get; init; } = [];

    public SignableDocument Write(DateTimeOffset at)
    {
        var pdf = new PdfDocument(new PdfLetters()) { IsSandbox = lender.IsSandbox };
        pdf.Heading(lender.LegalName);
        if ((lender.PublicProfile?.ContactLine() ?? lender.HelpContact) is { } contact)
            pdf.Paragraph(contact);
        pdf.Title(words["Statement of account"]);
        pdf.Row(words["Day"], words.Of(today));
        pdf.Row(words["Borrower"], Borrower ?? words["Name erased"]);
        if (MemberNumber is not null)
            pdf.Row(words["Member number"], MemberNumber);
        pdf.Row(words["Loan number"], LoanNumber);
        pdf.Row(words["Project"], Project);
        pdf.Row(words["Amount"], words.Of(loan.ContractAmount));
        pdf.Heading(words["Left to repay: {0}", loan.OutstandingAmount]);
        foreach (var line in Standing())
            pdf.Paragraph(line);
        if (Movements.Count > 0)
            AddMovements(pdf);
        pdf.Paragraph(words["Is something wrong here? Tell your agent or the office, and bring your receipts."]);
        var content = pdf.Write($"{words["Statement of account"]} {LoanNumber}", at);
        return new SignableDocument($"Statement of account {loan.Key}", content);
    }

    private IEnumerable<string> Standing()
    {
        if (loan.Disbursement is null)
            yield return loan.Opening is null
                ? words["The loan was not paid out. Nothing is owed."]
                : words["This loan was entered by mistake. Nothing is owed on it."];
        if (Settled is var (payoff, number, rest))
            yield return words["{0} are kept back to settle loan {1}, so {2} are paid out.", payoff, number, rest];
        if (loan.OwedToGuarantors().IsPositive)
            yield return words["You owe your guarantors {0}. Pay it to us after the loan.", loan.OwedToGuarantors()];
        else if (loan.Status == LoanStatus.Repaid)
            yield return words["The loan is repaid. Thank you."];
        if (loan.WrittenOffOn is { } on)
            yield return words["Written off on {0}", on];
        if (loan.Lowered is { } lowered)
            yield return words["We have lowered your debt by {0}: it was more than your agreement allows.", lowered];
        if (loan is { DisbursementFee.IsPositive: true, Disbursement: not null, Opening: null })
            yield return loan.Terms.FeeMode == FeeMode.Deduct
                ? words["A fee of {0} was deducted from the payout.", loan.DisbursementFee]
                : words["A fee of {0} is part of the total to repay.", loan.DisbursementFee];
        if (loan is { Charges: { } charges, Disbursement: not null })
            yield return words["{0} of tax and {1} for insurance were deducted from the payout.",
                charges.SumOf(loan.ContractAmount.Currency, ChargeKind.Tax),
                charges.SumOf(loan.ContractAmount.Currency, ChargeKind.Insurance)];
        if (loan.PremiumRefund is { } refund)
            yield return words["The loan was settled early, so {0} of its insurance is refunded.", refund];
        if (loan.OwnCredit().IsPositive && loan.PremiumRefund is not null)
            yield return words["We owe you {0}. Ask the office for it.", loan.OwnCredit()];
        else if (loan.OwnCredit().IsPositive)
            yield return words["You have paid {0} more than was owed. It is yours.", loan.OwnCredit()];
        if (loan.RiskDeposit.IsPositive)
            yield return words["We keep a deposit of {0} for you.", loan.RiskDeposit];
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted))
            yield break;
        if (loan.DaysPastDue > 0)
            yield return words["You are late by {0}.", words.Count(loan.DaysPastDue, "{0} day", "{0} days")];
        if (loan.Schedule.FirstOrDefault(line => line.Due >= today && line.Unpaid().IsPositive) is { } next)
            yield return words["Next payment: {0} on {1}.", next.Unpaid(), next.Due];
    }

    private void AddMovements(PdfDocument pdf)
    {
        var balance = Money.Zero(loan.OutstandingAmount.Currency);
        var rows = new List<string[]>();
        var movements = KeptMoney.WithOwedAgain(Movements, loan).ToList();
        var wasBelowZero = false;
        foreach (var movement in movements)
        {
            balance += movement.Change;
            wasBelowZero |= balance.IsNegative;
            rows.Add(RowOf(movement, balance));
        }
        // Paying early lowers the interest, and paying late raises it. The loan counts it again at each payment.
        var recounted = loan.OutstandingAmount - balance;
        var recountedOn = loan.Status == LoanStatus.Repaid && Movements is [.., var last] ? last.On : today;
        if (!recounted.IsZero)
            rows.Add(RowOf(new(recountedOn, MovementKind.Recounted, recounted, recounted), loan.OutstandingAmount));
        pdf.Heading(words["What happened, in {0}", balance.Currency]);
        string[] head =
        [
            words["Day and receipt"], words["Amount"], words["Principal"], words["Interest"], words["Fees"],
            words["Kept"], words["Left to repay"],
        ];
        pdf.Figures(head, rows, hasTotal: false);
        pdf.Paragraph(words["What is left includes the agreed interest and fees. Fees include late charges."]);
        if (Movements.Any(movement => movement.Other?.IsPositive == true))
            pdf.Paragraph(Movements.Any(movement => movement.Kind == MovementKind.GuarantorPayment)
                ? words["Money that we keep goes to your guarantors first. The rest is yours."]
                : words["Money that we keep for you is a deposit, or more than was owed."]);
        if (movements.Exists(movement => movement.Kind == MovementKind.OwedAgain))
            pdf.Paragraph(
                words["Money that we paid back to you or a guarantor is owed again if a payment no longer counts."]);
        if (wasBelowZero)
            pdf.Paragraph(words["The total is below zero only until a later line adds a bounced payment or interest."]);
        if (!recounted.IsZero)
            pdf.Paragraph(words["Interest is recounted after an early or late payment, a new plan or a write-off."]);
    }

    private string[] RowOf(AccountMovement movement, Money balance) =>
    [
        $"{words.Of(movement.On)} · {movement.Receipt} {NameOf(movement)}", words.Number(movement.Amount),
        Part(movement.Principal), Part(movement.Interest), Part(movement.Charges), Part(movement.Other),
        balance.IsZero ? "0" : words.Number(balance),
    ];

    private string Part(Money? part) => part is { IsZero: false } ? words.Number(part) : "";

    private string NameOf(AccountMovement movement) => (movement.Kind, movement.Side) switch
    {
        (MovementKind.Repayment, OtherSide.TopUp) => words["Kept back from a top-up"],
        (MovementKind.Repayment, OtherSide.HeldMoney) => words["Paid from money that we held"],
        (MovementKind.Repayment, OtherSide.OtherLoan) => words["Moved from another loan"],
        (MovementKind.Repayment, OtherSide.Deposit) => words["Paid from your deposit"],
        (MovementKind.Repayment, OtherSide.GuaranteedLoan) => words["Paid from your refund as a guarantor"],
        (MovementKind.Refund, not OtherSide.Person) => words["Moved to another loan"],
        (MovementKind.DepositReturn, not OtherSide.Person) => words["Taken from your deposit"],
        _ => NameOf(movement.Kind),
    };

    private string NameOf(MovementKind kind) => kind switch
    {
        MovementKind.Opening => words["Brought forward"],
        MovementKind.Payout => words["Payout"],
        MovementKind.Repayment => words["Repayment"],
        MovementKind.LateCharge => words["Late charge"],
        MovementKind.CashBack => words["Cash back"],
        MovementKind.DepositReturn => words["Deposit return"],
        MovementKind.Refund => words["Refund"],
        MovementKind.Bounce => words["Payment that bounced"],
        MovementKind.BounceFee => words["Bounce fee"],
        MovementKind.GuarantorPayment => words["Paid by a guarantor"],
        MovementKind.GuarantorRefund => words["Paid back to a guarantor"],
        MovementKind.OwedAgain => words["Paid back and owed again"],
        MovementKind.OwedAgainPaid => words["Used for what was owed again"],
        MovementKind.Lowered => words["Lowered"],
        MovementKind.Waived => words["Waived"],
        _ => words["Recounted"],
    };
}
