using System.Net;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Node.Running;

/// <summary>
/// Nodes killed at any moment of a start. Of files most kills are images of the folder, taken while the process stands
/// still: what kill -9 leaves, without a process for each.
/// </summary>
public sealed class KilledStartTests(PostgresServer server, ToldFolder told)
{
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromMinutes(2);

    private readonly List<string> _failed = [];

    [Fact]
    public async Task A_kill_at_any_moment_of_a_start_keeps_no_later_start_from_working()
    {
        var (random, first, later) = (new Random(Depth.Seed), Depth.Pick(2, 5, 29), Depth.Pick(1, 3, 15));
        using (var empty = new TestFolder())
            await OnFilesAsync(empty, random, first);
        using (var old = told.Copy())
            await OnFilesAsync(old, random, later);
        Report("files", first + later);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Nor_does_a_kill_of_a_first_start_on_PostgreSQL()
    {
        var (random, rounds) = (new Random(Depth.Seed), Depth.Pick(1, 2, 6));
        for (var round = 0; round < rounds; round++)
            await OnServerAsync(random, (round + random.NextDouble()) / rounds);
        Report("PostgreSQL", rounds);
    }

    private void Report(string storage, int kills)
    {
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"simulation of killed starts on {storage}: {kills} kills, {_failed.Count} failed starts");
        Assert.Empty(_failed);
    }

    /// <summary>
    /// Takes images of a folder all through one start, and starts on those that are spread evenly over what changed.
    /// </summary>
    private async Task OnFilesAsync(TestFolder folder, Random random, int count)
    {
        using var images = new TestFolder();
        var (taken, last) = (new List<string>(), "");
        await using (var growr = GrowrProcess.Start(Run(folder.Path)))
        {
            for (
                var ready = growr.LineAsync();
                !ready.IsCompleted;
                await Task.WhenAny(ready, Task.Delay(random.Next(30)))
            )
            {
                await growr.SignalAsync("STOP");
                var (state, to) = (StateOf(folder.Path), Path.Combine(images.Path, $"{taken.Count}"));
                if (state != last)
                    taken.Add(Copy(folder.Path, to));
                last = state;
                await growr.SignalAsync("CONT");
            }
            await growr.SignalAsync("KILL");
        }
        for (var i = 0; i < count; i++)
            await StartAgainAsync(taken[(int)((i + random.NextDouble()) * taken.Count / count)], null);
    }

    /// <summary>Kills a first start once it has come so far, from 0 to 1.</summary>
    private async Task OnServerAsync(Random random, double moment)
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        await using (var growr = GrowrProcess.Start([.. Run(folder.Path), "--database", database]))
        {
            // The database is reached about half way; most of what can be cut short comes after.
            await Task.WhenAny(growr.LineAsync(), ReachedAsync(folder.Path));
            await Task.WhenAny(
                growr.LineAsync(),
                Task.Delay(TimeSpan.FromMilliseconds(moment * random.Next(2000, 3000)))
            );
            await growr.SignalAsync("KILL");
            await growr.EndAsync();
        }
        await StartAgainAsync(folder.Path, database);
    }

    private async Task StartAgainAsync(string folder, string? database)
    {
        try
        {
            await StartAsync(folder, database).WaitAsync(StartTimeMax);
        }
        catch (Exception fault)
        {
            _failed.Add($"{folder}: {fault.GetType().Name} {fault.Message}");
        }
    }

    private static async Task StartAsync(string folder, string? database)
    {
        var http = new IPEndPoint(IPAddress.Loopback, 0);
        await using var node = await OwnNode.StartAsync(
            new NodeSettings
            {
                DataFolder = folder,
                Database = database,
                Http = http,
            }
        );
        await using var api = await ApiServer.StartAsync(node, http);
        Assert.NotNull(api.SetupCode);
    }

    private static Task ReachedAsync(string folder) =>
        Wait.UntilAsync(() => File.Exists(Path.Combine(folder, "primary.key")));

    private static string[] Run(string folder) =>
        ["run", "--data", folder, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json"];

    private static string StateOf(string folder) =>
        string.Join(
            '\n',
            new DirectoryInfo(folder)
                .EnumerateFiles("*", SearchOption.AllDirectories)
                .Select(file => $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}")
                .Order(StringComparer.Ordinal)
        );

    private static string Copy(string folder, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var inner in Directory.EnumerateDirectories(folder, "*", SearchOption.AllDirectories))
            Directory.CreateDirectory(Target(inner));
        foreach (var file in Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories))
            File.Copy(file, Target(file));
        return to;

        string Target(string path) => Path.Combine(to, Path.GetRelativePath(folder, path));
    }
}
