using System.Collections.Immutable;

namespace Growr.Actors.Common;

/// <summary>One of the checks of an application.</summary>
/// <param name="Number">By which results, books and clients know it. It never changes.</param>
/// <param name="Holds">What is true when it passes.</param>
/// <param name="Codes">What it can fail with.</param>
public sealed record Check(int Number, string Holds, params ImmutableArray<string> Codes);

/// <summary>
/// The 16 checks of an application. Failures are collected, except that check 1 or 2 ends the checks. They are made by
/// <c>EligibilityCheck</c> (2 to 10, 15, and 14 at partners), <c>Applying</c> (11), <c>LoanChecks</c> (1, 12 to 14
/// within the project) and <c>OrganizationChecks</c> (1, 11 to 14 and 16 within the organization).
/// </summary>
public static class Checks
{
    public const int ProjectOpen = 1, Request = 2, Complete = 3, Form = 4, Holder = 5, Signature = 6, Trust = 7;
    public const int Age = 8, Status = 9, Rule = 10, Result = 11, Limits = 12, Funds = 13, OtherLoans = 14;
    public const int Affordable = 15, OtherAccounts = 16;

    public static ImmutableArray<Check> All { get; } =
    [
        new(ProjectOpen, "the project is active, and today is between its first and last day",
            Codes.ProjectClosedForLoans),
        new(Request, "what is shown was made for this request, now", Codes.VcInvalid),
        new(Complete, "every credential that the criteria ask for was shown", Codes.VcMissing),
        new(Form, "each has the form and claims of its type", Codes.VcInvalid),
        new(Holder, "all belong to the person who shows them", Codes.HolderMismatch),
        new(Signature, "each was signed by its issuer", Codes.VcInvalid),
        new(Trust, "the organization trusts the issuer for this kind", Codes.IssuerUntrusted),
        new(Age, "none has expired or is older than `maxAgeDays`", Codes.VcExpired),
        new(Status, "none is revoked or suspended", Codes.VcRevoked, Codes.VcSuspended, Codes.StatusUnavailable),
        new(Rule, "the rule over the claims is true", Codes.NotEligible),
        new(Result, "the result of checks 2 to 10 is for these criteria, and not older than 24 hours",
            Codes.NotEligible, Codes.VcExpired),
        new(Limits, "amount, duration and receiver are within the project's limits",
            Codes.LimitExceeded, Codes.Validation),
        new(Funds, "open loans leave enough of the project's amount; without an admin's decision, also that money is free",
            Codes.LimitExceeded, Codes.InsufficientFunds),
        new(OtherLoans, "the borrower has no other open application, no defaulted loan, nothing late on a "
            + "written-off one, and fewer running loans than `openLoansPerBorrowerMax`", Codes.NotEligible,
            Codes.StatusUnavailable),
        new(Affordable, "the instalment is affordable, where the criteria ask for that", Codes.NotEligible),
        new(OtherAccounts, "the same person does not have such loans under another account", Codes.NotEligible,
            Codes.StatusUnavailable),
    ];
}
