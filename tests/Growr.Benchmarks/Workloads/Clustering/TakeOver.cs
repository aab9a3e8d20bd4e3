using System.Diagnostics;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>How long is an organization with 100,000 events silent after its home was killed?</summary>
internal static class TakeOver
{
    public static async Task<Measurement[]> MeasureAsync(Site site)
    {
        var (organizations, loans) = site.IsSmall ? (3, 5) : (12, 1_600);
        var (data, tokens) = await new Filling(IsMember: true, organizations, organizations, loans).MakeAsync(site);
        var nodes = await site.StartMembersAsync(data, 3);
        var admins = tokens.Select(token => new Client(nodes, site.Stop, token)).ToList();
        await Task.WhenAll(admins.Select(admin => admin.RenewAsync()));
        // The other organizations are there so that the survivors have worked before, as in a cluster that is in use.
        for (var began = Stopwatch.StartNew(); began.Elapsed.TotalSeconds < (site.IsSmall ? 1 : 20);)
            await AdminWork.WorkAsync(admins[1..], projectsEach: 1);
        var large = admins[0];
        await large.CreateProjectAsync();
        await ListedAsync(site, large, "loans", loans);
        var (projects, events) = (await CountAsync(large, "projects"), data.EventsOf(large.Tenant));
        var name = data.HomeOf(large.Tenant);
        var home = nodes.Where((_, number) => NodeData.Member(number) == name).Single();
        large.Nodes = [.. nodes.Except([home])];

        var killed = Stopwatch.StartNew();
        home.Kill();
        await large.RenewAsync();
        var renewed = killed.Elapsed.TotalSeconds;
        await large.CreateProjectAsync();
        var answered = killed.Elapsed.TotalSeconds;
        await ListedAsync(site, large, "projects", projects + 1);
        await ListedAsync(site, large, "loans", loans);
        var listed = killed.Elapsed.TotalSeconds;
        Site.Note($"{events} events, {name} killed: session renewed after {renewed:0.00} s");
        return [new("take-over-command", answered, "s"), new("take-over-lists", listed, "s")];
    }

    private static async Task ListedAsync(Site site, Client admin, string list, int count)
    {
        for (var began = Stopwatch.StartNew(); await CountAsync(admin, list) != count; await Task.Delay(50, site.Stop))
            if (began.Elapsed > TimeSpan.FromMinutes(2))
                throw new TimeoutException($"{await CountAsync(admin, list)} {list} are listed instead of {count}.");
    }

    private static async Task<int> CountAsync(Client admin, string list) => list == "loans"
        ? (await admin.AskAsync("{ loans(first: 20) { totalCount edges { node { key } } } }"))
            .GetProperty("totalCount").GetInt32()
        : (await admin.AskAsync("{ projects(first: 100) { edges { node { key } } } }"))
            .GetProperty("edges").GetArrayLength();
}
