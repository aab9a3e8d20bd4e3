using Growr.Actors.Tenancy;

namespace Growr.Features.Reports;

/// <summary>
/// What fell due and what was paid, for each whole month and each currency: for admins in their whole organization, for
/// agents of the borrowers they visit. Months without either are listed, too.
/// </summary>
/// <param name="From">Any day of the first month.</param>
/// <param name="Until">Any day of the last month; at most 120 months in all.</param>
/// <param name="ProjectKey">Only this project.</param>
/// <param name="Branch">Only the present loans of this branch. For admins.</param>
[Named("collectionsByMonth"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans), Costly]
internal sealed record ListCollectionsByMonth(
    DateOnly From, DateOnly Until, ProjectKey? ProjectKey = null, int? Branch = null)
    : Query<IReadOnlyList<MonthlyCollection>>
{
    protected override async Task<IReadOnlyList<MonthlyCollection>> RunAsync(Call call)
    {
        var months = MonthOf(Until) - MonthOf(From) + 1;
        if (months is < 1 or > MonthsMax)
            throw RefusedError.Invalid("until", $"Give a period of 1 to {MonthsMax} months that does not end before "
                + $"it begins.");
        var portfolio = await ReportedLoans.ReadAsync(call, ProjectKey, Branch);
        var first = From.AddDays(1 - From.Day);
        var (due, paid) = (ByMonth(SumKind.DueInMonth), ByMonth(SumKind.PaidInMonth));
        return
        [
            .. from some in portfolio.ByCurrency([])
               from month in Enumerable.Range(0, months).Select(first.AddMonths)
               let key = (some.Currency, month.DayNumber)
               let none = Money.Zero(some.Currency)
               select new MonthlyCollection(month, due.GetValueOrDefault(key, none), paid.GetValueOrDefault(key, none)),
        ];

        Dictionary<(Currency, int), Money> ByMonth(SumKind kind) => portfolio.Sums(kind, first, Until, isBySlot: true)
            .ToDictionary(sum => (sum.Currency, sum.Key.Slot), sum => sum[0]);
    }

    private static int MonthOf(DateOnly day) => day.Year * 12 + day.Month - 1;

    private const int MonthsMax = 120;
}

/// <summary>One month of collections in one currency.</summary>
/// <param name="Month">First day of the month.</param>
/// <param name="Due">Instalments that are due in it, paid or not, with their penalties. Not counted: those after a
/// write-off, what was paid before an import, and what a new plan has moved to later months.</param>
/// <param name="Paid">Repayments with a value date in it, without reversed and refinanced ones. An overpayment that has
/// moved in it is taken off its first loan.</param>
public sealed record MonthlyCollection(DateOnly Month, Money Due, Money Paid);
