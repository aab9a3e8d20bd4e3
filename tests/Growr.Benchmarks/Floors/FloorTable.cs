using System.Diagnostics;
using System.Globalization;
using Growr.Benchmarks.Everything;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>Growth and speed of the published program, each as a ratio within one run.</summary>
internal static class FloorTable
{
    private static bool _hasFailed;

    public static string Help => $"""
        The options of floors:
          --small           a trial run with little data
          --keep DIR        where generated data stays; it is valid until 12:00 UTC, or until checkpoints change
          --program FILE    the program to measure, in place of the last commit
          --beside FILE     the program to compare with; by default the last release
          --loans N         the number of running loans, in place of 100,000, or of 2,000 for old-lender and old-project
          --kills N         the number of kills, in place of 30 for silence, or of 5 for shared-take-over
          --seed N          the lenders of everything, in place of new ones
          --rows PATTERN    the rows that everything reads, as a regular expression; all changes are made anyway

        Its groups: {string.Join(' ', Groups.Keys)}
        The groups backup and copy need GNU time. The groups waits and slow-disk need cc, because they preload a library
        that gives each sync a fixed time. The groups whose names begin with tenants need Node.js, and
        those with tenants-sleep also need dotnet-gcdump and two hours. Those with catch-up need libfaketime.
        """;

    /// <returns>The exit code: 1 if a row could not be measured. A floor that is missed is only printed.</returns>
    public static async Task<int> RunAsync(string[] arguments, CancellationToken stop)
    {
        var names = arguments.ToList();
        var isSmall = names.Remove("--small");
        var kept = ClusterFigures.TakePath(names, "--keep") ?? Path.Combine(Path.GetTempPath(), "growr-fills");
        var program = ClusterFigures.TakePath(names, "--program");
        var beside = ClusterFigures.TakePath(names, "--beside");
        var loans = TakeNumber(names, "--loans");
        var kills = TakeNumber(names, "--kills");
        var (seed, rows) = (TakeNumber(names, "--seed"), ClusterFigures.Take(names, "--rows"));
        if (names.Except(Groups.Keys).FirstOrDefault() is { } unknown)
        {
            await Console.Error.WriteLineAsync(
                $"There is no group {unknown}. Choose from: {string.Join(' ', Groups.Keys)}");
            return 2;
        }
        Console.WriteLine(Floor.Head);
        foreach (var name in names is [] ? [.. Groups.Keys] : names)
            await TryAsync(name, async () =>
            {
                if (name is not (BlockRows.Group or OfferRows.Group or FundRows.Group))
                    program ??= await Bench.PublishAsync("HEAD", stop);
                var began = Stopwatch.StartNew();
                await using var site = new Site { IsSmall = isSmall, Kept = kept, Stop = stop };
                await Groups[name](new(site, program ?? "")
                {
                    Beside = beside,
                    LargeLoans = loans,
                    Kills = kills,
                    Seed = seed,
                    Rows = rows,
                });
                Site.Note($"{name} took {began.Elapsed.TotalSeconds:0} s");
            }, stop);
        return _hasFailed || stop.IsCancellationRequested ? 1 : 0;
    }

    /// <summary>A failure is printed, and the other rows go on.</summary>
    public static async Task TryAsync(string name, Func<Task> work, CancellationToken stop)
    {
        try
        {
            if (!stop.IsCancellationRequested) await work();
        }
        catch (Exception fault)
        {
            _hasFailed = true;
            Console.WriteLine($"{name,-54} FAILED: {fault.Message.ReplaceLineEndings(" ")}");
        }
    }

    private static int? TakeNumber(List<string> arguments, string option) =>
        ClusterFigures.Take(arguments, option) is { } number ? int.Parse(number, CultureInfo.InvariantCulture) : null;

    /// <summary>Makes all that is kept for the day, which other groups would make when they need it.</summary>
    private static async Task PrepareAsync(Bench bench)
    {
        await bench.ReleasedAsync();
        await bench.StartedAsync(bench.Small);
        await bench.StartedAsync(bench.TenthOfMedium);
        await bench.OnPostgresAsync(bench.Medium, isCluster: false);
        await bench.OnPostgresAsync(bench.Empty, isCluster: true);
        await bench.OnPostgresAsync(bench.Large, isCluster: true);
    }

    private static readonly OrderedDictionary<string, Func<Bench, Task>> Groups = new()
    {
        ["prepare"] = PrepareAsync,
        ["start"] = StartRows.BesideReleasedAsync,
        ["released"] = RequestRows.BesideReleasedAsync,
        ["postgresql"] = RequestRows.OnPostgresAsync,
        ["pages"] = RequestRows.PagesBesideReleasedAsync,
        ["report"] = MonthRows.ReportAsync,
        ["waits"] = DiskRows.WaitsAsync,
        ["slow-disk"] = DiskRows.RatesAsync,
        ["catch-up"] = CatchUpRows.BesideOneMidnightAsync,
        ["known-work"] = KnownWorkRows.BesideReleasedAsync,
        ["looks"] = MonthRows.LooksAsync,
        ["old-lender"] = OldLenderRows.BesideYoungAsync,
        ["apply-http"] = RequestRows.BesideMoleculerAsync,
        ["everything"] = EverythingRows.BySizeAsync,
        ["sizes"] = RequestRows.BySizeAsync,
        ["sorted"] = RequestRows.SortedAsync,
        ["terms"] = RequestRows.WithTermsAsync,
        ["large"] = StartRows.BySizeAsync,
        ["exports"] = StartRows.ExportsAsync,
        ["backup"] = BackupRows.BySizeAsync,
        ["copy"] = BackupRows.CopiesAsync,
        ["hourly-backup"] = BackupRows.HourlyAsync,
        ["during-backup"] = BackupRows.RepaymentsAsync,
        ["take-over"] = ClusterRows.TakeOverAsync,
        ["shared-take-over"] = ClusterRows.SharedTakeOverAsync,
        ["members"] = ClusterRows.MembersAsync,
        ["silence"] = ClusterRows.SilenceAsync,
        ["upgrade"] = UpgradeRows.UnderLoadAsync,
        ["tenants-prepare"] = TenantRows.PrepareAsync,
        ["tenants"] = TenantRows.OfOneProcessAsync,
        ["tenants-cluster"] = TenantRows.OfClusterAsync,
        ["tenants-catch-up"] = CatchUpRows.AllAtOnceAsync,
        ["tenants-idle"] = TenantRows.OfIdleNodesAsync,
        ["tenants-sleep"] = SleepRows.PostingAsync,
        ["tenants-sleep-reading"] = SleepRows.ReadingAsync,
        ["tenants-slow-lines"] = SlowLineRows.BesideUsualAsync,
        [BlockRows.Group] = BlockRows.ByAddressesAsync,
        [OfferRows.Group] = OfferRows.ByProjectsAsync,
        [FundRows.Group] = FundRows.BesideYoungAsync,
    };
}
