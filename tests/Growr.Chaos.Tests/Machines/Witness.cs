using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using Growr.Chaos.Tests.Cluster;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Machines;

/// <summary>Follows all books at all three machines with Holepunch's packages, and keeps every signed head.</summary>
internal sealed class Witness : IAsyncDisposable
{
    private readonly Machine _hub;
    private readonly Recorder _recorder;
    private readonly LogFile _log;
    private readonly string[] _arguments;
    private readonly Process _follower;
    private readonly ConcurrentQueue<Head> _heads = [];

    public Witness(Machine hub, Deployment deployment, Workload load, LogFile log)
    {
        _hub = hub;
        _recorder = load.Recorder;
        _log = log;
        _arguments =
        [
            $"{deployment.Files}/secrets/shared.key",
            string.Join(',', load.Offices.Select(office => office.Id)),
            string.Join(',', deployment.Servers.Select(server => $"{server.Machine.Address}:{Member.PeerPort}")),
        ];
        _follower = Shell.Start(CommandLine("follow"));
        _follower.OutputDataReceived += (_, line) => Hear("follower", line.Data);
        _follower.ErrorDataReceived += (_, line) => log.Write(line.Data);
        _follower.BeginOutputReadLine();
        _follower.BeginErrorReadLine();
    }

    public IEnumerable<Head> Heads => _heads;

    public async Task<string[]> KeysAsync() => Parse<string[]>(await Shell.RunAsync(CommandLine("keys")));

    /// <summary>Copies all books again from each machine, up to the heads that the database has.</summary>
    public async Task<List<Book>> ReadBooksAsync(IEnumerable<Head> stored)
    {
        var lengths = stored.GroupBy(head => head.Book, head => head.Length)
            .ToDictionary(book => book.Key, book => book.Max());
        var read = await Shell.RunAsync([.. CommandLine("read"), JsonSerializer.Serialize(lengths)]);
        var isBook = read.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .ToLookup(line => line.StartsWith("{\"key\"", StringComparison.Ordinal));
        foreach (var line in isBook[false])
            Hear("members at the end", line);
        return [.. isBook[true].Select(Parse<Book>)];
    }

    public async ValueTask DisposeAsync()
    {
        _follower.Kill();
        await _follower.WaitForExitAsync();
        _follower.Dispose();
    }

    private string[] CommandLine(string command) =>
    [
        .. _hub.Enter, "env", $"TMPDIR={_hub.Disk}", "node", $"{Repository.Peers}/witness.mjs", command, .. _arguments,
    ];

    private void Hear(string witness, string? line)
    {
        _log.Write(line);
        if (line is not ['{', .., '}'])
            return;
        if (JsonElement.Parse(line).Find("conflict") is { } conflict)
            _recorder.Add(new Finding(Harm.Forked, conflict));
        else
            _heads.Enqueue(Parse<Head>(line) with { Witness = witness });
    }

    private static T Parse<T>(string json) => JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;
}
