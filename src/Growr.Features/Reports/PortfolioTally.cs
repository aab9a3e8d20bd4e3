using Growr.Actors.Accounting;
using Growr.Actors.Lending;
using Growr.Features.Accounting;
using Growr.Features.Projects;

namespace Growr.Features.Reports;

/// <summary>Adds up the loans of one currency on a past day, into the sums that the lists keep for today.</summary>
internal sealed class PortfolioTally(Currency currency)
{
    private readonly Dictionary<SumKey, RowSum> _sums = [];
    private readonly Dictionary<LoanClass, ClassedLoans> _classes = [];
    private readonly Money _none = Money.Zero(currency);

    private PortfolioRisk Risk { get; set; } = PortfolioRisk.Of(currency, [], default);

    /// <param name="loan">One that was paid out by the day that it has reached.</param>
    /// <param name="calendar">Of its organization.</param>
    public void Add(PastLoan loan, BookingCalendar calendar)
    {
        var entry = LoanEntry.Of(loan.State, loan.On)!;
        foreach (var share in entry.Shares().Where(share => share.Key.Scope is ""))
            if (share.Key.Kind is SumKind.All or SumKind.DueInMonth or SumKind.PaidInMonth or SumKind.Waived)
                Add(RowSum.Of(share with { Key = share.Key with { Part = "" } }), 1);
        Add(PortfolioRisk.Of(currency, entry.Exposures().Select(ExposureSums.Read), loan.On), 1);
        if (Valuation.Of(loan, calendar) is { } value)
            Add(new ClassedLoans(calendar.TableOn(loan.On).ClassOf(loan.DaysLateIn(calendar)).Class, 1,
                entry.PrincipalOwed(), value.Accrued, value.Provision), 1);
    }

    /// <summary>Adds the sums of other loans, or with the sign -1 takes them out.</summary>
    public void Add(PortfolioTally other, int sign)
    {
        foreach (var sum in other._sums.Values)
            Add(sum, sign);
        foreach (var loans in other._classes.Values)
            Add(loans, sign);
        Add(other.Risk, sign);
    }

    public PeriodFigures With(IEnumerable<AccountBalance> accounts, ProvisionTable table, DateOnly on)
    {
        var loans = _sums.Values.Where(sum => sum.Key.Kind == SumKind.All).Select(sum => new LoanSum(sum)).ToList();
        var quality = new PortfolioQuality(currency, loans.Select(some => some.AsOne));
        return new(
            currency, [.. accounts], [.. table.Classes.Select(row => Of(row.Class))], AtRisk(30), AtRisk(90),
            [
                .. loans.GroupBy(some => some.Month).OrderByDescending(month => month.Key)
                    .Select(month => Vintage.Of(month.Key, [.. month], Of(SumKind.Waived, month.Key))),
            ],
            [
                .. Enumerable.Range(-11, 12).Select(on.AddDays(1 - on.Day).AddMonths).Select(month =>
                    new MonthlyCollection(month, Of(SumKind.DueInMonth, month), Of(SumKind.PaidInMonth, month))),
            ])
        {
            Risk = Risk,
        };

        PrincipalAtRisk AtRisk(int days)
        {
            var (amount, ratio) = quality.LateByMoreThan(days);
            return new(days, amount, ratio);
        }
    }

    private void Add(RowSum more, int sign)
    {
        var known = _sums.GetValueOrDefault(more.Key);
        var sum = new RowSum(more.Key, (known?.Count ?? 0) + sign * more.Count,
            [.. more.Amounts.Select((amount, at) => (known?.Amounts[at] ?? 0) + sign * amount)]);
        if (sum.Count == 0 && Array.TrueForAll(sum.Amounts, amount => amount == 0))
            _sums.Remove(sum.Key);
        else
            _sums[sum.Key] = sum;
    }

    private void Add(ClassedLoans more, int sign)
    {
        var sum = Of(more.Class);
        _classes[sum.Class] = new(sum.Class, sum.Loans + sign * more.Loans, Plus(sum.Principal, more.Principal, sign),
            Plus(sum.Interest, more.Interest, sign), Plus(sum.Provision, more.Provision, sign));
    }

    private void Add(PortfolioRisk more, int sign) => Risk = new(Plus(Risk.Principal, more.Principal, sign),
        Plus(Risk.WrittenOff, more.WrittenOff, sign), Plus(Risk.AtRisk, more.AtRisk, sign));

    private static Money Plus(Money sum, Money more, int sign) => sign > 0 ? sum + more : sum - more;

    private ClassedLoans Of(LoanClass loanClass) =>
        _classes.GetValueOrDefault(loanClass) ?? new(loanClass, 0, _none, _none, _none);

    private Money Of(SumKind kind, DateOnly month) =>
        _sums.GetValueOrDefault(new(kind, month.DayNumber, "", currency.Code, 0))?[0] ?? _none;
}
