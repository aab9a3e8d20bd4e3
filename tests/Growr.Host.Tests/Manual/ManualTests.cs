using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Manual;

/// <summary>What the manual says is what the program does.</summary>
public sealed partial class ManualTests(ApiNode node)
{
    [Theory, Requires(Need.Tools)]
    [InlineData("README.md", "until Ctrl-C")]
    [InlineData("docs/concepts/books.md", "signed by its writer")]
    public async Task The_commands_of_a_page_run_as_printed(string page, string said) =>
        Assert.Contains(said, await ManualShell.RunAsync(new ManualPage(page).Runnable("sh")), StringComparison.Ordinal);

    // Both examples register the first operator, so they cannot share a node.
    [Fact, Requires(Need.Tools)]
    public Task Each_example_of_the_API_runs_on_a_new_node() =>
        Assert.CollectionAsync(
            new ManualPage("docs/reference/api.md").Runnable("sh"),
            registration => AssertPrintsAsync(registration, "\"accessToken\":\""),
            story => AssertPrintsAsync(story, "The loan is repaid."));

    [Fact]
    public void Every_page_with_commands_to_run_is_run() =>
        Assert.Equal(
            ["README.md", "docs/concepts/books.md", "docs/reference/api.md"],
            ManualPage.Paths.Where(path => new ManualPage(path).Runnable("sh").Any()));

    [Fact]
    public async Task The_documents_of_the_manual_are_answered()
    {
        var documents = ManualPage.Paths.SelectMany(path => new ManualPage(path).Runnable("graphql")).ToList();
        Assert.NotEmpty(documents);
        foreach (var document in documents) await node.Admin.DataAsync(document);
    }

    [Fact]
    public void Environment_variables_are_those_of_the_program() =>
        AssertListed("docs/operating/configure.md", "GROWR_", Source().SelectMany(text => Names(Variable(), text)));

    [Fact]
    public void Error_codes_are_those_of_the_program() =>
        AssertListed("docs/reference/errors.md", "", typeof(Codes).GetFields()
            .Where(code => code.IsLiteral).Select(code => (string)code.GetRawConstantValue()!));

    private static async Task AssertPrintsAsync(string block, string expected) =>
        Assert.Contains(expected, await ManualShell.RunAsync([block]), StringComparison.Ordinal);

    /// <summary>Compares names with those in the first column of a page's tables that have the prefix.</summary>
    private static void AssertListed(string page, string prefix, IEnumerable<string> names) =>
        Assert.Equal(
            names.Distinct().Order(StringComparer.Ordinal),
            Names(Listed(), new ManualPage(page).Text)
                .Where(name => name.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal));

    internal static IEnumerable<string> Source() =>
        Directory.EnumerateFiles(Path.Combine(Sources.Root, "src"), "*.cs", SearchOption.AllDirectories)
            .Select(File.ReadAllText);

    internal static IEnumerable<string> Names(Regex pattern, string text) =>
        pattern.Matches(text).SelectMany(found => found.Groups[1].Captures).Select(name => name.Value);

    [GeneratedRegex("\"(GROWR_[A-Z_]+)\"")]
    private static partial Regex Variable();

    [GeneratedRegex(@"^\|(?: `([^`]+)`,?)+ \|", RegexOptions.Multiline)]
    private static partial Regex Listed();
}
