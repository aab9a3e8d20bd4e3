using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

/// <summary>The model counts in plain decimals, so that it shares no arithmetic with the node.</summary>
internal static class Shorthand
{
    public static Money Kes(this decimal shillings) => new((long)(shillings * 100), Currency.Parse("KES"));

    public static decimal Units(this Money amount) => amount.MinorUnits / 100m;

    public static T Pick<T>(this Random dice, params T[] choices) => choices[dice.Next(choices.Length)];

    public static decimal Hundreds(this Random dice, int least, int most) => 100 * dice.Next(least, most + 1);

    public static DateOnly LastDay(this DateOnly month) => month.AddMonths(1).AddDays(-1);

    public static bool IsRunning(this LoanView loan) => loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted;

    /// <summary>A debit balance is above zero.</summary>
    public static decimal Balance(this PeriodFigures report, LedgerAccount account) =>
        report.Accounts.Where(one => one.Account == account.Number).Sum(one => one.Closing.Units());
}
