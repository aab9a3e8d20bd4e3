using System.CommandLine;
using System.Text.RegularExpressions;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Manual;

/// <summary>What the manual says is what the program does.</summary>
public sealed partial class ManualTests(ApiNode node)
{
    [Theory, Requires(Need.Tools)]
    [InlineData("README.md", "accessToken")]
    [InlineData("docs/api.md", "The loan is repaid.")]
    [InlineData("docs/books.md", "signed by its writer")]
    public async Task The_commands_of_a_page_run_as_printed(string page, string said) =>
        Assert.Contains(said, await ManualShell.RunAsync(new ManualPage(page).Runnable("sh")), StringComparison.Ordinal);

    [Fact]
    public void Every_page_with_commands_to_run_is_run() =>
        Assert.Equal(["README.md", "docs/api.md", "docs/books.md"], ManualPage.Paths.Where(path => new ManualPage(path).Runnable("sh").Any()));

    [Fact]
    public async Task The_documents_of_the_manual_are_answered()
    {
        var documents = ManualPage.Paths.SelectMany(path => new ManualPage(path).Runnable("graphql")).ToList();
        Assert.NotEmpty(documents);
        foreach (var document in documents) await node.Admin.DataAsync(document);
    }

    [Fact]
    public void Commands_and_options_are_those_of_the_program()
    {
        var page = new ManualPage("docs/commands.md");
        var known = Leaves("growr", CommandLine.Root(TextWriter.Null, TextWriter.Null)).ToLookup(leaf => page.Heading(leaf.Path));
        foreach (var section in known)
        {
            var told = Option().Matches(page.Section(section.Key)).Select(found => found.Value).ToHashSet();
            Assert.Equal(section.SelectMany(leaf => leaf.Options).Distinct().Order(StringComparer.Ordinal), told.Order(StringComparer.Ordinal));
        }
    }

    [Fact]
    public void Environment_variables_are_those_of_the_program()
    {
        var read = Directory.EnumerateFiles(Path.Combine(Sources.Root, "src"), "*.cs", SearchOption.AllDirectories)
            .SelectMany(file => Variable().Matches(File.ReadAllText(file))).Select(found => found.Groups[1].Value).ToHashSet();
        var told = VariableRow().Matches(new ManualPage("docs/configuration.md").Text).Select(found => found.Groups[1].Value);
        Assert.Equal(read.Order(StringComparer.Ordinal), told.Order(StringComparer.Ordinal));
    }

    /// <summary>Whatever can be run: a group can do something itself, too.</summary>
    private static IEnumerable<(string Path, IEnumerable<string> Options)> Leaves(string path, Command command)
    {
        var below = command.Subcommands.SelectMany(next => Leaves($"{path} {next.Name}", next));
        if (command.Action is null) return below;
        var options = command.Options.Select(option => option.Name);
        return below.Prepend((path, options.Where(name => name is not ("--help" or "--version"))));
    }

    [GeneratedRegex("--[a-z][a-z-]*")]
    private static partial Regex Option();

    [GeneratedRegex("\"(GROWR_[A-Z_]+)\"")]
    private static partial Regex Variable();

    [GeneratedRegex(@"^\| `(GROWR_[A-Z_]+)` \|", RegexOptions.Multiline)]
    private static partial Regex VariableRow();
}
