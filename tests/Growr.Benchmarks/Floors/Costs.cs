using System.Diagnostics;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>How sides are compared: warm, in turns, and with the work that they do after their answers.</summary>
internal static class Costs
{
    public const int Clients = 16;

    /// <summary>A node checks its stored blocks at a fixed rate, which is no part of a request's cost.</summary>
    public static readonly string[] NoPatrol = ["--verify-rate", "0"];

    /// <summary>The medians of some rounds. Who goes first changes with each round.</summary>
    public static async Task<double[]> InTurnsAsync<T>(T[] sides, int rounds, Func<T, Task<double>> measure)
    {
        var figures = Array.ConvertAll(sides, _ => new List<double>());
        for (var round = 0; round < rounds; round++)
            foreach (var side in Enumerable.Range(round, sides.Length).Select(turn => turn % sides.Length))
                figures[side].Add(await measure(sides[side]));
        Site.Note(string.Join(" | ", figures.Select(side => string.Join(' ', side.Select(one => $"{one:0.00}")))));
        return Array.ConvertAll(figures, Median);
    }

    public static double Median(List<double> figures) => figures.Order().ElementAt(figures.Count / 2);

    /// <summary>Milliseconds of processor for some work, until the processes are idle again.</summary>
    public static async Task<double> OfAsync(Func<TimeSpan> processor, Func<Task> work, CancellationToken stop)
    {
        var before = processor();
        await work();
        await QuietAsync(processor, stop);
        return (processor() - before).TotalMilliseconds;
    }

    /// <summary>Waits until less than a fifth of a core is used.</summary>
    public static async Task QuietAsync(Func<TimeSpan> processor, CancellationToken stop, int secondsMax = 20)
    {
        for (var began = Stopwatch.StartNew(); began.Elapsed.TotalSeconds < secondsMax;)
        {
            var before = processor();
            await Task.Delay(Look, stop);
            if (processor() - before < Look / 5) return;
        }
        Site.Note($"still busy after {secondsMax} s");
    }

    /// <summary>Repeats a block until fewer than one method is compiled in 100 of its requests.</summary>
    /// <param name="name">Of the side.</param>
    /// <param name="compiled">Methods so far.</param>
    /// <param name="requests">In a block.</param>
    /// <param name="blocksMax">After these the row fails, unless the number of blocks is fixed.</param>
    /// <param name="block">Ends when the side is idle.</param>
    /// <param name="blocksMin">These run even if the side is warm before.</param>
    public static async Task WarmAsync(
        string name, Func<int> compiled, int requests, int blocksMax, Func<Task> block, int blocksMin = 1)
    {
        var (blocks, inHundred) = (0, double.MaxValue);
        for (; (inHundred >= 1 || blocks < blocksMin) && blocks < blocksMax; blocks++)
        {
            var before = compiled();
            await block();
            inHundred = 100.0 * (compiled() - before) / requests;
        }
        Site.Note($"{name}: {(inHundred < 1 ? "warm" : "NOT WARM")} after {blocks * requests} requests and "
            + $"{compiled()} methods, at last {inHundred:0.0} in 100 requests");
        if (inHundred >= 1 && blocksMax > blocksMin)
            throw new InvalidOperationException($"{name} goes on compiling.");
    }

    /// <summary>Does some things with all clients at once.</summary>
    /// <returns>How long it took.</returns>
    public static async Task<TimeSpan> TogetherAsync(int count, Func<int, Task> one, int clients = Clients)
    {
        var (began, all) = (Stopwatch.StartNew(), new ParallelOptions { MaxDegreeOfParallelism = clients });
        await Parallel.ForAsync(0, count, all, async (number, _) => await one(number));
        return began.Elapsed;
    }

    // Longer than books wait before they write.
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(400);
}
