using Growr.Actors.Books;
using Growr.Features.Impact;

namespace Growr.Web.Portals.Impact;

/// <summary>
/// The figures of some projects in one currency, added up. Sums come from each project's newest month that has what it
/// lent, and counts and shares from its newest month. count.js does the same from the signed books.
/// </summary>
internal sealed class ImpactSums
{
    private readonly List<PublishedMonth> _newest = [], _summed = [];
    private readonly Dictionary<PublishedMonth, Money?> _lent = new(ReferenceEqualityComparer.Instance);

    public long Loans => _newest.Sum(month => (long)month.Loans);

    public long Borrowers => _newest.Sum(month => (long)month.Borrowers);

    /// <summary>The earliest and the latest of the months that the counts and shares are from.</summary>
    public MonthRange Months => RangeOf(_newest);

    public DatedSum? Disbursed => Sum(month => month.Disbursed);

    public DatedSum? Repaid => Sum(month => month.Repaid);

    public DatedSum? Outstanding => Sum(month => month.OutstandingPrincipal);

    public MeanShare Repayment => MeanShare.Of(
        _newest, month => month.RepaymentRatePercent is { } paid ? new(paid, paid) : null, LastLent);

    public MeanShare Late => MeanShare.Of(
        _newest.FindAll(month => month.MayOwe()), month => month.Late(), month => month.OutstandingPrincipal, LastLent);

    /// <summary>Null unless all projects publish it.</summary>
    public MeanShare? AtRisk => _newest.Exists(month => month.AtRisk() is null) ? null : MeanShare.Of(
        _newest.FindAll(month => month.MayOwe() || month.AtRisk()!.To > 0), month => month.AtRisk(), LastLent);

    public MeanShare Lost => MeanShare.Of(_newest, month => month.Lost(), LastLent);

    /// <param name="projects">In one currency.</param>
    /// <param name="until">The last month that counts; by default all do.</param>
    public static ImpactSums Of(IEnumerable<PublishedProject> projects, DateOnly? until = null)
    {
        var sums = new ImpactSums();
        foreach (var months in projects.Select(one => one.Months))
        {
            if (months.LastOrDefault(month => !(month.Month > until)) is not { } newest) continue;
            sums._newest.Add(newest);
            if (months.LastOrDefault(month => month.Month <= newest.Month && month.Disbursed is not null)
                is not { Disbursed: { } lent } summed)
                continue;
            sums._lent[newest] = lent;
            sums._summed.Add(newest.OutstandingBand is { To: 0 }
                ? summed with { OutstandingPrincipal = Money.Zero(lent.Currency) }
                : summed);
        }
        return sums;
    }

    /// <summary>The running sums of the last twelve months, without gaps, from the first one that has any.</summary>
    public static List<(DateOnly Month, Money Lent, Money Repaid, bool IsWhole)> Trend(List<PublishedProject> projects)
    {
        var last = projects.Max(one => one.Months[^1].Month);
        return
        [
            .. from ahead in Enumerable.Range(-11, 12)
               let month = last.AddMonths(ahead)
               let sums = Of(projects, month)
               let lent = sums.Disbursed
               where lent is not null
               let isCurrent = sums._newest.TrueForAll(one => one.Month == month || !one.MayOwe())
               select (month, lent.Amount, sums.Repaid?.Amount ?? Money.Zero(lent.Amount.Currency),
                   isCurrent && sums.Repaid is { } repaid && repaid.Loans == sums.Loans
                       && sums._newest.TrueForAll(one => one.Disbursed is not null)),
        ];
    }

    private Money? LastLent(PublishedMonth newest) => _lent.GetValueOrDefault(newest);

    private DatedSum? Sum(Func<PublishedMonth, Money?> amount) =>
        _summed.FindAll(month => amount(month) is not null) is [_, ..] some
            ? new(some.Total(amount)!.Value, some.Sum(month => (long)month.Loans), RangeOf(some),
                some.SequenceEqual(_newest))
            : null;

    private static MonthRange RangeOf(List<PublishedMonth> months) =>
        new(months.Min(one => one.Month), months.Max(one => one.Month));
}

/// <summary>A sum with the loans that it is about.</summary>
/// <param name="Amount">The sum.</param>
/// <param name="Loans">How many had been paid out by then.</param>
/// <param name="Months">The earliest and the latest month that a part of it is from.</param>
/// <param name="IsWhole">False if a project keeps back the sum of its newest month.</param>
internal sealed record DatedSum(Money Amount, long Loans, MonthRange Months, bool IsWhole);

internal sealed record MonthRange(DateOnly First, DateOnly Last);
