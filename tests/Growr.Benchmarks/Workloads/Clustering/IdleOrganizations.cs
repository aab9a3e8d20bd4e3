using System.Diagnostics;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>What do 1,000 organizations cost while nobody works, and how long does the first command wait?</summary>
internal static class IdleOrganizations
{
    public static async Task<Measurement[]> MeasureAsync(Site site, bool isMember)
    {
        var (organizations, warming, asked, seconds) = site.IsSmall ? (6, 1, 3, 4) : (1_000, 5, 200, 30);
        var (data, tokens) = await new Filling(isMember, organizations, warming + asked).MakeAsync(site);
        var node = isMember
            ? (await site.StartMembersAsync(data, 1))[0]
            : await site.StartAsync(data.Folder, ["--database", data.Database]);
        Site.Note($"process {node.Id} started in {node.Started.TotalSeconds:0.0} s");
        await Task.Delay(TimeSpan.FromSeconds(seconds / 2), site.Stop);
        var before = node.Processor;
        var statements = await site.StatementsAsync(() => Task.Delay(TimeSpan.FromSeconds(seconds), site.Stop));
        var megabytes = node.ResidentMegabytes;
        Site.Note($"idle: {(node.Processor - before).TotalSeconds * 60 / seconds:0.0} s of processor a minute");
        foreach (var (calls, text) in statements.Take(6))
            Site.Note($"{(double)calls / seconds,8:0.0}/s {text}");

        var admins = tokens.Select(token => new Client([node], site.Stop, token)).ToList();
        await Task.WhenAll(admins[..warming].Select(admin => admin.RenewAsync()));
        await AdminWork.WorkAsync(admins[..warming], projectsEach: warming * 2);
        var kind = isMember ? "member" : "single";
        return
        [
            new($"{kind}-idle-memory", megabytes, "MB"),
            new($"{kind}-idle-statements", (double)statements.Sum(one => one.Calls) / seconds, "/s"),
            new($"{kind}-first-p99", await FirstCommandsAsync(admins[warming..]), "ms"),
        ];
    }

    /// <summary>Renewing the session counts, too: it comes first, and may be what opens the organization.</summary>
    private static async Task<double> FirstCommandsAsync(List<Client> admins)
    {
        var (renewed, answered) = (new List<double>(), new List<double>());
        foreach (var admin in admins)
        {
            var began = Stopwatch.StartNew();
            await admin.RenewAsync();
            renewed.Add(began.Elapsed.TotalMilliseconds);
            await admin.CreateProjectAsync();
            answered.Add(began.Elapsed.TotalMilliseconds);
        }
        Site.Note($"{admins.Count} idle organizations: session renewed after {Spread(renewed)}; "
            + $"command answered after {Spread(answered)}");
        return Percentile(answered, 99);
    }

    private static string Spread(List<double> times) =>
        $"{Percentile(times, 50):0} ms (p99 {Percentile(times, 99):0}, worst {times.Max():0})";

    private static double Percentile(List<double> times, int percent) =>
        times.Order().ElementAt((times.Count * percent - 1) / 100);
}
