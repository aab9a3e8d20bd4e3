using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Node.Lists;

/// <summary>Loans that are alike in currency, status, lateness and what they wait for, added up.</summary>
public sealed class LoanSum(RowSum sum)
{
    /// <summary>For these numbers of days, the loans of a sum are all later, or none is.</summary>
    internal static readonly int[] LateSteps = [0, 30, 60, 90, 180];

    public int Count => sum.Count;

    public Currency Currency => sum.Currency;

    /// <summary>First day of the month of the payout, where sums were asked for by slot.</summary>
    public DateOnly Month => DateOnly.FromDayNumber(sum.Key.Slot);

    public LoanStatus Status => (LoanStatus)Trait(0);

    public LoanWaits Waits => (LoanWaits)Trait(1);

    public bool IsPaidOut => Trait(2) != 0;

    /// <summary>These loans as one, which is late by the first day of their step.</summary>
    public PortfolioLoan AsOne => new(Status, OutstandingPrincipal, Lateness.Days, Lateness.IsRescheduledNotCured);

    internal (int Days, bool IsRescheduledNotCured) Lateness => (Trait(3), Trait(4) != 0);

    public Money ContractAmount => sum[0];

    public Money Repaid => sum[1];

    public Money Outstanding => sum[2];

    public Money OutstandingPrincipal => sum[3];

    public Money Recovered => sum[4];

    public Money WrittenOffPrincipal => sum[5];

    public static LoanSum Of(LoanEntry loan) => new(RowSum.Of(ShareOf(loan)));

    internal static Share ShareOf(LoanEntry loan) => new(
        new(SumKind.All, LoanFlows.MonthOf(loan.StartDate ?? default), loan.ProjectKey.Value,
            loan.ContractAmount.Currency.Code, Traits.Of(
                (int)loan.Status, (int)loan.Waits, loan.IsPaidOut ? 1 : 0,
                LateSteps.LastOrDefault(days => loan.DaysPastDue > days, -1) + 1, loan.IsRescheduledNotCured ? 1 : 0)),
        loan.ContractAmount.MinorUnits, loan.Repaid.MinorUnits, loan.Outstanding.MinorUnits,
        loan.PrincipalOwed().MinorUnits, loan.Recovered.MinorUnits, loan.WrittenOffPrincipal?.MinorUnits ?? 0);

    private int Trait(int at) => Traits.At(sum.Key.Traits, at);
}
