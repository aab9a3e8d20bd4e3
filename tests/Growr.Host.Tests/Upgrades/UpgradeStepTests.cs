using System.Collections.Concurrent;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Tenancy;
using Growr.Features.Upgrades;
using Growr.Host.Demo;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The door for old data, with a step that notes for whom it has run.</summary>
[Slow]
public sealed class UpgradeStepTests(PostgresServer server) : IDisposable
{
    private static readonly NodeFeatures Features =
        new([.. Composition.Features.Assemblies, typeof(ProbeFeature).Assembly]);

    private static readonly TenantId Old = new("old"), Neighbour = new("neighbour");

    private readonly TestFolder _folder = new();
    private readonly Probe _probe = new();

    [Fact]
    public async Task A_step_runs_once_for_the_node_and_each_old_organization_and_never_for_a_new_one()
    {
        await AddOrganizationsAsync(Settings);
        await using (var node = await ServeAsync(Settings))
        {
            var lender = new Lender(node.Get<Gate>(), MembershipRules.Node);
            await node.Get<Operators>().GuestAsync("Kofi", Contact.Email("kofi@node.example")!);
            await lender.DoAsync(new CreateOrganization(new()
            {
                Name = "New",
                LegalName = "New",
                Kind = OrganizationKind.Guild,
                Country = "KE",
                TimeZone = "Africa/Nairobi",
                Currency = Currency.Parse("KES"),
            }), lender.Operator);
        }
        await (await ServeAsync(Settings)).DisposeAsync();

        Assert.Equal([MembershipRules.Node, Old, Neighbour], _probe.Converted);
    }

    [Fact]
    public async Task A_step_that_was_cut_short_runs_again_and_nothing_is_served_before()
    {
        await AddOrganizationsAsync(Settings);
        _probe.Faults[Neighbour] = new IOException("The disk is full.");
        var listens = false;
        await using (var node = await OwnNode.StartAsync(Settings, Features))
            await Assert.ThrowsAsync<IOException>(() => node.ServeAsync(() => Task.FromResult(listens = true)));
        await (await ServeAsync(Settings)).DisposeAsync();

        Assert.False(listens);
        Assert.Single(_probe.Converted, Neighbour);
    }

    [Fact]
    public async Task An_organization_that_cannot_be_converted_is_stopped_alone_and_tried_at_the_next_start()
    {
        await AddOrganizationsAsync(Settings);
        _probe.Faults[Old] = new CryptographicException("wrong key");
        await using (var node = await ServeAsync(Settings))
            Assert.Equal([false, true], new[] { Old, Neighbour }.Select(node.Serves));
        await (await ServeAsync(Settings)).DisposeAsync();

        Assert.Equal([MembershipRules.Node, Neighbour, Old], _probe.Converted);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Of_members_that_start_together_one_converts()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        await AddOrganizationsAsync(SettingsOf("kisumu"));
        await using var kisumu = await OwnNode.StartAsync(SettingsOf("kisumu"), Features);
        await using var busia = await OwnNode.StartAsync(SettingsOf("busia"), Features);

        await Task.WhenAll(Task.Run(() => kisumu.ServeAsync()), Task.Run(() => busia.ServeAsync()));

        Assert.Equal([MembershipRules.Node, Old, Neighbour], _probe.Converted);

        NodeSettings SettingsOf(string name) => Settings with
        {
            DataFolder = cluster.In(name),
            Database = cluster.Database,
            Member = TestMember.Settings(name) with { KeyFile = cluster.KeyFile },
        };
    }

    public void Dispose() => _folder.Dispose();

    private NodeSettings Settings => KilledTests.SettingsIn(_folder).With(_probe) with { Log = new TestLog() };

    // Organizations that are added past the use case lack the marks, as those of an earlier release do.
    private static async Task AddOrganizationsAsync(NodeSettings settings)
    {
        await using var node = await OwnNode.StartAsync(settings, Features);
        await node.AddOrganizationAsync(DemoCommand.Cooperative(Old, 1));
        await node.AddOrganizationAsync(DemoCommand.Cooperative(Neighbour, 2));
    }

    private static async Task<GrowrNode> ServeAsync(NodeSettings settings)
    {
        var node = await OwnNode.StartAsync(settings, Features);
        await node.ServeAsync();
        return node;
    }

    private sealed class Probe
    {
        public ConcurrentQueue<TenantId> Converted { get; } = [];

        /// <summary>Each is thrown once.</summary>
        public Dictionary<TenantId, Exception> Faults { get; } = [];

        public void Convert(TenantId tenant)
        {
            if (Faults.Remove(tenant, out var fault))
                throw fault;
            Converted.Enqueue(tenant);
        }
    }

    /// <summary>Does nothing on the nodes of other tests that take the features of this assembly.</summary>
    private sealed class ProbeFeature : IFeature
    {
        public void AddTo(NodeBuilder node) =>
            node.UpgradeStep("probe", (on, tenant) => Task.Run(() => on.Settings.Find<Probe>()?.Convert(tenant)));
    }
}
