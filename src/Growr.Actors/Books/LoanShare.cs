using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>What one loan adds to the monthly figures of its project.</summary>
internal sealed record LoanShare(
    string UserDid, Currency Currency, bool IsPaidOut, bool IsWrittenOff, int DaysPastDue, bool IsRescheduledNotCured,
    LoanAmounts Amounts)
{
    /// <summary>Whether a default lasts through a new plan; figures of earlier releases did not count that.</summary>
    public bool KeepsDefault { get; private init; }

    public static LoanShare Of(LoanView loan, Loan state, Money? writtenOff) => new(
        loan.UserDid, loan.ContractAmount.Currency, loan.Disbursement is not null, loan.Status == LoanStatus.WrittenOff,
        loan.DaysPastDue, loan.IsRescheduledNotCured, LoanAmounts.Of(loan, writtenOff))
    {
        KeepsDefault = state is { Status: LoanStatus.Defaulted, Account.Contract.HasEarlierRules: false },
    };
}

/// <summary>What one loan adds to the sums, in minor units.</summary>
internal readonly record struct LoanAmounts(
    long Disbursed, long Repaid, long Outstanding, long WrittenOff, long Recovered, long Charges)
{
    /// <summary>All that is said, and what could be computed from it.</summary>
    public static readonly Func<LoanAmounts, long>[] Parts =
    [
        amounts => amounts.Disbursed, amounts => amounts.Repaid, amounts => amounts.Outstanding,
        amounts => amounts.WrittenOff, amounts => amounts.Recovered, amounts => amounts.Charges,
        amounts => amounts.Disbursed - amounts.Outstanding - amounts.WrittenOff,
    ];

    public static LoanAmounts Of(LoanView loan, Money? writtenOff)
    {
        if (loan.Disbursement is null) return default;
        var (contract, repaid) = (loan.ContractAmount.MinorUnits, loan.RepaidAmount.MinorUnits);
        var unpaid = loan.OutstandingPrincipal.MinorUnits;
        var isRunning = loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted;
        return new(contract, repaid, isRunning ? unpaid : 0, writtenOff?.MinorUnits ?? 0,
            loan.RecoveredAfterWriteOff.MinorUnits, repaid - (contract - unpaid));
    }
}
