using Growr.Actors.Lending;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>Sentences about a loan that the office and the borrower both read.</summary>
internal static class DebtWords
{
    /// <summary>What the amount that is due is made of; null unless an instalment is late.</summary>
    public static string? Lateness(Words T, LoanView loan, DateOnly today)
    {
        var due = loan.Schedule.Where(line => line.Due <= today && line.Unpaid().IsPositive).ToList();
        if (loan.DaysPastDue == 0 || due is not [var oldest, ..])
            return null;
        var payments = T.Count(due.Count, "{0} payment", "{0} payments");
        return due.Total(line => line.Penalty - line.PaidPenalty) is { IsPositive: true } fees
            ? T["Late since {0}: {1} and {2} in fees.", oldest.Due, payments, fees]
            : T["Late since {0}: {1}.", oldest.Due, payments];
    }

    /// <summary>For how long the loan runs. A new plan makes its first duration untrue.</summary>
    public static string Term(Words T, LoanView loan) =>
        loan.PlanTerms is null ? T.Time(loan.Duration, loan.Terms) : T["rescheduled until {0}", loan.EndDate];

    /// <summary>What is left after a repayment.</summary>
    public static string Left(Words T, LoanView loan) => loan switch
    {
        { OutstandingAmount.IsZero: true } when loan.OwedToGuarantors().IsPositive =>
            T["The loan is paid, and the guarantors are still owed {0}.", loan.OwedToGuarantors()],
        { PremiumRefund: { } refund } when loan.OwnCredit().IsPositive =>
            T["The loan was settled early, so {0} of its insurance is refunded.", refund],
        _ when loan.OwnCredit().IsPositive => T["Nothing is owed, and {0} was paid too much.", loan.OwnCredit()],
        { OutstandingAmount.IsZero: true } => T["Nothing is owed any more."],
        { AmountDue.IsPositive: true } => T["{0} is still due now.", loan.AmountDue],
        { NextDue: { } next } => T["The next payment is {0}, on {1}.", next.Amount, next.On],
        _ => T["{0} is still owed.", loan.OutstandingAmount],
    };
}
