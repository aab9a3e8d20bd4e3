using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Newcomers;
using Growr.Features.Operating;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;
using Growr.Node.Running;
using Growr.Node.Upgrades;
using Growr.Web.Http;

namespace Growr.Host.Tests.Node.Running;

/// <summary>Each kind of stored thing is damaged in an organization of its own, so that one restart tries all.
/// </summary>
public sealed class DamagedOrganizationTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Dictionary<TenantId, WireType> _lastEvents = [];
    private readonly Dictionary<string, TenantId> _histories = [];
    private Lender _key = null!, _zone = null!, _book = null!, _checkpoint = null!, _sound = null!;
    private CoreKey _projects;
    private int _made;

    private NodeSettings Settings =>
        new() { DataFolder = _folder.Path, Http = new(IPAddress.Loopback, 0), Log = new TestLog() };

    private string ProofsMark => Path.Combine(_folder.Path, ProofForms.MarkName);

    [Fact, Slow]
    public async Task Whatever_is_damaged_in_one_organization_the_node_starts_and_the_others_work()
    {
        await FoundAllAsync();
        DamageJournalAndCheckpoint();
        DamageFiles();

        await using var node = await OwnNode.StartAsync(Settings);
        Assert.Contains("Update the system's package tzdata", node.WhyStopped(_zone.Tenant), StringComparison.Ordinal);
        Assert.Contains("One of its keys is damaged", node.WhyStopped(_key.Tenant), StringComparison.Ordinal);
        Assert.False(File.Exists(ProofsMark));
        await using var api = await ApiServer.StartAsync(node, node.Settings.Http!);
        Assert.Equal(_key.Agent.Id, Assert.Single(RepeatedErasures.In(node.PersonKeys.Custody)).Person);
        TenantId[] unreadable = [.. _histories.Values, .. _lastEvents.Keys];
        await Wait.UntilAsync(() => Array.TrueForAll(unreadable, node.Guard.HasStopped));
        Assert.All(unreadable, tenant =>
            Assert.StartsWith("One of its events cannot be read", node.WhyStopped(tenant), StringComparison.Ordinal));
        Assert.Equal(_projects, Assert.Single(node.BooksOf(_book.Tenant).OutOfService).Key);
        Assert.True(node.Serves(_book.Tenant));
        await node.BooksOf(_checkpoint.Tenant).ListedAsync();
        Assert.True(node.Serves(_checkpoint.Tenant));

        Assert.Null(await node.Readiness.FindSilentAsync());
        var sound = new Lender(api.Gate, _sound.Tenant) { Agent = _sound.Agent, Project = _sound.Project };
        await sound.LendAsync(await sound.BorrowerAsync());
        var market = await sound.AskAsync(new GetMarketSummary(), Caller.Public);
        Assert.Contains(market.Lenders, lender => lender.Own?.Id == sound.Tenant);
        var rotation = await Assert.ThrowsAsync<RefusedError>(
            () => sound.DoAsync(new RotateMasterKey(), sound.Operator));
        Assert.StartsWith($"The data key of {node.FindOrganization(_key.Tenant)!.Label} is damaged. Restore",
            rotation.Message, StringComparison.Ordinal);
        await AssertOperatorSeesAsync(api, stopped: unreadable.Length + 2);
    }

    public void Dispose() => _folder.Dispose();

    private async Task AssertOperatorSeesAsync(ApiServer api, int stopped)
    {
        var host = await TenancyCalls.OperatorAsync(api.Endpoint, api.SetupCode);
        var listed = (await host.DataAsync("{ organizations(first: 100) { edges { node { stopReason } } } }"))
            .GetProperty("organizations").GetProperty("edges").EnumerateArray()
            .Select(edge => edge.GetProperty("node").GetProperty("stopReason").GetString());
        Assert.Equal(stopped, listed.Count(reason => reason is not null));
        var projects = await host.DataAsync("{ projectSummaries { edges { node { name } } } }");
        Assert.Contains("Sound hens", projects.GetRawText(), StringComparison.Ordinal);

        var pages = PageClient.Of(host);
        (await pages.GetAsync("node")).Says("is stopped, because some of its data cannot be used");
        (await pages.GetAsync("node/organizations")).Says("Update the system's package tzdata");
        (await pages.GetAsync($"node/organizations/{_key.Tenant}")).Says("One of its keys is damaged");
    }

    private async Task FoundAllAsync()
    {
        await using var node = await OwnNode.StartAsync(Settings);
        await using var api = await ApiServer.StartAsync(node, node.Settings.Http!);
        // Readiness tries the keys on the first ten accounts.
        _key = await FoundAsync(api.Gate);
        for (var count = 0; count < 10; count++)
            await _key.InviteAsync("Mary Akoth");
        // A restore leaves such a list for the next start.
        Erasure[] erasures = [new(_key.Tenant, _key.Agent.Id, ErasedPart.Account)];
        node.PersonKeys.Custody.Change(keys => keys.Write(RepeatedErasures.ListName, erasures));
        _zone = await FoundAsync(api.Gate, "Lost hens");
        _book = await FoundAsync(api.Gate, "Torn hens");
        _checkpoint = await FoundAsync(api.Gate, "Forgotten hens");
        _sound = await FoundAsync(api.Gate, "Sound hens");
        _projects = node.BooksOf(_book.Tenant).Handles
            .Single(book => book.Kind is { Name: "projects", IsPublic: false }).Key;

        foreach (var kind in (string[])[EntityKinds.Days, EntityKinds.Issuers, EntityKinds.Trust])
            _histories[kind] = (await FoundAsync(api.Gate)).Tenant;
        (await node.Issuers.RotateKeyAsync(_histories[EntityKinds.Issuers], new("rotate"), ActorId.System)).OrThrow();
        await new Lender(api.Gate, _histories[EntityKinds.Trust])
            .DoAsync(new SetTrustedIssuer(new() { Did = "did:web:kyc.example.org", Categories = ["kyc"] }));
        foreach (var type in node.Features.Messages.All.Where(type => type.IsEvent).DistinctBy(type => type.Kind))
        {
            var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), ++_made);
            await node.AddOrganizationAsync(organization);
            _lastEvents[organization.Id] = type;
        }
    }

    private async Task<Lender> FoundAsync(Gate gate, string? project = null)
    {
        var lender = await Lender.FoundAsync(gate, number: ++_made, hasProject: false);
        if (project is not null)
            lender.Project = await lender.ProjectAsync(project, isPublic: true);
        await gate.Node.BooksOf(lender.Tenant).ListedAsync();
        return lender;
    }

    private void DamageJournalAndCheckpoint()
    {
        using var journal = new SqliteDatabase(Path.Combine(_folder.Path, "journal.db"), DatabaseOptions.Unpooled);
        foreach (var (tenant, type) in _lastEvents)
            journal.Change(connection => connection.Run("""
                INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, manifest, identifier)
                SELECT created, deleted, @p1, 1, x'7b', @p2, identifier FROM journal ORDER BY ordering DESC LIMIT 1
                """, $"{tenant}/{type.Kind}/damaged", type.Manifest));
        foreach (var (kind, tenant) in _histories)
            journal.Change(connection => connection.Run(
                "UPDATE journal SET message = x'7b' WHERE persistence_id LIKE @p1", $"{tenant}/{kind}/%"));

        // Small organizations have no checkpoint yet.
        using var checkpoints = new CheckpointTables(journal);
        checkpoints.Make("checkpoint_head",
            "CREATE TABLE checkpoint_head (tenant, owner, hash, data, PRIMARY KEY (tenant, owner))");
        checkpoints.Change(_checkpoint.Tenant, connection => connection.Run(
            "INSERT OR REPLACE INTO checkpoint_head VALUES (@p1, 'books/all', 0, x'7b')", _checkpoint.Tenant.Value));
    }

    private void DamageFiles()
    {
        ToldFolder.Change(_folder, _projects, 'H', null, bytes => bytes[..7]);
        // Without it, the start reads the payments of all organizations.
        File.Delete(ProofsMark);

        var ringPath = Path.Combine(_folder.Path, "custody", KeyRing.Name);
        var ring = JsonNode.Parse(File.ReadAllText(ringPath))!;
        ring["tenants"]![_key.Tenant.Value]![0]!["box"]!["tag"] = new string('A', 22);
        File.WriteAllText(ringPath, ring.ToJsonString());

        var organizations = new OrganizationFile(_folder.Path).Read().Select(organization =>
            organization.Id == _zone.Tenant ? organization with { TimeZone = "Africa/Atlantis" } : organization);
        _folder.Write(OrganizationFile.FileName, JsonSerializer.Serialize(organizations, OrganizationFile.Options));
    }
}
