using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Manual;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Node.Telemetry;

/// <summary>Rules and pages belong together. <see cref="TracedClusterTests"/> compares them with members.</summary>
public sealed partial class AlarmTests
{
    private static readonly JsonArray Rules =
        DeployFile.Yaml("prometheus/alerts.yml")["groups"]![0]!["rules"]!.AsArray();

    /// <summary>The metrics that rules and pages name.</summary>
    internal static IEnumerable<string> Metrics =>
        Rules
            .SelectMany(rule => Metric().Matches($"{rule!["expr"]} {new ManualPage(PageOf(rule)).Text}"))
            .Select(found => found.Value);

    /// <summary>Those that only a node of a network has. NetworkOptionsTests compares them with a mirror.</summary>
    internal static IEnumerable<string> OfNetwork =>
        Metrics.Where(name => name.StartsWith("growr_network_", StringComparison.Ordinal));

    [Fact]
    public void Every_alarm_has_a_page_that_says_what_it_means_what_to_look_at_and_what_to_do() =>
        Assert.All(Rules, rule =>
        {
            var page = new ManualPage(PageOf(rule));
            Assert.StartsWith($"# {rule!["alert"]}\n", page.Text, StringComparison.Ordinal);
            foreach (var heading in (string[])["## What it means", "## What to look at", "## What to do"])
                Assert.NotEmpty(page.Section(heading).Trim());
            var row = $"| [{rule["alert"]}]({PageOf(rule)["docs/operating/".Length..]}) | {rule["labels"]!["severity"]} |";
            Assert.Contains(row, new ManualPage("docs/operating/monitor.md").Text, StringComparison.Ordinal);
        });

    [Fact]
    public void Every_page_has_an_alarm() =>
        Assert.Equal(
            Rules.Select(rule => Path.Combine(Sources.Root, PageOf(rule))).Order(),
            Directory.GetFiles(Path.Combine(Sources.Root, "docs/operating/alerts")).Order()
        );

    private static string PageOf(JsonNode? rule) => (string)rule!["annotations"]!["runbook"]!;

    [GeneratedRegex("growr_[a-z_]+")]
    private static partial Regex Metric();
}
