using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Members whose releases differ only in the third number. Both run this code.</summary>
[Slow, Requires(Need.PostgreSql)]
public sealed class PatchReleaseTests(PostgresServer server, ITestOutputHelper output)
{
    private static readonly Version Older = Releases.Format;
    private static readonly Version Newer = new(Older.Major, Older.Minor, 7);
    private static readonly string[] Names = ["kisumu", "busia", "siaya"];

    [Fact]
    public async Task Members_roll_forward_and_back_under_work_and_nothing_is_lost_doubled_or_forked()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        foreach (var name in Names)
            await cluster.StartAsync(name, Older);
        var done = new ConcurrentDictionary<TenantId, int>();
        for (var number = 0; number < 4; number++)
            done[await cluster.AddOrganizationAsync($"coop-{number}")] = 0;
        using var stop = new CancellationTokenSource();
        var work = Task.WhenAll(done.Keys.Select(async tenant =>
        {
            using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
            for (; !stop.IsCancellationRequested && await pace.WaitForNextTickAsync(); done[tenant]++)
                await cluster.CreateProjectAsync(tenant, $"project-{done[tenant]}");
        }));
        List<(TenantId Tenant, LogHead Head)> signed;
        try
        {
            signed = [.. await RollAsync(cluster, Newer, done), .. await RollAsync(cluster, Older, done)];
        }
        finally
        {
            await stop.CancelAsync();
            await work;
        }
        foreach (var (tenant, projects) in done)
            await cluster.ShowsAsync(tenant, projects);
        Assert.Equal(done.Values.Sum(),
            cluster.Sql("SELECT count(*)::int FROM journal WHERE manifest LIKE 'projects.%'"));
        foreach (var (tenant, head) in signed.Where(one => one.Head.LengthBlocks > 0))
        {
            var book = MemberGroup.Projects(cluster["kisumu"], tenant).Core;
            Assert.True(MerkleTree.TryReadRoots(book, head.LengthBlocks, out var roots));
            Assert.Equal(head.TreeHash, MerkleTree.TreeHash(roots));
        }
    }

    /// <returns>The heads that were signed after each step.</returns>
    private async Task<List<(TenantId, LogHead)>> RollAsync(
        MemberGroup cluster, Version release, ConcurrentDictionary<TenantId, int> done)
    {
        var signed = new List<(TenantId, LogHead)>();
        foreach (var name in Names)
        {
            await cluster.StopAsync(name);
            await cluster.StartAsync(name, release);
            foreach (var (tenant, before) in done.ToArray())
            {
                await Wait.UntilAsync(() => done[tenant] > before + 1);
                signed.Add((tenant, MemberGroup.Projects(await cluster.HomeAsync(tenant), tenant).Core.Head));
            }
            var members =
                cluster.Sql("SELECT string_agg(name || ' ' || release, ', ' ORDER BY name) FROM growr_member");
            output.WriteLine($"{members}: {done.Values.Sum()} commands done");
        }
        return signed;
    }
}
