using Growr.Actors.Books;

namespace Growr.Web.Portals.Impact;

/// <summary>A share over several projects.</summary>
/// <param name="Mean">Null if no project publishes it.</param>
/// <param name="Highest">That of one project, which the mean would hide.</param>
/// <param name="IsByLoans">True if projects weigh by their loans, because not all amounts are known.</param>
internal sealed record MeanShare(Band? Mean, Band? Highest, bool IsByLoans)
{
    public static MeanShare Of(
        List<PublishedMonth> months, Func<PublishedMonth, Band?> share, Func<PublishedMonth, Money?> amount)
    {
        if (months.Count == 0) return new(new(0, 0), null, IsByLoans: false);
        var (highest, isByLoans) = (Band.Highest(months.Select(share)), months.Exists(one => amount(one) is null));
        var whole = months.Sum(Weight);
        // Leaving out a project without a share would make the mean look better than it is: it can be anything.
        var (from, to) = (Sum(one => share(one)?.From ?? 0), Sum(one => share(one)?.To ?? 100));
        var mean = highest is null || whole == 0 ? null
            : from == to ? new Band((int)Math.Round(to / whole), (int)Math.Round(to / whole))
            : new Band((int)(from / whole), (int)Math.Ceiling(to / whole));
        return new(mean, highest, isByLoans && months.Count > 1);

        decimal Weight(PublishedMonth month) => isByLoans ? month.Loans : amount(month)!.Value.MinorUnits;
        decimal Sum(Func<PublishedMonth, int> percent) => months.Sum(one => Weight(one) * percent(one));
    }
}
