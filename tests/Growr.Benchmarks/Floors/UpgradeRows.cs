using System.Diagnostics;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>Three members go from the last release to this one by the manual, while two offices post repayments.
/// </summary>
internal static class UpgradeRows
{
    public static async Task UnderLoadAsync(Bench bench)
    {
        var released = await bench.OfReleasedAsync();
        var (data, members) = await ClusterRows.StartMembersAsync(released, bench.Small);
        var tills = new List<Till>();
        foreach (var lender in Fill.LendersIn(data.Folder))
            tills.Add(await Till.OpenAsync(await Office.OpenAsync(members, lender, bench.Stop)));
        await RehearseAsync(bench, released, data);

        using var closing = new CancellationTokenSource();
        var work = Task.WhenAll(tills.Select(till => till.WorkAsync(closing.Token)));
        await Task.Delay(TimeSpan.FromSeconds(bench.Pick(15, 2)), bench.Stop);
        var upgrade = Stopwatch.StartNew();
        await Task.WhenAll(members.Select(member => member.StopAsync(bench.Stop)));
        Site.Note($"all members have ended after {upgrade.Elapsed.TotalSeconds:0.0} s");
        await Task.WhenAll(members.Select(member =>
            bench.Site.Launch(member.Folder, member.Options, bench.Ours, member.Endpoint.Port).ReadyAsync(bench.Stop)));
        Site.Note($"all members answer after {upgrade.Elapsed.TotalSeconds:0.0} s");
        await Task.Delay(TimeSpan.FromSeconds(bench.Pick(15, 2)), bench.Stop);
        await closing.CancelAsync();
        await work;

        foreach (var till in tills)
            await till.CheckAsync();
        new Floor(Worst: null, Aim: 1).Print(
            $"silence of an upgrade, {bench.Small.Loans} loans, beside 10 s", tills[0].Silence.TotalSeconds, 10, "s");
    }

    private static async Task RehearseAsync(Bench bench, Bench released, NodeData data)
    {
        const string Script = """
            export GROWR_BACKUP_PASSPHRASE='four random words here'
            "$1" backup --data "$3" --database "$4" --key-file "$5" --to "$6/backup"
            "$2" restore "$6/backup" --drill --data "$6/drill"
            """;
        var folder = bench.Site.NewFolder();
        await Shell.RunAsync(
            Script, [released.Ours, bench.Ours, data.Folder, data.Database, data.KeyFile, folder], bench.Stop);
        var drill = await bench.Site.StartAsync($"{folder}/drill", [], bench.Ours);
        Site.Note($"the drill answers after {drill.Started.TotalSeconds:0.0} s");
        await drill.StopAsync(bench.Stop);
    }

    /// <summary>An admin who posts one repayment after another, and repeats a request until it is answered.</summary>
    private sealed class Till(Office office, int paymentsBefore)
    {
        private int _acknowledged;

        /// <summary>The longest time between two acknowledged repayments.</summary>
        public TimeSpan Silence { get; private set; }

        public static async Task<Till> OpenAsync(Office office) => new(office, await CountAsync(office));

        public async Task WorkAsync(CancellationToken closing)
        {
            office.Admin.RepeatsLostRequests = true;
            while (!closing.IsCancellationRequested)
            {
                var waited = Stopwatch.StartNew();
                await office.EnterRepaymentAsync(office.Scattered(_acknowledged));
                Silence = waited.Elapsed > Silence ? waited.Elapsed : Silence;
                _acknowledged++;
            }
        }

        public async Task CheckAsync()
        {
            var stored = await CountAsync(office) - paymentsBefore;
            Site.Note($"{office.Lender.Loans} loans: {_acknowledged} repayments acknowledged, {stored} stored, "
                + $"longest silence {Silence.TotalSeconds:0.0} s");
            if (stored != _acknowledged)
                throw new InvalidOperationException("A repayment was lost or doubled.");
        }

        private static async Task<int> CountAsync(Office office) =>
            (await office.Admin.AskAsync("{ payments(first: 1) { totalCount } }")).GetProperty("totalCount").GetInt32();
    }
}
