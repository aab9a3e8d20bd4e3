using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Upgrades;

/// <summary>Members with two release numbers that both run this code, so that a test can look inside.</summary>
[Collection<LastRelease>]
public sealed class RollingUpgradeTests(PostgresServer server, ITestOutputHelper output)
{
    private static readonly Version Older = new(1, 0, 5);
    private static readonly string[] Names = ["kisumu", "busia", "siaya"];

    [Fact]
    public async Task Members_roll_forward_and_back_under_work_and_nothing_is_lost_doubled_or_forked()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync()) { Oldest = Older };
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
            signed = [.. await RollAsync(cluster, Releases.Present, done), .. await RollAsync(cluster, Older, done)];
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

    [Fact]
    public async Task A_new_form_waits_for_the_last_member_and_then_keeps_the_older_release_out()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync()) { Oldest = Older };
        await cluster.StartAsync("busia", Older);
        await cluster.StartAsync("kisumu");
        var tenant = await cluster.AddOrganizationAsync("coop");
        // It counts while it is only restarting.
        await cluster.StopAsync("busia");
        await cluster.CreateProjectAsync(tenant, "as-before");
        var early = Assert.IsType<Replies.Refused>(
            await cluster.TryCreateProjectAsync(tenant, "new", DayCount.Actual364));
        Assert.Contains("once the upgrade of the node is finished", early.Refusal.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<RefusedError>(() => cluster.AddOrganizationAsync("sandbox", isSandbox: true));
        var (node, closed) = (cluster["kisumu"], await cluster.AddOrganizationAsync("closed"));
        node.ChangeOrganization(closed, new OrganizationChange.Suspend("closed") { Command = new("close") }).OrThrow();
        Assert.Throws<RefusedError>(() => node.Tenancy.Deletions.Begin(closed, "closed"));

        await cluster.StartAsync("busia");
        await cluster.StopAsync("busia");
        await cluster.CreateProjectAsync(tenant, "as-before");
        Assert.IsType<Replies.Done>(await cluster.TryCreateProjectAsync(tenant, "new", DayCount.Actual364));
        await cluster.AddOrganizationAsync("sandbox", isSandbox: true);

        await cluster.StopAsync("kisumu");
        var before = TableContents.Of(cluster.Database);
        var refusal = await Assert.ThrowsAsync<UserError>(() => cluster.StartAsync("busia", Older));
        Assert.StartsWith("This is release 1.0.5, and the data needs 1.1.0", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(before, TableContents.Of(cluster.Database));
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
