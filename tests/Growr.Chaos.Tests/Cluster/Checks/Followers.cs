using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Two processes, ours and one in JavaScript, that follow all books at all members.</summary>
internal sealed class Followers(ClusterUnderTest cluster, Workload load, LogFile log) : IAsyncDisposable
{
    private readonly List<Process> _processes = [];
    private readonly ConcurrentDictionary<Head, bool> _heads = [];

    /// <summary>The keys of the books that they follow. Those for investors are left to the fund's node.</summary>
    public string[] Books { get; private set; } = [];

    /// <summary>Every signed head that one of them has seen.</summary>
    public IEnumerable<Head> Heads => _heads.Keys;

    private string Peers => string.Join(',', cluster.Members.Select(member => member.Peer));

    public async Task StartAsync()
    {
        Books = Parse<string[]>(await Shell.RunAsync(JavaScript("keys")));
        Follow("JavaScript", JavaScript("follow"));
        Follow("ours", [
            .. Inside, Path.Combine(AppContext.BaseDirectory, "Growr.Chaos.Tests"), OurFollower.Command,
            string.Join(',', Books), Peers]);
        await Wait.UntilAsync("both followers see a head", () => Heads.DistinctBy(head => head.Witness).Count() == 2);
    }

    /// <summary>Copies all books again from each member. All of them, and the followers, must reach the end.</summary>
    public async Task<List<Book>> ReadBooksAsync(IEnumerable<Head> agreed)
    {
        var lengths = agreed.GroupBy(head => head.Book, head => head.Length).ToDictionary(b => b.Key, b => b.Max());
        var read = await Shell.RunAsync([.. JavaScript("read"), JsonSerializer.Serialize(lengths)]);
        var lines = read.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .ToLookup(line => line.StartsWith("{\"key\"", StringComparison.Ordinal));
        foreach (var line in lines[false])
            Hear("members at the end", line);
        foreach (var witness in (string[])["JavaScript", "ours"])
            foreach (var (book, length) in lengths)
                await Wait.UntilAsync($"the follower \"{witness}\" has {length} blocks of {book}", () =>
                    load.Recorder.Findings.Any(finding => finding.Harm == Harm.Forked)
                    || Heads.Any(head => head.Witness == witness && head.Book == book && head.Length >= length));
        return [.. lines[true].Select(Parse<Book>)];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }
    }

    private string[] Inside => [.. cluster.Room.Hub.Enter, "env", $"TMPDIR={cluster.Room.Hub.Disk}"];

    private string[] JavaScript(string command) =>
    [
        .. Inside, "node", Path.Combine(Repository.Peers, "witness.mjs"), command, cluster.KeyFile,
        string.Join(',', load.Offices.Select(office => office.Id)), Peers,
    ];

    private void Follow(string witness, string[] line)
    {
        var process = Shell.Start(line);
        _processes.Add(process);
        process.OutputDataReceived += (_, said) => Hear(witness, said.Data);
        process.ErrorDataReceived += (_, said) => log.Write(said.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    private void Hear(string witness, string? line)
    {
        log.Write($"{witness} {line ?? "has ended"}");
        if (line is not ['{', .., '}'])
            return;
        if (JsonElement.Parse(line).Find("conflict") is { } conflict)
            load.Recorder.Add(new Finding(Harm.Forked, $"{witness}: {conflict}"));
        else
            _heads[Parse<Head>(line) with { Witness = witness }] = true;
    }

    private static T Parse<T>(string json) => JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;
}
