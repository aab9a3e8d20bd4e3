using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>
/// The checks of a loan application that a project can make: 1, 12, 13 (amount) and 14 of the eligibility list.
/// </summary>
internal static class LoanChecks
{
    /// <summary>
    /// Null when the loan may go on. Check 1 stops; of the others all failures are collected, each with its own code.
    /// </summary>
    public static Refusal? Fault(Project project, ProjectCommands.ReserveLoan loan)
    {
        var offer = project.Offer!;
        if (loan.IsImported)
            return project.Status != ProjectStatus.Closed && loan.Amount.Currency == offer.Amount.Currency ? null
                : new Refusal(Codes.IllegalState,
                    $"Loans in {offer.Amount.Currency} can be imported until the project is closed.");
        if (project.Status != ProjectStatus.Activated || project.Closing is not null || loan.On < offer.StartDate
            || loan.On > offer.EndDate)
            return new Refusal(Codes.ProjectClosedForLoans, $"This project gives loans "
                + $"from {offer.StartDate:yyyy-MM-dd} to {offer.EndDate:yyyy-MM-dd}, and only while it is ACTIVATED.");
        if (loan.Amount.Currency != offer.Amount.Currency || !loan.Amount.IsPositive
            || loan.Amount.MinorUnits % offer.LoanTerms.CurrencyMultiple != 0)
            return new Refusal(Codes.Validation, $"{loan.Amount} cannot be lent. Give an amount above zero "
                + $"in {offer.Amount.Currency}, in steps "
                + $"of {new Money(offer.LoanTerms.CurrencyMultiple, offer.Amount.Currency)}.") { Field = "amount" };
        var faults = Collect(project, offer, loan).ToImmutableArray();
        return faults.IsEmpty ? null : Refusal.Of("The project does not allow this loan.", faults);
    }

    private static IEnumerable<FailedCheck> Collect(
        Project project, ProjectOffer offer, ProjectCommands.ReserveLoan loan)
    {
        // The rate cap and the borrower's income were checked with other terms than the loan would get.
        if (loan.TermsVersion != project.TermsVersion)
            yield return Limit("the terms of this project have just changed; look at the cost and apply again.");
        if (loan.Amount < offer.LoanMinAmount)
            yield return Limit($"the amount is below {offer.LoanMinAmount}, the smallest loan of this project.");
        if (loan.Amount > offer.LoanMaxAmount)
            yield return Limit($"the amount is above {offer.LoanMaxAmount}, the largest loan of this project.");
        if (!offer.DisbursementTargets.Contains(loan.PaidTo ?? DisbursementTarget.Borrower))
            yield return Limit(
                $"the project pays out to {string.Join(" or ", offer.DisbursementTargets.Select(NameOf))} only.");
        if (loan.Duration < offer.LoanMinDuration || loan.Duration > offer.LoanMaxDuration)
            yield return Limit(
                $"the duration is not within {offer.LoanMinDuration} to {offer.LoanMaxDuration} instalments.");
        if (offer.Amount - project.Loans.OpenAmount is var left && loan.Amount > left)
            yield return new(Checks.Funds, Codes.LimitExceeded,
                $"only {left} of the project's amount is left to lend.");
        foreach (var fault in project.Loans.OpenOf(loan.SubjectDid).Faults(offer.OpenLoansPerBorrowerMax, loan.IsTopUp))
            yield return new(Checks.OtherLoans, Codes.NotEligible, fault);
    }

    private static FailedCheck Limit(string reason) => new(Checks.Limits, Codes.LimitExceeded, reason);

    private static string NameOf(DisbursementTarget target) =>
        target == DisbursementTarget.Borrower ? "the borrower" : "a third party";
}
