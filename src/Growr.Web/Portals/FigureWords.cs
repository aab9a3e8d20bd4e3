using Growr.Actors.Books;
using Growr.Features.Core.Wording;
using Growr.Features.Impact;

namespace Growr.Web.Portals;

/// <summary>How pages write published figures, and where they come from.</summary>
internal static class FigureWords
{
    public static string Share(this Words words, Band? band) =>
        band?.From == band?.To ? words.Percent(band?.To) : words["{0} to {1}", band!.From, words.Percent(band.To)];

    public static string Months(this Words words, (DateOnly First, DateOnly Last) months) => months.First == months.Last
        ? words.MonthOfYear(months.Last)
        : words["{0} to {1}", words.MonthOfYear(months.First), words.MonthOfYear(months.Last)];

    /// <summary>Anybody can choose any name, so one from another node is always shown with this.</summary>
    public static string Source(this Words words, string? domain, string did) =>
        domain ?? words["no checked domain, …{0}", did[^8..]];

    public static string Lender(this Words words, PublishedProject project) => project.NodeDid is { } node
        ? $"{project.Organization} ({words.Source(project.Domain, node)})"
        : project.Organization;
}
