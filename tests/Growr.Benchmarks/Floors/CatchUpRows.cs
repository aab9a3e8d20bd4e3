using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Node.Running;

namespace Growr.Benchmarks.Floors;

/// <summary>How long an office waits after its node was off. The library libfaketime moves the node's clock.</summary>
internal static class CatchUpRows
{
    private const int Midnights = 24;

    public static async Task BesideOneMidnightAsync(Bench bench)
    {
        var fill = new Fill(bench.Pick(4_000, 50));
        await RowAsync("first repayment", bench);
        await RowAsync($"the same on {bench.Released}", await bench.OfReleasedAsync());

        Task RowAsync(string what, Bench side) => new Floor(7, 3.5).RowAsync(
            $"{what}: {Midnights} missed midnights beside 1", "s",
            () => Costs.InTurnsAsync([Midnights, 1], bench.Pick(3, 1), days => WaitAsync(side, fill, days)),
            bench.Stop);
    }

    /// <summary>Many small organizations have missed four midnights, and all their admins post at once.</summary>
    public static async Task AllAtOnceAsync(Bench bench)
    {
        await using var standIns = await StandIns.StartAsync(bench.Site.Kept!);
        var (folder, days) = (bench.Site.NewFolder(), 4);
        await TenantWriter.WriteAsync(
            new NodeSettings { DataFolder = folder }, bench.Pick(240, 6), standIns, bench.Stop, signedInEvery: 1);
        var first = await bench.Site.StartAsync(folder, standIns.Options, bench.Ours);
        await Costs.QuietAsync(() => first.Processor, bench.Stop, secondsMax: 300);
        await first.StopAsync(bench.Stop);
        var node = await StartLaterAsync(bench, folder, days, standIns.Options);
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset).Date).AddDays(days);
        var waits = await Task.WhenAll(TenantWriter.AdminsIn(folder).Select(async filled =>
        {
            var admin = new Client([node], bench.Stop, filled.Token);
            await admin.RenewAsync();
            await admin.FundAsync(filled.Project, today);
            return (Seconds: (node.Age - node.Started).TotalSeconds, admin.Repeats);
        }));
        List<double> seconds = [.. waits.Select(one => one.Seconds)];
        Site.Note($"{waits.Length} organizations: the first was answered after {seconds.Min():0.0} s, the median after "
            + $"{Costs.Median(seconds):0.0} and the last after {seconds.Max():0.0}");
        if (waits.SelectMany(one => one.Repeats).ToList() is [var answer, ..] repeats)
            throw new InvalidOperationException($"{repeats.Count} requests were sent again, the first after {answer}");
    }

    /// <summary>Elapsed seconds from the node's first answer until a repayment is confirmed.</summary>
    private static async Task<double> WaitAsync(Bench bench, Fill fill, int days)
    {
        var folder = await bench.CopyOfStartedAsync(fill);
        var lender = Fill.LendersIn(folder)[0];
        var token = await File.ReadAllTextAsync(Fill.TokenFile(folder, lender), bench.Stop);
        var node = await StartLaterAsync(bench, folder, days);
        var admin = new Client([node], bench.Stop, token);
        await admin.RenewAsync();
        var payment = await admin.AskAsync(Repay, new { id = Ids.NewRandom(), loan = lender.LoanOf(0) });
        if (payment.GetProperty("status").GetString() != "CONFIRMED")
            throw new InvalidOperationException($"The repayment is {payment}.");
        var waited = node.Age - node.Started;
        node.Kill();
        Directory.Delete(folder, recursive: true);
        return waited.TotalSeconds;
    }

    private static async Task<NodeProcess> StartLaterAsync(Bench bench, string folder, int days, params string[] more)
    {
        var variables = bench.Site.Variables;
        variables["LD_PRELOAD"] = await Shell.RunAsync("ls /usr/lib/*/faketime/libfaketimeMT.so.1", [], bench.Stop);
        variables["FAKETIME"] = $"+{days}d";
        variables["FAKETIME_DONT_FAKE_MONOTONIC"] = "1";
        variables["FAKETIME_FORCE_MONOTONIC_FIX"] = "0";
        var today = TimeProvider.System.GetUtcNow().AddDays(days);
        try { return await bench.Site.StartAsync(folder, ["--today", $"{today:yyyy-MM-dd}", .. more], bench.Ours); }
        finally { variables.Clear(); }
    }

    private const string Repay = """
        mutation($id: ID!, $loan: ID!) { addRepayment(
          commandId: $id, loanKey: $loan, amount: { amount: "100", currency: "KES" }, rail: BANK, proof: "FT1") {
            status } }
        """;
}
