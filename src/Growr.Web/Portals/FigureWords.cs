using Growr.Actors.Books;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core.Wording;
using Growr.Features.Impact;
using Growr.Features.Network.Watching;
using Growr.Web.Portals.Impact;

namespace Growr.Web.Portals;

/// <summary>How pages write published figures, and where they come from.</summary>
internal static class FigureWords
{
    public static string Share(this Words words, Band? band) =>
        band?.From == band?.To ? words.Percent(band?.To) : words["{0} to {1}", band!.From, words.Percent(band.To)];

    public static string Months(this Words words, MonthRange months) => months.First == months.Last
        ? words.MonthOfYear(months.Last)
        : words["{0} to {1}", words.MonthOfYear(months.First), words.MonthOfYear(months.Last)];

    /// <summary>The score of a young lender mostly measures its age, so its age is shown instead.</summary>
    public static string Standing(this Words T, Reputation record) => record switch
    {
        _ when record.Warnings.Contains(LenderWarning.Conflict) => T["Score {0} of 100", 0],
        { WitnessedMonths: 0 } => T["No witnessed record"],
        { WitnessedMonths: 1 } => T["New, {0} month of record", 1],
        { WitnessedMonths: < MonthsOfYoungLender } => T["New, {0} months of record", record.WitnessedMonths],
        { Score: { } score } => T["Score {0} of 100", score],
        _ => T["No score yet"],
    };

    /// <summary>Anybody can choose any name, so one from another node is always shown with this.</summary>
    public static string Source(this Words words, string? domain, string did) =>
        domain ?? words["no checked domain, …{0}", did[^8..]];

    public static string Age(this Words words, DateTimeOffset? seenAt, DateTimeOffset now) => (now - seenAt) switch
    {
        null => words["age not known"],
        { TotalMinutes: < 2 } => words["seen just now"],
        { TotalHours: < 2 } age => words["seen {0} minutes ago", (int)age.TotalMinutes],
        { TotalDays: < 2 } age => words["seen {0} hours ago", (int)age.TotalHours],
        { } age => words["seen {0} days ago", age.Days],
    };

    public static string Whereabouts(this Words words, NetworkOrganization lender) =>
        $"{words.Country(lender.Country)} · {words.Age(lender.SeenAt, lender.At)}";

    public static string Lender(this Words words, PublishedProject project) => project.NodeDid is { } node
        ? $"{project.Organization} ({words.Source(project.Domain, node)})"
        : project.Organization;

    private const int MonthsOfYoungLender = 12;
}
