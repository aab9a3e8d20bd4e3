using Growr.Host.Tests.Support;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Program;

/// <summary>Runs examples/visit.mjs, the client of docs/reference/node-calls.md.</summary>
public sealed class TheyVisitANodeTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-visit-");

    [Fact]
    public async Task JavaScript_calls_a_node_verifies_its_manifests_and_copies_a_book_on_one_connection()
    {
        File.Copy(Path.Combine(Repository.Root, "examples", "visit.mjs"), In("visit.mjs"));
        Directory.CreateSymbolicLink(In("node_modules"), Path.Combine(Repository.Peers, "node_modules"));
        Assert.Equal(0, (await GrowrProcess.RunAsync("demo", "--data", In("data"), "--json")).ExitCode);
        await using var growr = GrowrProcess.Start(
            "run", "--data", In("data"), "--listen", "127.0.0.1:0", "--json", "--network", "example",
            "--node-name", "Lakeside");
        var ready = await growr.JsonAsync();
        var (did, address) = (ready.GetProperty("nodeDid").GetString(), ready.GetProperty("tcp").GetString()!);

        await using var visitor = JsProcess.StartIn(_folder.FullName, "visit.mjs", [.. address.Split(':'), "example"]);
        var lines = new List<string>();
        await visitor.ReadUntilAsync("visit", "a copied book", line =>
        {
            lines.Add(line);
            TestContext.Current.TestOutputHelper?.WriteLine(line);
            return line.StartsWith("loans", StringComparison.Ordinal);
        });
        await visitor.EndedAsync();

        Assert.Equal([$"node: Lakeside, {did}", $"directory: {did}"], lines[..2]);
        Assert.Matches("^project: .+, KES$", lines[2]);
        Assert.Matches(@"^loans of Ahero Growers: [1-9]\d* verified blocks, [1-9]\d* monthly figures$", lines[^1]);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private string In(string name) => Path.Combine(_folder.FullName, name);
}
