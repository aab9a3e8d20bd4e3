namespace Growr.Actors.Lending;

/// <summary>Which text a new loan is signed with: the oldest one that says all that applies to it.</summary>
internal static class AgreementVersions
{
    public static int Of(LoanApplication application, LoanContract contract) =>
        application.Settles is not null || contract.Terms.Penalty.BounceFee is { IsPositive: true } ? TopUp
        : contract.Terms.Charges is not null || application.Security is not null ? TopUp
        : application.Clauses is { RetentionYears: not null } ? TopUp
        : application.Clauses is { ExplainsPrepayment: true } ? Prepayment
        : application.Clauses is not null ? Claused
        : !contract.HasEarlierCashBack || contract.DueDates is { MovesPeriods: true } ? Limited
        : contract.HasEarlierRules ? Plain : Capped;

    /// <summary>The version of a loan that is approved with another amount or duration than was asked for.</summary>
    public static int WithOffer(int? version) => Math.Max(version ?? 0, TopUp);

    /// <summary>The first text in plain words.</summary>
    private const int Plain = 4;

    /// <summary>The same text with the cap, for loans that add interest to their balance.</summary>
    private const int Capped = 5;

    /// <summary>The same text with the limits of a cash-back, and with one instalment a day at most.</summary>
    private const int Limited = 6;

    /// <summary>The text that new loans are signed with, once all members of a cluster know it.</summary>
    private const int Claused = 7;

    private const int Prepayment = 8;

    /// <summary>Names the loan that a top-up settles, and the fee for a bounced payment.</summary>
    private const int TopUp = 9;
}
