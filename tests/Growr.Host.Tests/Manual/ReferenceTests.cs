using System.CommandLine;
using System.Text.RegularExpressions;
using Growr.Host.Cli;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Manual;

/// <summary>The references that the site generates have every command, option, field and metric.</summary>
public sealed partial class ReferenceTests(ReferenceTests.Pages pages) : IClassFixture<ReferenceTests.Pages>
{
    private static readonly Dictionary<string, string> RootPages = new()
    {
        ["Query"] = "queries",
        ["Mutation"] = "mutations",
        ["Subscription"] = "subscriptions",
    };

    [Fact]
    public void Each_command_has_exactly_its_options_with_their_meanings() =>
        Assert.All(Commands(), known =>
        {
            var section = Plain(pages["commands"].Section($"## {known.Path}"));
            var options = known.Command.Options.Where(option => option.Name != "--help").ToList();
            Assert.Contains(known.Command.Description!, section, StringComparison.Ordinal);
            Assert.Equal(options.Select(option => option.Name), OptionRow().Matches(section).Select(row => row.Value));
            Assert.All(options, option => Assert.Contains(option.Description!, section, StringComparison.Ordinal));
        });

    [Fact]
    public void Defaults_do_not_come_from_the_settings_of_whoever_builds_the_site() =>
        Assert.Contains(
            "[default: growr-data]", Plain(pages["commands"].Section("## growr backup")), StringComparison.Ordinal);

    [Fact]
    public void Each_part_of_the_schema_is_under_its_heading_with_its_description() =>
        Assert.All(DescriptionTests.All().Where(part => !RootPages.ContainsKey(part.Name)), part =>
        {
            var names = part.Name.TrimEnd(')').Split('.', '(');
            var section = RootPages.TryGetValue(names[0], out var page)
                ? pages[page].Section($"## `{names[1]}`")
                : pages["types"].Section($"## `{names[0]}`");
            Assert.Contains(Plain(part.Description!), Plain(section), StringComparison.Ordinal);
        });

    [Fact]
    public void An_argument_has_its_default_and_a_result_links_to_its_type()
    {
        var loans = pages["queries"].Section("## `loans`");
        Assert.Contains("| `first`: `Int`, by default `20` |", loans, StringComparison.Ordinal);
        Assert.Contains("Returns [`LoanPage!`](types.md#loanpage).", loans, StringComparison.Ordinal);
    }

    [Fact]
    public void The_written_page_names_exactly_the_commands_that_can_be_run() =>
        Assert.Equal(
            Commands().Where(known => known.Command.Action is not null).Select(known => known.Path).Order(),
            Named().Matches(new ManualPage("docs/reference/commands.md").Text)
                .Select(found => found.Value).Distinct().Order());

    /// <summary>No single node creates all metrics, so their names are read from the source.</summary>
    [Fact]
    public void Each_metric_is_listed_with_a_description_of_its_own()
    {
        var declared =
            from text in ManualTests.Source()
            from name in ManualTests.Names(Instrument(), text)
            let isWhole = name.StartsWith("growr.", StringComparison.Ordinal)
            select isWhole ? name : ManualTests.Names(Prefix(), text).First() + name;
        var rows = MetricRow().Matches(pages["metrics"].Text);
        Assert.NotEmpty(rows);
        Assert.Equal(declared.Order(StringComparer.Ordinal), rows.Select(row => row.Groups[1].Value));
        Assert.Distinct(rows.Select(row => row.Groups[2].Value));
    }

    private static IEnumerable<(string Path, Command Command)> Commands() =>
        From("growr", CommandLine.Root(TextWriter.Null, TextWriter.Null));

    private static IEnumerable<(string Path, Command Command)> From(string path, Command command) =>
        command.Subcommands.SelectMany(next => From($"{path} {next.Name}", next)).Prepend((path, command));

    /// <summary>A text without the marks of Markdown.</summary>
    private static string Plain(string text) => text.Replace("\\", "").Replace("`", "");

    [GeneratedRegex(@"(?<=^\| )--[a-z-]+", RegexOptions.Multiline)]
    private static partial Regex OptionRow();

    [GeneratedRegex("(?<=`)growr [a-z -]+(?=`)")]
    private static partial Regex Named();

    [GeneratedRegex(@"^\| `(.+)` \| (.+\.) \|$", RegexOptions.Multiline)]
    private static partial Regex MetricRow();

    [GeneratedRegex(@"(?:Gauge|Counter|Histogram)(?:<\w+>)?\(\s*(?:meter[^,]*,\s*)?""([a-z._]+)""")]
    private static partial Regex Instrument();

    /// <summary>What a file puts before the short names of its instruments.</summary>
    [GeneratedRegex(@"""(growr\.[a-z.]+)\{name\}""")]
    private static partial Regex Prefix();

    /// <summary>The pages, made once by the script that the site uses.</summary>
    public sealed class Pages : IAsyncLifetime
    {
        private readonly Dictionary<string, ManualPage> _pages = [];

        internal ManualPage this[string name] => _pages[name];

        public async ValueTask InitializeAsync()
        {
            using var folder = new TestFolder();
            await Bash.RunAsync(
                """docs/site/references "$program" "$folder" """,
                Sources.Root,
                ("program", Path.Combine(AppContext.BaseDirectory, "growr")),
                ("folder", folder.Path),
                ("GROWR_DATA", "another-folder"));
            foreach (var file in Directory.EnumerateFiles(folder.Path))
                _pages[Path.GetFileNameWithoutExtension(file)] = new ManualPage(file);
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
