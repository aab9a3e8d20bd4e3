using System.Diagnostics;
using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>What is compared of a loan. The amount of a payment comes before its parts.</summary>
public enum MoneyItem
{
    History, Payout, Repayment, CashBack, Refund, DepositReturn, Collected, Principal, Reserved, Imported, OwedAgain,
    CashBackOwed,
}

/// <summary>The same money as a loan, a payment and a funding account have it; null where one never has it.</summary>
public sealed record MoneyDifference(ProjectKey Project, LoanKey Loan, PaymentKey? Payment, MoneyItem Item)
{
    public Money? InLoan { get; init; }
    public Money? InPayment { get; init; }
    public Money? InFunds { get; init; }

    /// <summary>The word for the loan or the payment, if it has no events at all.</summary>
    internal string? Missing { get; init; }

    /// <summary>Number of the event at which the loan's history fails.</summary>
    internal long? Event { get; init; }

    internal bool Agrees => (InPayment ?? InLoan) == InLoan && (InFunds ?? InLoan) == InLoan;

    public string Text => Item == MoneyItem.History
        ? $"Event {Event} of loan {Loan} in project {Project} contradicts the events before it."
        : $"{Subject} of loan {Loan} in project {Project} is {Sums}."
            + (Missing is null ? "" : $" The journal has no such {Missing}.");

    private string Sums => (InPayment, InFunds) switch
    {
        (null, _) => $"{InLoan} in the loan and {InFunds} in the funding account",
        (_, null) => $"{InLoan} in the loan and {InPayment} in the payment",
        _ => $"{InLoan} in the loan, {InPayment} in the payment and {InFunds} in the funding account",
    };

    private string Subject => Item switch
    {
        MoneyItem.Payout => $"Payout {Payment}",
        MoneyItem.Repayment => $"Repayment {Payment}",
        MoneyItem.CashBack => $"Cash-back {Payment}",
        MoneyItem.Refund => $"Refund {Payment}",
        MoneyItem.DepositReturn => $"Deposit return {Payment}",
        MoneyItem.Collected => $"The project's part of repayment {Payment}",
        MoneyItem.Principal => $"The principal in repayment {Payment}",
        MoneyItem.Reserved => "The money reserved for the payout",
        MoneyItem.Imported => "The imported principal",
        MoneyItem.OwedAgain => "The returned money that is owed again by the borrower",
        MoneyItem.CashBackOwed => "The cash-back that is owed again by the borrower",
        _ => throw new UnreachableException(Item.ToString()),
    };
}

/// <summary>A step that a loan or one of its payments has begun, and that the next start finishes.</summary>
public sealed record OpenMoneyStep(ProjectKey Project, LoanKey Loan, PaymentKey? Payment, string Step)
{
    public string Text => (Payment is null ? "Loan" : $"Payment {Payment} of loan")
        + $" {Loan} in project {Project} has the open step \"{Step}\".";
}
