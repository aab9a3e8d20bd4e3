using System.Diagnostics;
using System.Globalization;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>How backup and restore grow, and how much a backup slows the office. All times are elapsed ones.</summary>
internal static class BackupRows
{
    /// <summary>The fills have their books, so the check reads their heads as it does for a real node.</summary>
    public static async Task BySizeAsync(Bench bench)
    {
        var (large, small) = (await SaveAsync(bench, Larger(bench)), await SaveAsync(bench, Smaller(bench)));
        var sizes = $"{Larger(bench).Loans} loans beside {Smaller(bench).Loans}";
        PrintGrowth(bench, "a backup", large.Backup, small.Backup);
        PrintGrowth(bench, "a restore", large.Restore, small.Restore);
        new Floor(12, 10).Print($"archive and keys: {sizes}", large.Megabytes, small.Megabytes, "MB");
    }

    /// <summary>The same for one organization, and what a large neighbour adds to the copy of a small one.</summary>
    public static async Task CopiesAsync(Bench bench)
    {
        var large = await MoveAsync(bench, Larger(bench));
        var small = await MoveAsync(bench, Smaller(bench));
        PrintGrowth(bench, "a copy", large.Copy, small.Copy);
        PrintGrowth(bench, "its arrival", large.Arrival, small.Arrival);
        const string What = "a small copy with a large neighbour beside without";
        new Floor(null, 1.1).Print(What, large.Beside.Seconds, large.Alone.Seconds, "s");
        new Floor(null, 1.1).Print($"memory of {What}", large.Beside.Megabytes, large.Alone.Megabytes, "MB");
    }

    /// <summary>Agents take one repayment after another, before, during and after an automatic backup.</summary>
    public static async Task RepaymentsAsync(Bench bench)
    {
        var (folder, count) = (await bench.CopyOfStartedAsync(Larger(bench)), bench.Pick(200, 10));
        var lender = await bench.StartLenderAsync(folder, "--backup-to", bench.Site.NewFolder());
        var node = lender.Node;
        var (@operator, _) = await AdminWork.OpenAsync([node], organizations: 0, bench.Stop);
        var recipient = (await @operator.AskAsync("{ newRecoveryKey { recipient } }")).GetProperty("recipient");
        await lender.SignAgentsInAsync();
        await Costs.TogetherAsync(5 * count, _ => lender.RepayAsync());
        await Costs.QuietAsync(() => node.Processor, bench.Stop);

        var without = await RepayAsync((done, _) => done < count);
        var (began, megabytes) = (node.Age, node.PeakMegabytes);
        await @operator.ChangeAsync($"""setBackupRecipient(commandId: $id, recipient: "{recipient}")""");
        var during = await RepayAsync((_, hasBackup) => !hasBackup);
        Site.Note($"{during.Count} repayments during a backup of {(node.Age - began).TotalSeconds:0.0} s, the slowest "
            + $"in {during.Max():0} ms; at most {node.PeakMegabytes:0} MB, and {megabytes:0} before");
        without.AddRange(await RepayAsync((done, _) => done < count));
        new Floor(2, 1.3).Print(
            "a repayment during a backup beside without", Costs.Median(during), Costs.Median(without), "ms");

        async Task<List<double>> RepayAsync(Func<int, bool, bool> goesOn)
        {
            var times = new List<double>();
            for (; goesOn(times.Count, await HasBackupAsync(@operator)); await Task.Delay(Pause, bench.Stop))
                times.Add((await Costs.TogetherAsync(1, _ => lender.RepayAsync())).TotalMilliseconds);
            return times;
        }
    }

    /// <summary>The node's processor time and the stored bytes, with an hour's repayments between the backups.
    /// </summary>
    public static async Task HourlyAsync(Bench bench)
    {
        var place = new DirectoryInfo(bench.Site.NewFolder());
        var folder = await bench.CopyOfStartedAsync(Larger(bench));
        var lender = await bench.StartLenderAsync(folder, "--backup-to", place.FullName);
        var (@operator, _) = await AdminWork.OpenAsync([lender.Node], organizations: 0, bench.Stop);
        var recipient = (await @operator.AskAsync("{ newRecoveryKey { recipient } }")).GetProperty("recipient");
        await lender.SignAgentsInAsync();

        var full = await MeasureAsync($"""setBackupRecipient(commandId: $id, recipient: "{recipient}")""");
        await Costs.TogetherAsync(bench.Pick(200, 10), _ => lender.RepayAsync());
        var hourly = await MeasureAsync("backUpNow(commandId: $id)");

        if (place.GetFiles("*_01-*") is []) throw new RunFailedException("The second backup was a full one too.");
        var what = $"an hourly backup beside a full one, {Larger(bench).Loans} loans";
        new Floor(0.33, 0.2).Print($"processor time of {what}", hourly.Seconds, full.Seconds, "s");
        new Floor(0.33, 0.2).Print($"archive and keys of {what}", hourly.Megabytes, full.Megabytes, "MB");

        async Task<Usage> MeasureAsync(string command)
        {
            await Costs.QuietAsync(() => lender.Node.Processor, bench.Stop);
            var before = Used();
            await @operator.ChangeAsync(command);
            do await Task.Delay(TimeSpan.FromSeconds(1), bench.Stop);
            while ((await @operator.AskAsync("{ backups { isDue } }")).GetProperty("isDue").GetBoolean()
                || !await HasBackupAsync(@operator));
            return new(Used().Seconds - before.Seconds, Used().Megabytes - before.Megabytes);
        }

        Usage Used() => new(lender.Node.Processor.TotalSeconds, place.GetFiles().Sum(file => file.Length) / 1e6);
    }

    private static void PrintGrowth(Bench bench, string what, Usage figure, Usage beside)
    {
        var sizes = $"{Larger(bench).Loans} loans beside {Smaller(bench).Loans}";
        new Floor(12, 10).Print($"{what}: {sizes}", figure.Seconds, beside.Seconds, "s");
        new Floor(2, 1.5).Print($"memory of {what}: {sizes}", figure.Megabytes, beside.Megabytes, "MB");
    }

    /// <summary>A fill's neighbour makes a new node, and is copied there before and after the lender is added.
    /// </summary>
    private static async Task<(Usage Copy, Usage Arrival, Usage Alone, Usage Beside)> MoveAsync(Bench bench, Fill fill)
    {
        var old = await bench.CopyOfStartedAsync(fill);
        var lenders = Fill.LendersIn(old);
        var copies = bench.Site.NewFolder();
        var host = bench.Site.NewFolder();
        await CopyAsync(old, lenders[1], "neighbour");
        await RunAsync(bench, "restore", $"{copies}/neighbour", "--data", host);
        var node = await bench.Site.StartAsync(host, [], bench.Ours);
        await Costs.QuietAsync(() => node.Processor, bench.Stop, secondsMax: 300);
        await node.StopAsync(bench.Stop);

        var alone = await CopyAsync(host, lenders[1], "alone");
        var copy = await CopyAsync(old, lenders[0], "lender");
        var arrival = await RunAsync(bench, "restore", $"{copies}/lender", "--data", host, "--add");
        return (copy, arrival, alone, await CopyAsync(host, lenders[1], "beside"));

        Task<Usage> CopyAsync(string data, FilledLender lender, string name) =>
            RunAsync(bench, "backup", "--data", data, "--organization", $"{lender.Tenant}", "--to", $"{copies}/{name}");
    }

    private static Fill Larger(Bench bench) => bench.Medium with { Loans = bench.Pick(bench.Medium.Loans, 50) };

    private static Fill Smaller(Bench bench) => bench.Medium with { Loans = Larger(bench).Loans / 10 };

    private static async Task<bool> HasBackupAsync(Client @operator)
    {
        var status = await @operator.AskAsync("{ backups { lastGoodAt fault } }");
        return status.GetProperty("fault").GetString() is { } fault
            ? throw new RunFailedException(fault)
            : status.GetProperty("lastGoodAt").GetString() is not null;
    }

    private static async Task<(Usage Backup, Usage Restore, double Megabytes)> SaveAsync(Bench bench, Fill fill)
    {
        var place = new DirectoryInfo(bench.Site.NewFolder());
        var archive = Path.Combine(place.FullName, "backup.tar.gz");
        return (
            await RunAsync(bench, "backup", "--data", await bench.CopyOfStartedAsync(fill), "--to", archive),
            await RunAsync(bench, "restore", archive, "--data", bench.Site.NewFolder()),
            place.GetFiles().Sum(file => file.Length) / 1e6);
    }

    private static async Task<Usage> RunAsync(Bench bench, params string[] arguments)
    {
        var began = Stopwatch.StartNew();
        var kibibytes = await Shell.RunAsync(PeakMemory, [bench.Ours, .. arguments], bench.Stop);
        return new(began.Elapsed.TotalSeconds, long.Parse(kibibytes, CultureInfo.InvariantCulture) * 1024 / 1e6);
    }

    private sealed record Usage(double Seconds, double Megabytes);

    private const string PeakMemory = """
        GROWR_BACKUP_PASSPHRASE='nine goats under the tree' /usr/bin/time -f %M -o /dev/fd/3 "$@" 3>&1 >/dev/null
        """;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
}
