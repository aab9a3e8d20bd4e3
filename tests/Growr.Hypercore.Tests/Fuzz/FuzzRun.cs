using System.Diagnostics;
using System.Globalization;

namespace Growr.Hypercore.Tests.Fuzz;

/// <summary>Throws inputs at something, on two threads, and watches for exceptions, for memory and for loops without end.</summary>
internal static class FuzzRun
{
    private const int Workers = 2;
    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(10);

    /// <summary>This run's share of the inputs that a deep run has.</summary>
    public static int Count(int whenDeep) => whenDeep / Depth.Pick(100, 10, 1);

    /// <summary>One of the streams of random numbers that the run's seed decides.</summary>
    public static SeededRandom Random(int stream) => new((ulong)Depth.Seed << 32 | (uint)stream);

    public static void Run(FuzzTarget target)
    {
        foreach (var sample in target.Samples) Assert.True(target.Decode(sample), $"{target}: {Convert.ToHexStringLower(sample)} is refused");
        var count = Count(target.Inputs);
        Run(target.Name, count, (worker, isMutated) => new DecoderWorker(target, worker, isMutated));
    }

    /// <summary>Runs random inputs, then changed ones, and reports.</summary>
    /// <param name="name">What is tried.</param>
    /// <param name="count">Inputs of each kind.</param>
    /// <param name="create">Makes a worker from its number, and whether it changes samples.</param>
    public static void Run(string name, int count, Func<int, bool, FuzzWorker> create)
    {
        var watch = Stopwatch.StartNew();
        var random = Run(name, count, worker => create(worker, false));
        var mutated = Run(name, count, worker => create(worker, true));
        var most = Math.Max(random.Max(worker => worker.MostBytes), mutated.Max(worker => worker.MostBytes));
        TestContext.Current.TestOutputHelper!.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"fuzz {name}: {random.Sum(worker => worker.Done)} random + {mutated.Sum(worker => worker.Done)} mutated inputs, " +
            $"{random.Sum(worker => worker.Accepted)} + {mutated.Sum(worker => worker.Accepted)} accepted, at most {most} bytes each, {watch.Elapsed.TotalSeconds:0.0} s"));
    }

    private static FuzzWorker[] Run(string name, int count, Func<int, FuzzWorker> create)
    {
        FuzzWorker[] workers = [.. Enumerable.Range(0, Workers).Select(create)];
        Thread[] threads = [.. workers.Select(worker => new Thread(() => worker.Run(count / Workers)) { IsBackground = true })];
        foreach (var thread in threads) thread.Start();
        for (var i = 0; i < Workers; i++)
        {
            var isDone = threads[i].Join(TimeMax);
            Assert.True(isDone && workers[i].Fault is null,
                $"{name}: {(isDone ? workers[i].Fault : "no end")} at input {Convert.ToHexStringLower(workers[i].Last.Span)}");
        }
        return workers;
    }
}
