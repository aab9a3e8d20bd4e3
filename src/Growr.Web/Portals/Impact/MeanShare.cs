using Growr.Actors.Books;

namespace Growr.Web.Portals.Impact;

/// <summary>A share over several projects.</summary>
/// <param name="Mean">Null if no project publishes it.</param>
/// <param name="Highest">That of one project, which the mean would hide.</param>
/// <param name="IsByLoans">True if projects weigh by their loans, because not all amounts are known.</param>
internal sealed record MeanShare(Band? Mean, Band? Highest, bool IsByLoans)
{
    /// <summary>Projects weigh by the first of the amounts that is known of all.</summary>
    public static MeanShare Of(
        List<PublishedMonth> months, Func<PublishedMonth, Band?> share, params Func<PublishedMonth, Money?>[] amounts)
    {
        if (months.Count == 0) return new(new(0, 0), null, IsByLoans: false);
        var amount = Array.Find(amounts, of => months.TrueForAll(one => of(one) is not null));
        var (highest, isByLoans) = (Band.Highest(months.Select(share)), amount is null);
        var whole = months.Sum(Weight);
        // Leaving out a project without a share would make the mean look better than it is: it can be anything.
        var (from, to) = (Sum(one => share(one)?.From ?? 0), Sum(one => share(one)?.To ?? 100));
        var mean = highest is null || whole == 0 ? null
            : from == to ? new Band((int)Math.Round(to / whole), (int)Math.Round(to / whole))
            : new Band((int)(from / whole), (int)Math.Ceiling(to / whole));
        return new(mean, highest, isByLoans && months.Count > 1);

        decimal Weight(PublishedMonth month) => amount?.Invoke(month)?.MinorUnits ?? month.Loans;
        decimal Sum(Func<PublishedMonth, int> percent) => months.Sum(one => Weight(one) * percent(one));
    }
}
