using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;

namespace Growr.Features.Documents;

/// <summary>What a borrower got, paid and still has to pay on one loan, in words that everybody knows.</summary>
internal static class AccountStatement
{
    /// <param name="lender">The organization.</param>
    /// <param name="borrower">The borrower's name; null once it is erased.</param>
    /// <param name="project">Name of the project.</param>
    /// <param name="loan">As it stands.</param>
    /// <param name="movements">Everything that changed what is owed, oldest first.</param>
    /// <param name="at">When the statement is made.</param>
    /// <param name="today">The organization's day.</param>
    public static SignableDocument Of(
        Organization lender,
        string? borrower,
        string project,
        LoanView loan,
        IReadOnlyList<AccountMovement> movements,
        DateTimeOffset at,
        DateOnly today
    )
    {
        var isLatin = PdfDocument.IsLatin($"{lender.LegalName}{lender.Name}{borrower}{project}");
        var pdf = new PdfDocument(isLatin ? null : new PdfLetters()) { IsSandbox = lender.IsSandbox };
        pdf.Title("Statement of account");
        pdf.Row("For", borrower ?? "The borrower");
        pdf.Row("From", lender.LegalName);
        pdf.Row("Loan", $"{loan.ContractAmount} for {project}");
        pdf.Row("Loan number", loan.Key.Value);
        pdf.Row("Date of this statement", LoanAgreement.Day(today));
        pdf.Heading($"Still to pay: {loan.OutstandingAmount}");
        foreach (var line in Standing(loan, today))
            pdf.Paragraph(line);
        if (movements.Count > 0)
            Table(pdf, movements, loan.OutstandingAmount);
        pdf.Paragraph("Is something wrong here? Tell the person who visits you, or the office. Bring your receipts.");
        var title = $"Statement of account {loan.Key}";
        return new SignableDocument(title, pdf.Write(title, at));
    }

    private static IEnumerable<string> Standing(LoanView loan, DateOnly today)
    {
        if (loan.Disbursement is null)
            yield return loan.Opening is null
                ? "The loan was not paid out. Nothing is owed."
                : "This loan was entered by mistake. Nothing is owed on it.";
        if (loan.Status == LoanStatus.Repaid)
            yield return "The loan is repaid. Thank you.";
        if (loan.WrittenOffOn is { } on)
            yield return $"The lender has written the loan off on {LoanAgreement.Day(on)}.";
        if (loan.Lowered is { } lowered)
            yield return $"We have lowered your debt by {lowered}: it was more than your agreement allows.";
        if (loan.CreditBalance.IsPositive)
            yield return $"You have paid {loan.CreditBalance} more than was owed. It is yours.";
        if (loan.RiskDeposit.IsPositive)
            yield return $"We keep a deposit of {loan.RiskDeposit} for you.";
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted))
            yield break;
        if (loan.DaysPastDue == 1)
            yield return "You are late by a day.";
        if (loan.DaysPastDue > 1)
            yield return FormattableString.Invariant($"You are late by {loan.DaysPastDue} days.");
        var next = loan.Schedule.FirstOrDefault(line => line.Due >= today && Unpaid(line).IsPositive);
        if (next is not null)
            yield return $"Next payment: {Unpaid(next)} on {LoanAgreement.Day(next.Due)}.";
    }

    private static Money Unpaid(ScheduleLine line) =>
        line.Principal
        + line.Interest
        + line.Fee
        + line.Penalty
        - line.PaidPrincipal
        - line.PaidInterest
        - line.PaidFee
        - line.PaidPenalty;

    private static void Table(PdfDocument pdf, IReadOnlyList<AccountMovement> movements, Money outstanding)
    {
        pdf.Heading($"What happened, in {outstanding.Currency.Code}");
        pdf.Cells(isHead: true, "Date", "What", "Amount", "Loan", "Interest", "Fees", "Other", "To pay");
        var balance = Money.Zero(outstanding.Currency);
        foreach (var one in movements)
        {
            balance += one.Change;
            pdf.Cells(
                isHead: false,
                LoanAgreement.Day(one.On),
                one.Text,
                one.Amount.ToDecimalString(),
                Part(one.Principal),
                Part(one.Interest),
                Part(one.Charges),
                Part(one.Other),
                balance.ToDecimalString()
            );
        }
        // Who pays early owes less interest, and who pays late more. The loan counts it again at each payment.
        var recounted = outstanding - balance;
        if (!recounted.IsZero)
            pdf.Cells(isHead: false, "", "Recounted", Part(recounted), "", "", "", "", outstanding.ToDecimalString());
        pdf.Paragraph(
            "\"To pay\" is what was left to pay after each line, with the interest and fees agreed. "
                + "Of each payment, \"Loan\" went to the money you borrowed. \"Fees\" has what being late cost, too. "
                + "\"Other\" is money that stays yours: a deposit, or more than was owed."
        );
        if (!recounted.IsZero)
            pdf.Paragraph(
                "\"Recounted\": interest changes when you pay earlier or later than planned, with a new plan, "
                    + "and when it stops at a write-off."
            );
    }

    private static string Part(Money? part) => part is { IsZero: false } money ? money.ToDecimalString() : "";
}

/// <summary>Something that changed what a borrower owes or has.</summary>
/// <param name="On">The day it counts from.</param>
/// <param name="Text">What it was, in a word or two.</param>
/// <param name="Amount">Of it.</param>
/// <param name="Change">Of what is to pay.</param>
internal sealed record AccountMovement(DateOnly On, string Text, Money Amount, Money Change)
{
    /// <summary>Of a payment, what went to the money that was borrowed.</summary>
    public Money? Principal { get; init; }
    public Money? Interest { get; init; }

    /// <summary>Fees, and what being late cost.</summary>
    public Money? Charges { get; init; }

    /// <summary>Deposit and credit, which stay the borrower's.</summary>
    public Money? Other { get; init; }

    /// <summary>
    /// What being late has cost as the loan counts it now, one line for each instalment, from its first late day on.
    /// </summary>
    public static IEnumerable<AccountMovement> LateCharges(LoanView loan, DateOnly today)
    {
        // Those from before an import are in its first line.
        var known = loan.Opening?.Penalty ?? Money.Zero(loan.ContractAmount.Currency);
        foreach (var line in loan.Schedule)
        {
            var before = Money.Min(known, line.Penalty);
            known -= before;
            DateOnly[] days = [line.Due.AddDays(1), line.SettledOn ?? today];
            var on = days.Min() < loan.Opening?.On ? loan.Opening!.On : days.Min();
            if (line.Penalty - before is { IsPositive: true } cost)
                yield return new AccountMovement(on, "Late charge", cost, cost) { Charges = cost };
        }
    }

    /// <summary>A payment; null for one that never counted.</summary>
    public static AccountMovement? Of(LedgerPayment payment)
    {
        var (none, split) = (Money.Zero(payment.Amount.Currency), payment.Split);
        if (payment.Status != PaymentStatus.Confirmed)
            return null;
        return payment.Direction switch
        {
            PaymentDirection.Repayment => new AccountMovement(payment.On, "You paid", payment.Amount, -split.Allocated)
            {
                Principal = split.Principal,
                Interest = split.Interest,
                Charges = split.Fee + split.Penalty,
                Other = split.Deposited + split.Credited,
            },
            PaymentDirection.CashBack => new AccountMovement(payment.On, "Cash-back", payment.Amount, none),
            PaymentDirection.DepositReturn => new AccountMovement(payment.On, "Deposit back", payment.Amount, none),
            PaymentDirection.Refund => new AccountMovement(payment.On, "Money back", payment.Amount, none),
            _ => null,
        };
    }
}
