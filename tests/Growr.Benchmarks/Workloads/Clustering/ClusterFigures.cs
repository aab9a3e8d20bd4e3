namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>What does a cluster cost? Measured from outside, with real processes and a PostgreSQL.</summary>
internal static class ClusterFigures
{
    /// <returns>The exit code. A limit that is missed is printed, and is not a failure.</returns>
    public static async Task<int> RunAsync(string[] arguments, CancellationToken stop)
    {
        var names = arguments.ToList();
        var isSmall = names.Remove("--small");
        if (names.Except(Groups.Keys).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync(
                $"There is no group {unknown}. Choose from: {string.Join(' ', Groups.Keys)}");
            return 2;
        }
        Console.WriteLine(Limit.Head);
        try
        {
            foreach (var name in names is [] ? [.. Groups.Keys] : names)
            {
                await using var site = new Site { IsSmall = isSmall, Stop = stop };
                foreach (var row in await Groups[name](site))
                    Console.WriteLine(Limit.All.Single(limit => limit.Name == row.Name).Compared(row, isJson: false));
            }
            return 0;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            await Console.Error.WriteLineAsync("Stopped.");
            return 1;
        }
    }

    public static string? TakePath(List<string> arguments, string option) =>
        Take(arguments, option) is { } path ? Path.GetFullPath(path) : null;

    /// <summary>Takes an option and its value out of the arguments; null if it is not among them.</summary>
    public static string? Take(List<string> arguments, string option)
    {
        var at = arguments.IndexOf(option);
        if (at < 0 || at + 1 == arguments.Count) return null;
        var value = arguments[at + 1];
        arguments.RemoveRange(at, 2);
        return value;
    }

    private static readonly OrderedDictionary<string, Func<Site, Task<Measurement[]>>> Groups = new()
    {
        ["noisy"] = NoisyNeighbour.MeasureAsync,
    };
}
