using System.Diagnostics;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>What many organizations on PostgreSQL cost while nobody works, and how long a first command waits.
/// </summary>
internal static class TenantIdleRows
{
    public static async Task BesideLimitsAsync(Bench bench, TenantBench tenants, bool isMember)
    {
        var kind = isMember ? "member" : "single";
        var role = $"idle_{kind}";
        var data = (await tenants.CopyOnPostgresAsync(tenants.Many, isMember)).WithNewRole(role);
        var node = await tenants.StartOnPostgresAsync(data, isMember);
        await tenants.QuietAsync(node);
        await Task.Delay(tenants.IdleTime, bench.Stop);

        var statements = await StatementsPerSecondAsync(bench, node, role);
        Print("memory", node.ResidentMegabytes, limit: 400, "MB");
        Print("statements", statements, limit: 20, "/s");

        var admins = Array.ConvertAll(
            TenantWriter.AdminsIn(data.Folder), admin => new Client([node], bench.Stop, admin.Token));
        var warming = bench.Pick(5, 1);
        await Task.WhenAll(admins[..warming].Select(admin => admin.RenewAsync()));
        await AdminWork.WorkAsync(admins[..warming], projectsEach: warming * 2);
        Print("first command, p99", await FirstCommandsAsync(admins[warming..]), limit: 150, "ms");

        void Print(string what, double figure, double limit, string unit) => new Floor(Worst: 1, Aim: 1)
            .Print($"{kind}, {tenants.Many} idle: {what} beside limit", figure, limit, unit);
    }

    private static async Task<double> StatementsPerSecondAsync(Bench bench, NodeProcess node, string role)
    {
        double seconds = bench.Pick(30, 4);
        var before = node.Processor;
        bench.Site.ForgetStatements();
        await Task.Delay(TimeSpan.FromSeconds(seconds), bench.Stop);
        var statements = bench.Site.StatementsOf(role);
        Site.Note($"idle: {(node.Processor - before).TotalSeconds * 60 / seconds:0.0} s of processor a minute");
        foreach (var (calls, text) in statements.Take(6))
            Site.Note($"{calls / seconds,8:0.0}/s {text}");
        return statements.Sum(statement => statement.Calls) / seconds;
    }

    /// <summary>Renewing the session counts, too: it comes first, and may be what opens the organization.</summary>
    private static async Task<double> FirstCommandsAsync(Client[] admins)
    {
        var renewed = new List<double>();
        var answered = new List<double>();
        foreach (var admin in admins)
        {
            var began = Stopwatch.StartNew();
            await admin.RenewAsync();
            renewed.Add(began.Elapsed.TotalMilliseconds);
            await admin.CreateProjectAsync();
            answered.Add(began.Elapsed.TotalMilliseconds);
        }
        Site.Note($"{admins.Length} idle organizations, elapsed: session renewed after {Spread(renewed)}; "
            + $"command answered after {Spread(answered)}");
        return Percentile(answered, 99);
    }

    private static string Spread(List<double> times) =>
        $"{Percentile(times, 50):0} ms (p99 {Percentile(times, 99):0}, worst {times.Max():0})";

    private static double Percentile(List<double> times, int percent) =>
        times.Order().ElementAt((times.Count * percent - 1) / 100);
}
