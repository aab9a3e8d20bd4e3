using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Features.Accounting;
using Growr.Features.Projects;

namespace Growr.Features.Reports;

/// <summary>Adds up the loans of one currency on a past day, into the sums that the lists keep for today.</summary>
internal sealed class PortfolioTally(Currency currency, DateOnly on, BookingCalendar calendar)
{
    private readonly Dictionary<SumKey, RowSum> _sums = [];
    private readonly Dictionary<LoanClass, ClassedLoans> _classes = [];
    private readonly Money _none = Money.Zero(currency);

    /// <param name="loan">One that was paid out by that day.</param>
    public void Add(PastLoan loan)
    {
        var entry = LoanEntry.Of(loan.State, on)!;
        foreach (var share in entry.Shares())
            if (share.Key.Kind is SumKind.All or SumKind.DueInMonth or SumKind.PaidInMonth or SumKind.Exposure
                or SumKind.Waived)
                Add(RowSum.Of(share with { Key = share.Key with { Part = "" } }));
        if (Valuation.Of(loan, calendar) is not { } value)
            return;
        var sum = Of(calendar.TableOn(on).ClassOf(loan.DaysLateIn(calendar)));
        _classes[sum.Class] = new(sum.Class, sum.Loans + 1, sum.Principal + entry.PrincipalOwed(),
            sum.Interest + value.Accrued, sum.Provision + value.Provision);
    }

    public PeriodFigures With(IEnumerable<AccountBalance> accounts)
    {
        var loans = _sums.Values.Where(sum => sum.Key.Kind == SumKind.All).Select(sum => new LoanSum(sum)).ToList();
        var quality = new PortfolioQuality(currency, loans.Select(some => some.AsOne));
        var exposures = _sums.Values.Where(sum => sum.Key.Kind == SumKind.Exposure).Select(ExposureSums.Read);
        return new(
            currency, [.. accounts], [.. calendar.TableOn(on).Classes.Select(Of)], AtRisk(30), AtRisk(90),
            [
                .. loans.GroupBy(some => some.Month).OrderByDescending(month => month.Key)
                    .Select(month => Vintage.Of(month.Key, [.. month], Of(SumKind.Waived, month.Key))),
            ],
            [
                .. Enumerable.Range(-11, 12).Select(on.AddDays(1 - on.Day).AddMonths).Select(month =>
                    new MonthlyCollection(month, Of(SumKind.DueInMonth, month), Of(SumKind.PaidInMonth, month))),
            ])
        {
            Risk = PortfolioRisk.Of(currency, exposures, on),
        };

        PrincipalAtRisk AtRisk(int days)
        {
            var (amount, ratio) = quality.LateByMoreThan(days);
            return new(days, amount, ratio);
        }
    }

    private void Add(RowSum one) => _sums[one.Key] = _sums.TryGetValue(one.Key, out var sum)
        ? new(one.Key, sum.Count + 1, [.. sum.Amounts.Zip(one.Amounts, (left, right) => left + right)])
        : one;

    private ClassedLoans Of(ProvisionClass row) =>
        _classes.GetValueOrDefault(row.Class) ?? new(row.Class, 0, _none, _none, _none);

    private Money Of(SumKind kind, DateOnly month) =>
        _sums.GetValueOrDefault(new(kind, month.DayNumber, "", currency.Code, 0))?[0] ?? _none;
}
