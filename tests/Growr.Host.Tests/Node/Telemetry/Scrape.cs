using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Deploy;

namespace Growr.Host.Tests.Node.Telemetry;

/// <summary>What Prometheus reads from a node at one moment.</summary>
internal sealed partial class Scrape(string text)
{
    public static async Task<Scrape> OfAsync(Uri metrics) => new(await DeployedNode.AskAsync(metrics));

    public IEnumerable<string> Names => Sample().Matches(text).Select(one => one.Groups[1].Value).Distinct();

    /// <summary>The only sample of a name, or the only one with a label of some value.</summary>
    public double this[string name, string? label = null] =>
        double.Parse(
            Assert
                .Single(
                    Sample().Matches(text),
                    one => one.Groups[1].Value == name && (label is null || one.Value.Contains($"\"{label}\""))
                )
                .Groups[2].Value,
            CultureInfo.InvariantCulture
        );

    [GeneratedRegex(@"^(\w+)(?:\{.*\})? (\S+)", RegexOptions.Multiline)]
    private static partial Regex Sample();
}
