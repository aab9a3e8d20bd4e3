using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Manual;

/// <summary>People read a message once. These habits made them read it twice; each pattern says what to write instead.</summary>
public sealed partial class PlainEnglishTests
{
    private const string Habits =
        @"\bunless told\b" // by default
        + @"|\banew\b" // again
        + @"|\bmend(ed|s)?\b" // fix, repair
        + @"|\bof before\b" // previous
        + @"|\b(for|to|of) who (has|is|was|asks|runs)\b" // a person who …, the caller
        + @"|(?<!\bthere )\b(is|are) no (?!longer\b|more\b)" // is not a …
        + @"|\bnobody may\b" // only … can
        + @"|\bstands in\b" // is stored in, is in
        + @"|\b(she|hers?|herself|he|his|him|himself)\b"; // the borrower, they

    [Fact]
    public void What_the_program_says_has_none_of_them()
    {
        var folder = Path.Combine(Sources.Root, "src");
        var files = ((string[])["Growr.Node", "Growr.Features", "Growr.Web", "Growr.Host"])
            .SelectMany(one => Directory.EnumerateFiles(Path.Combine(folder, one), "*.cs", SearchOption.AllDirectories))
            .Where(file => !file.Contains("/obj/", StringComparison.Ordinal)).ToList();
        Assert.InRange(files.Count, 800, 4_000);
        var said =
            from file in files
            let name = Path.GetRelativePath(folder, file)
            where name != SignedText
            from Match text in Text().Matches(Joint().Replace(File.ReadAllText(file), ""))
            where text.Value.Contains(' ', StringComparison.Ordinal) && Habit().IsMatch(text.Value)
            select $"{name}: {text.Value}";
        Assert.Empty(said);
    }

    [Fact]
    public void Nor_have_the_descriptions_of_the_schema() =>
        Assert.DoesNotContain(DescriptionTests.All(), part => Habit().IsMatch(part.Description ?? ""));

    /// <summary>The words of a signed agreement change only with the number of its template.</summary>
    private const string SignedText = "Growr.Features/Documents/LoanAgreement.cs";

    [GeneratedRegex(Habits, RegexOptions.IgnoreCase)]
    private static partial Regex Habit();

    [GeneratedRegex(@"""(?:[^""\\\n]|\\.)*""")]
    private static partial Regex Text();

    /// <summary>Where a long text goes on in the next line.</summary>
    [GeneratedRegex(@"""\s*\+\s*\$?""")]
    private static partial Regex Joint();
}
