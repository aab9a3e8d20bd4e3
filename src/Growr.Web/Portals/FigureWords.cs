using Growr.Actors.Books;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core.Wording;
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

    /// <summary>
    /// A lender in a list of choices, which has no room for a badge. Anybody can choose any name, so the end of a key
    /// tells namesakes apart.
    /// </summary>
    public static string Among(this Words words, NetworkOrganization lender, IEnumerable<NetworkOrganization> all)
    {
        var hasNamesake = all.Any(other => other.Did != lender.Did && LooksLike(other.Name, lender.Name));
        var origin = lender.Domain ?? words["Identity unchecked"];
        return hasNamesake && lender.Domain is null
            ? $"{lender.Name} · {origin} · {words["node's key ends in {0}", $"…{lender.NodeDid[^8..]}"]}"
            : $"{lender.Name} · {origin}";
    }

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

    private static bool LooksLike(string name, string other) => LettersOf(name).SequenceEqual(LettersOf(other));

    private static IEnumerable<char> LettersOf(string name) =>
        name.Where(char.IsLetterOrDigit).Select(char.ToUpperInvariant);

    public const int MonthsOfYoungLender = 12;
}
