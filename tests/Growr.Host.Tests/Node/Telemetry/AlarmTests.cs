using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Deploy;
using Growr.Host.Tests.Manual;

namespace Growr.Host.Tests.Node.Telemetry;

/// <summary>Rules and runbooks belong together. <see cref="TracedClusterTests"/> compares them with members.</summary>
public sealed partial class AlarmTests
{
    private const string PagePath = "docs/operating/troubleshooting.md";

    private static readonly string Page = new ManualPage(PagePath).Text;

    private static readonly JsonArray Rules =
        DeployFile.Yaml("prometheus/alerts.yml")["groups"]![0]!["rules"]!.AsArray();

    /// <summary>The metrics that the rules and the page name.</summary>
    internal static IEnumerable<string> Metrics =>
        Rules
            .Select(rule => $"{rule!["expr"]}")
            .Append(Page)
            .SelectMany(text => Metric().Matches(text))
            .Select(found => found.Value);

    /// <summary>Those that only a node of a network has. NetworkOptionsTests compares them with a mirror.</summary>
    internal static IEnumerable<string> OfNetwork =>
        Metrics.Where(name => name.StartsWith("growr_network_", StringComparison.Ordinal));

    [Fact]
    public void Every_alert_links_to_a_section_that_says_what_it_means_and_what_to_do() =>
        Assert.All(Rules, rule =>
        {
            var runbook = (string)rule!["annotations"]!["runbook"]!;
            var section = Assert.Single(Symptom().Matches(Page), symptom =>
                runbook == $"{PagePath}#{ManualPage.AnchorOf(symptom.Groups["heading"].Value)}");
            var paragraphs = section.Groups["text"].Value.Trim().Split("\n\n");
            Assert.StartsWith($"`{rule["alert"]}` fires", paragraphs[0], StringComparison.Ordinal);
            Assert.True(paragraphs.Length > 1, $"{runbook} needs a paragraph that says what to do.");
        });

    [Fact]
    public void Every_alert_on_the_page_has_a_rule() =>
        Assert.Equal(
            Rules.Select(rule => (string)rule!["alert"]!).Order(),
            Alert().Matches(Page).Select(found => found.Value).Distinct().Order()
        );

    [GeneratedRegex("growr_[a-z_]+")]
    private static partial Regex Metric();

    [GeneratedRegex(@"Growr[A-Z]\w+")]
    private static partial Regex Alert();

    [GeneratedRegex(@"\n### (?<heading>.+)(?<text>(\n(?!##).*)*)")]
    private static partial Regex Symptom();
}
