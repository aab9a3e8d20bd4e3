using System.Text.RegularExpressions;
using Growr.Features.Texts;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Everything;

/// <summary>Members and an agent dial again and again, and try each answer to each new screen.</summary>
internal static partial class Screens
{
    /// <summary>Each English text, by the pattern of its first line. Longer ones come first.</summary>
    private static readonly (string Id, Regex Start)[] Known =
    [
        .. from text in PhoneTexts.All[0].Templates
           where !NoScreen().IsMatch(text.Key)
           let words = Hole().Split(text.Value.Split('\n')[0])
           orderby words.Sum(part => part.Length) descending
           select (text.Key, new Regex($"^(CON|END) {string.Join(".*", words.Select(Regex.Escape))}\n")),
    ];

    public static IEnumerable<string> Subjects => Known.Select(one => SubjectOf(one.Id)).Distinct();

    public static async Task TimeAsync(TimedLender lender)
    {
        if (!lender.Timings.Wants("USSD")) return;
        foreach (var person in (string[])["borrower", "applicant", "agent"])
        {
            var (paths, seen) = (new Queue<string[]>([[]]), new HashSet<string>());
            while (paths.TryDequeue(out var path))
            {
                var phone = new Handset(lender.Node.Endpoint, $"{lender.Values[$"{person}Phone"]}");
                if (path is [.. var before, _]) await lender.Timings.InTurnAsync(() => phone.TypeAsync(before));
                var (screen, took) = await lender.Timings.InTurnAsync(() => phone.TypeAsync([.. path.TakeLast(1)]));
                var (id, _) = Array.Find(Known, one => one.Start.IsMatch($"{screen}\n"));
                if (id is null || !seen.Add(id)) continue;
                lender.Timings.Note(SubjectOf(id), $"{person} {SubjectOf(id)}", took);
                foreach (var answer in AnswersTo(id, screen, lender)) paths.Enqueue([.. path, answer]);
            }
        }
    }

    // Another language, a new PIN or a deleted record would end the walk.
    private static IEnumerable<string> AnswersTo(string id, string screen, TimedLender lender) =>
        !screen.StartsWith("CON", StringComparison.Ordinal) || id is "help.lang" or "reg.pin" or "rec.del2" ? []
        : screen.EndsWith("PIN:", StringComparison.Ordinal) ? [Lender.Pin]
        : screen.EndsWith(':') ? ["6000", "6", $"{lender.Values["borrowerPhone"]}"]
        : Choice().Matches(screen).Select(choice => choice.Value);

    private static string SubjectOf(string id) => $"USSD {id.Replace(".nosms", "", StringComparison.Ordinal)}";

    [GeneratedRegex(@"^(sms|add|reason|unit|count|pays|digits)\.|^(more|again|badinput|code\.show|pledge\.line)$")]
    private static partial Regex NoScreen();

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Hole();

    [GeneratedRegex(@"(?<=\n)[1-9](?= )")]
    private static partial Regex Choice();
}
