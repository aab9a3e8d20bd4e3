using Growr.Features.Impact;

namespace Growr.Web.Portals.Impact;

/// <summary>
/// The figures of some projects in one currency, added up. Sums come from each project's newest month that has what it
/// lent, and counts from its newest month. count.js does the same from the signed books.
/// </summary>
internal sealed record ImpactSums(
    int Loans, int Borrowers, Money? Disbursed, Money? Repaid, Money? Outstanding, int? RepaymentPercent,
        int? LatePercent)
{
    /// <summary>False if a project keeps back what it lent or is owed, so that the sums are too low.</summary>
    public bool IsWhole { get; private init; }

    /// <param name="projects">In one currency.</param>
    /// <param name="until">The last month that counts; by default all do.</param>
    public static ImpactSums Of(IEnumerable<PublishedProject> projects, DateOnly? until = null)
    {
        var months = projects.Select(one => one.Months.Where(month => !(month.Month > until)).ToList()).ToList();
        var newest = months.Select(some => some.LastOrDefault()).OfType<PublishedMonth>().ToList();
        var sums = months.Select(some => some.FindLast(month => month.Disbursed is not null)).OfType<PublishedMonth>()
            .ToList();
        var isWhole = sums.Count == newest.Count && sums.TrueForAll(month => month.OutstandingPrincipal is not null);
        return new(
            newest.Sum(month => month.Loans), newest.Sum(month => month.Borrowers),
                sums.Total(month => month.Disbursed),
            sums.Total(month => month.Repaid), sums.Total(month => month.OutstandingPrincipal),
            Mean(newest.Select(month => (month.RepaymentRatePercent, (long)month.Loans))),
            isWhole
                ? Mean(sums.Select(month => (month.Par30Percent, month.OutstandingPrincipal!.Value.MinorUnits)))
                : null)
        {
            IsWhole = isWhole,
        };
    }

    // A share is kept back where few are late. Leaving such projects out would make the mean look better than it is.
    private static int? Mean(IEnumerable<(int? Percent, long Weight)> shares) =>
        shares.Where(one => one.Weight > 0).ToList() is [_, ..] some && some.TrueForAll(one => one.Percent is not null)
            ? (int)Math.Round(some.Sum(one => (decimal)one.Weight * one.Percent!.Value) / some.Sum(one =>
                (decimal)one.Weight))
            : null;
}
