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

    public long Loans => _newest.Sum(month => (long)month.Loans);

    public long Borrowers => _newest.Sum(month => (long)month.Borrowers);

    /// <summary>The earliest and the latest of the months that the counts and shares are from.</summary>
    public MonthRange Months => RangeOf(_newest);

    public DatedSum? Disbursed => Sum(month => month.Disbursed);

    public DatedSum? Repaid => Sum(month => month.Repaid);

    public DatedSum? Outstanding => Sum(month => month.OutstandingPrincipal);

    public MeanShare Repayment => MeanShare.Of(
        _newest, month => month.RepaymentRatePercent is { } paid ? new(paid, paid) : null, _ => null);

    public MeanShare Late => MeanShare.Of(
        _newest.FindAll(month => month.MayOwe()), month => month.Late(), month => month.OutstandingPrincipal);

    public MeanShare Lost => MeanShare.Of(_newest, month => month.Lost(), month => month.Disbursed);

    /// <param name="projects">In one currency.</param>
    /// <param name="until">The last month that counts; by default all do.</param>
    public static ImpactSums Of(IEnumerable<PublishedProject> projects, DateOnly? until = null)
    {
        var sums = new ImpactSums();
        foreach (var months in projects.Select(one => one.Months))
        {
            if (months.LastOrDefault(month => !(month.Month > until)) is not { } newest) continue;
            sums._newest.Add(newest);
            if (months.LastOrDefault(month => month.Month <= newest.Month && month.Disbursed is not null) is { } summed)
                sums._summed.Add(summed);
        }
        return sums;
    }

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
