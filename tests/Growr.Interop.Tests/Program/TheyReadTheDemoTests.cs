using System.Text.Json;
using Growr.Interop.Tests.Support;

namespace Growr.Interop.Tests.Program;

/// <summary>JavaScript reads the public loan book of <c>growr demo --serve</c>, and sees it grow. It verifies every block by itself.</summary>
public sealed class TheyReadTheDemoTests(ServedDemo demo) : IClassFixture<ServedDemo>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-readme-");
    private readonly JsonElement _book = demo.LoanBook;
    private readonly string[] _tcp = demo.Tcp;

    [Fact]
    public Task The_example_prints_the_loan_book_and_the_next_new_loan() =>
        PrintsAndFollowsAsync("read-book.mjs", [Key, .. _tcp]);

    [Fact]
    public Task The_swarm_example_finds_the_loan_book_by_its_key_and_follows_it() =>
        PrintsAndFollowsAsync("follow-book.mjs", [Key, demo.Bootstrap]);

    [Fact]
    public async Task The_peer_of_the_tests_reads_it_and_hears_of_the_next_row()
    {
        await using var reader = JsProcess.Start("read-bee.mjs", _tcp[0], _tcp[1], _book.GetProperty("keyHex").GetString()!, "--follow");
        var summary = JsonDocument.Parse(await reader.ReadUntilAsync("read", "the summary", line => line.Contains("treeHash", StringComparison.Ordinal)));
        var length = summary.RootElement.GetProperty("length").GetUInt64();
        Assert.True(length >= _book.GetProperty("length").GetUInt64());
        var change = await reader.ReadAsync("follow", "a change");
        Assert.True(change.GetProperty("seq").GetUInt64() >= length, change.ToString());
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private string Key => _book.GetProperty("key").GetString()!;

    private async Task PrintsAndFollowsAsync(string script, string[] arguments)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, script), Example(script));
        Directory.CreateSymbolicLink(Path.Combine(_folder.FullName, "node_modules"), Path.Combine(Repository.Peers, "node_modules"));
        await using var reader = JsProcess.StartIn(_folder.FullName, script, arguments);
        var known = new HashSet<string>();
        await reader.ReadUntilAsync("read", "the book's own entry", line =>
        {
            if (line.StartsWith("l/", StringComparison.Ordinal)) known.Add(line.Split(' ')[0]);
            return line.StartsWith("m/book", StringComparison.Ordinal);
        });
        Assert.True(known.Count >= 7, $"{known.Count} loans");
        await reader.ReadUntilAsync("grow", "a new loan", line =>
            line.StartsWith("written l/", StringComparison.Ordinal) && !known.Contains(line.Split(' ')[1]));
    }

    /// <summary>An example may use only the packages that its first lines say to install.</summary>
    private static string Example(string name)
    {
        var script = File.ReadAllLines(Path.Combine(Repository.Root, "examples", name));
        var installed = script[1].Split("npm install ")[1].Split(' ');
        var used = script.Where(line => line.StartsWith("import ", StringComparison.Ordinal)).Select(line => line.Split('\'')[1]);
        Assert.Empty(used.Except([.. installed, "net"]));
        return string.Join('\n', script);
    }
}
