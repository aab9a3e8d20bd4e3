using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Manual;

/// <summary>Readers can reach every page, and no link leads nowhere.</summary>
public sealed partial class LinkTests
{
    [Fact]
    public void Every_link_leads_to_a_file_and_its_heading()
    {
        string[] others =
        [
            "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "deploy/README.md",
            "src/Growr.Hypercore/README.md",
        ];
        var links = ManualPage.Paths.Concat(others).SelectMany(LinksOf).ToList();
        Assert.NotEmpty(links);
        Assert.All(links, link => Assert.True(Exists(link.Target, link.Anchor)));
    }

    [Fact]
    public void Every_page_is_in_the_index() =>
        Assert.Empty(ManualPage.Paths
            .Except(["README.md", "docs/README.md"])
            .Select(FullPath)
            .Except(LinksOf("docs/README.md").Select(link => link.Target)));

    [Theory]
    [InlineData("src", "*.cs")]
    [InlineData("tests", "*.cs")]
    [InlineData("deploy", "*")]
    public void Every_page_that_code_or_settings_name_exists(string folder, string files)
    {
        var named = (
            from part in Directory.EnumerateDirectories(FullPath(folder), folder == "deploy" ? "*" : "Growr.*")
            from file in Directory.EnumerateFiles(part, files, SearchOption.AllDirectories)
            from Match page in PagePath().Matches(File.ReadAllText(file))
            select (file, Page: page.Value)).ToList();
        Assert.NotEmpty(named);
        Assert.All(named, one => Assert.True(File.Exists(FullPath(one.Page))));
    }

    private static IEnumerable<(string Page, string Target, string Anchor)> LinksOf(string page) =>
        from Match link in Link().Matches(Prose(page))
        let path = link.Groups[1].Value
        select (page, FullPath(path.Length == 0 ? page : Path.Combine(page, "..", path)), link.Groups[2].Value);

    private static bool Exists(string target, string anchor) =>
        Path.Exists(target) && (anchor.Length == 0 || Heading().Matches(Prose(target))
            .Select(heading => ManualPage.AnchorOf(heading.Groups[1].Value))
            .Contains(anchor, StringComparer.OrdinalIgnoreCase));

    private static string Prose(string page) => CodeBlock().Replace(new ManualPage(page).Text, "");

    private static string FullPath(string path) => Path.GetFullPath(path, Sources.Root);

    [GeneratedRegex(@"\]\((?![a-z]+:)([^)#]*)#?([^)]*)\)")]
    private static partial Regex Link();

    [GeneratedRegex("^#+ (.+)", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex("```.*?```", RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"(?<![\w/])docs/[\w/-]+\.md")]
    private static partial Regex PagePath();
}
