using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades.Peers;

/// <summary>The files of <c>Golden/peers-1.5.0</c>, whose README says how they were made.</summary>
internal static class PeerRecording
{
    public const string Name = "peers-1.5.0";

    private const string CallsFile = "calls.jsonl";

    public static IReadOnlyList<PeerExchange> Calls => field ??=
    [
        .. File.ReadLines(Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden", Name, CallsFile))
            .Select(line => JsonSerializer.Deserialize<PeerExchange>(line, JsonSerializerOptions.Web)!),
    ];

    /// <summary>Writes the nodes' data, and then the first call of each form.</summary>
    public static async Task MakeAsync(PeerStory story, string folder)
    {
        await story.BeginAsync();
        foreach (var (name, node) in story.Nodes)
        {
            // Another process reads the files, because closing one here would drop SQLite's locks on it.
            string[] arguments = ["-czf", $"{folder}/{name}.tar.gz", "-C", node.DataFolder, "--exclude=LOG*", "."];
            using var tar = Process.Start("tar", arguments);
            await tar.WaitForExitAsync();
            Assert.Equal(0, tar.ExitCode);
        }
        await story.FinishAsync();
        var calls = story.Heard.DistinctBy(call => (call.From, call.To, string.Concat(call.Fields().Distinct())));
        await File.WriteAllLinesAsync(
            Path.Combine(folder, CallsFile), calls.Select(call => JsonSerializer.Serialize(call, PeerJson.Options)));
    }
}
