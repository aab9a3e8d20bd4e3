using System.Text.RegularExpressions;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Manual;

/// <summary>
/// The guides tell people what to press. Bold type in them is a text of the pages, with "…" for what a page fills in.
/// The currency at the end of a field's label is left out.
/// </summary>
public sealed partial class GuideTests
{
    private static readonly string Docs = Path.Combine(Sources.Root, "docs");

    private static readonly HashSet<string> Labels =
    [
        .. from key in PortalTexts.All
           let shown = Catalog.Hole().Replace(Words.Catalog.In("en").Find(key) ?? key, "…")
           select shown.EndsWith(", …", StringComparison.Ordinal) ? shown[..^3] : shown,
    ];

    public static TheoryData<string> Guides => new(((string[])["office", "investors"])
        .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Docs, folder), "*.md"))
        .Select(file => Path.GetRelativePath(Docs, file)).Append("start.md"));

    [Theory, MemberData(nameof(Guides))]
    public void Every_label_in_a_guide_is_a_text_of_the_pages(string guide)
    {
        var named = Bold().Matches(TextOf(guide)).Select(found => found.Groups[1].Value).ToList();
        Assert.NotEmpty(named);
        Assert.True(named.All(Labels.Contains), $"No page has:\n{string.Join('\n', named.Except(Labels))}");
    }

    [Theory, MemberData(nameof(Guides))]
    public void A_guide_names_no_field_of_the_API(string guide) => Assert.DoesNotMatch(@"`[a-z]+[A-Z]", TextOf(guide));

    // A label can continue on the next line.
    private static string TextOf(string guide) =>
        string.Join(' ', File.ReadLines(Path.Combine(Docs, guide)).Select(line => line.Trim()));

    [GeneratedRegex(@"\*\*(.+?)\*\*")]
    private static partial Regex Bold();
}
