using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// Release 1.4.0 had no <see cref="InstalmentCeiling"/>. A loan leaves that rule with its next payment, or at the end
/// of the day if a prepayment has raised an instalment.
/// </summary>
internal static class RaisedInstalments
{
    public static bool ArePossible(Loan loan) =>
        loan is { Status: LoanStatus.Disbursed or LoanStatus.Defaulted, Account: { } account }
        && account is { IsRecalculating: true, Terms.PrepaymentMode: not PrepaymentMode.NextInstalment }
        && account.Contract.RaisesUntil == DateOnly.MaxValue;

    public static bool MustEnd(Loan loan) => ArePossible(loan) && loan.Account!.HasRaisedInstalment;

    /// <summary>Whether a prepayment may have had no ceiling. A new plan forgets the earlier ones.</summary>
    public static bool MayHaveMattered(LoanAccount account) =>
        account.Contract.RaisesUntil == DateOnly.MaxValue
        && (account.Ceiling is not null || account.ScheduleVersion > 1);

    /// <summary>The ceiling begins, and then a command is decided on.</summary>
    public static Decision<ILoanEvent> End(Loan loan, ILoanCommand command, DateOnly on, EventMeta meta) =>
        Recounting.Before(loan, command, on, meta, raisesUntil: FirstDayOfCeiling(loan.Account!.Corrected()));

    public static LoanAccount Ended(LoanAccount account) =>
        account is { HasRaisedInstalment: true, IsStopped: false } && account.Contract.RaisesUntil == DateOnly.MaxValue
            ? RaisingUntil(account, FirstDayOfCeiling(account))
            : account;

    public static LoanAccount RaisingUntil(LoanAccount account, DateOnly day) =>
        account.Under(account.Contract with { RaisesUntil = day });

    /// <summary>
    /// Earlier payments are counted again, unless that would raise an instalment before the last one. The borrower
    /// may have been told the lower amount, and must not become late by the correction.
    /// </summary>
    private static DateOnly FirstDayOfCeiling(LoanAccount account)
    {
        var recounted = RaisingUntil(account, account.BeganOn).Instalments;
        var asksMore = recounted.SkipLast(1).Zip(account.Instalments)
            .Any(rows => rows.First.Outstanding > rows.Second.Outstanding);
        return asksMore ? account.LastPaidOn.AddDays(1) : account.BeganOn;
    }
}
