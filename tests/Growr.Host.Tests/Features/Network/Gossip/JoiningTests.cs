using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Network.Gossip;

/// <summary>What depends on how a node was started, and on the calendar.</summary>
[Slow]
public sealed class JoiningTests : IAsyncDisposable
{
    private readonly GossipNode _node = new();

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact, Requires(Need.Deep)]
    public async Task A_flood_of_invented_manifests_displaces_nothing()
    {
        await using var flood = await _node.PlayAsync();
        await using var honest = await _node.PlayAsync();
        const int count = 100_000;
        flood.List(honest.Manifest);
        for (var left = count; left > 0; left--) flood.List(PlayedNode.Invent(_node.Now));
        await _node.Own.StartAsync(TestNetwork.Usual with { Join = [flood.Address] });

        for (var read = 0; read < count; _node.Clock.Advance(TimeSpan.FromDays(1)))
        {
            read = Math.Min(count + 1, read + GossipIntake.EntriesPerDayMax);
            await Wait.UntilAsync(async () => (await _node.FindAsync(flood.Did))?.Row.Cursor == $"0:{read}");
        }

        Assert.Equal(GossipIntake.StrangersMax, await HeldAsync());
        Assert.Equal(count + 2 - GossipIntake.StrangersMax, _node.Own.Gate.Get<NetworkMetrics>().Skips);
        Assert.True((await honest.GreetAsync(_node.At, honest.Sign(own => own))).Listed);
        var newcomer = PlayedNode.Invent(_node.Now);
        Assert.False((await honest.GreetAsync(_node.At, newcomer)).Listed);
        honest.List(newcomer, isTrusted: true);
        await _node.TrustAsync(honest.Did, "TRUSTED");
        await _node.LearnAsync(honest, newcomer.Did, NodeTrust.Introduced);

        _node.Clock.Advance(TimeSpan.FromDays(30));
        await Wait.UntilAsync(async () => await HeldAsync() == 2);
        Assert.Equal(_node.Own.Did, Assert.Single((await _node.DirectoryAsync(honest)).Entries).Id);
    }

    [Fact]
    public async Task A_neighbour_brings_250_nodes_and_all_others_once_it_is_joined()
    {
        await using var other = await _node.PlayAsync();
        for (var left = 300; left > 0; left--) other.List(PlayedNode.Invent(_node.Now));
        await _node.Own.StartAsync();
        await other.GreetAsync(_node.At);
        await Wait.UntilAsync(async () => (await _node.FindAsync(other.Did))!.Row.IsRead);
        Assert.Equal(251, await HeldAsync());

        await _node.Own.StopAsync();
        await _node.Own.StartAsync(TestNetwork.Usual with { Join = [other.Address] });

        await Wait.UntilAsync(async () => await HeldAsync() == 301);
    }

    [Fact]
    public async Task With_rounds_of_five_minutes_a_new_node_visits_introduced_ones_at_once_even_after_a_failed_join()
    {
        await using var hub = await _node.PlayAsync();
        await using var lender = await _node.PlayAsync();
        hub.List(lender.Sign(own => own with { Organizations = OrganizationSet.Of(["one"]) }), isTrusted: true);
        hub.Instead["hello"] = Task.FromResult<object>(new { });
        await _node.Own.StartAsync(new("test") { Join = [hub.Address], Trusted = [hub.Did] });
        await Wait.UntilAsync(() => _node.Own.Gate.Get<Neighbourhood>().JoinFaults.Count > 0);

        hub.Instead.Clear();

        await Wait.UntilAsync(() => lender.Calls.Any(call => call.Method == "organizations"));
    }

    [Fact]
    public async Task A_joined_node_that_has_answered_is_warned_of_only_when_it_fails_three_times()
    {
        await using var hub = await _node.PlayAsync();
        await _node.Own.StartAsync(new("test"));
        var neighbourhood = _node.Own.Gate.Get<Neighbourhood>();
        Assert.True(await neighbourhood.TryJoinAsync(hub.Address, default));
        hub.Instead["hello"] = Task.FromResult<object>(new { });

        foreach (var isWarned in (bool[])[false, false, true])
        {
            Assert.False(await neighbourhood.TryJoinAsync(hub.Address, default));
            Assert.Equal(isWarned, _node.Own.Log.Faults.Contains("--join", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task An_address_that_points_inward_is_dialled_only_if_the_operator_has_named_it()
    {
        await using var joined = await _node.PlayAsync();
        await using var inward = await _node.PlayAsync();
        var peer = inward.Manifest.Peers[0];
        var byName = peer with { Tcp = $"localhost:{inward.Address.Port}" };
        joined.List(inward.Sign(own => own with { Peers = [peer, byName] }));
        _node.Changed = usual => usual with { AsksLoopback = false };
        await _node.Own.StartAsync(TestNetwork.Usual with { Join = [joined.Address] });

        await Wait.UntilAsync(async () => await _node.FindAsync(inward.Did) is not null);
        await Wait.UntilAsync(async () => (await _node.FindAsync(joined.Did))!.Row.NeighbourSince is not null);

        // Its two addresses are tried in a random order.
        Assert.Matches("^(localhost|127.0.0.1) is not a public address", await _node.WhyNotVisitedAsync(inward.Did));
        Assert.Empty(inward.Calls);
        Assert.NotEqual(0, _node.Refusals("address"));
    }

    [Fact]
    public async Task An_unlisted_node_tells_only_those_whom_it_trusts_and_is_in_no_directory()
    {
        await using var stranger = await _node.PlayAsync();
        await using var unlisted = new TestNode(_node.Clock);
        await _node.Own.StartAsync();
        var trusting = TestNetwork.Trusting(_node.Own.Node);
        await unlisted.StartAsync(trusting with { IsUnlisted = true, Join = [_node.Own.Address, stranger.Address] });

        await Wait.UntilAsync(async () => await _node.FindAsync(unlisted.Did) is not null && !stranger.Calls.IsEmpty);

        foreach (var at in new[] { _node.At, unlisted.Node.Endpoint })
        {
            var page = await stranger.CallAsync<DirectoryPage>(at, "directory", new { });
            Assert.DoesNotContain(page.Entries, entry => entry.Id == unlisted.Did);
        }
        Assert.DoesNotContain(stranger.Calls, call =>
            call.Request.Text("manifest") is { } text && NodeManifest.ReadStored(text).Did == unlisted.Did);
    }

    [Fact]
    public async Task The_page_says_why_joining_fails_and_when_to_ask_for_an_introduction()
    {
        await using var other = await _node.PlayAsync();
        other.Sign(own => own with { Network = "tset" });
        await _node.Own.StartAsync(TestNetwork.Usual with { Join = [other.Address] });
        var pages = PageClient.Of(await _node.Own.OperatorAsync());
        await Wait.UntilAsync(
            async () => (await pages.GetAsync("node/network")).Text.Contains("in different networks"));

        var full = new Greeting(other.Sign(own => own with { Network = "test" }).Text, Listed: false);
        other.Instead["hello"] = Task.FromResult<object>(full);

        await Wait.UntilAsync(async () => (await pages.GetAsync("node/network")).Text.Contains("to introduce"));
    }

    [Fact]
    public async Task A_restart_keeps_the_directory_and_a_restore_sends_its_readers_to_the_beginning()
    {
        await using var other = await _node.PlayAsync();
        await _node.Own.StartAsync(TestNetwork.Usual with { Trusted = [other.Did] });
        await other.GreetAsync(_node.At);
        var cursor = (await _node.DirectoryAsync(other)).Cursor;
        await _node.Own.StopAsync();
        var wrong = await Assert.ThrowsAsync<UserError>(() => _node.Own.StartAsync(new("other")));
        Assert.Contains("--network test", wrong.Message, StringComparison.Ordinal);

        await _node.Own.StartAsync(TestNetwork.Usual);
        Assert.Equal([new(other.Did, other.Manifest.Seq)], (await _node.DirectoryAsync(other, cursor)).Entries);

        await _node.Own.StopAsync();
        await RestoreAsync(_node.Own.DataFolder);
        await _node.Own.StartAsync();
        Assert.Equal(2, (await _node.DirectoryAsync(other, cursor)).Entries.Count);
    }

    [Fact]
    public async Task An_organization_is_listed_when_its_admin_asks_and_a_sandbox_never_is()
    {
        await using var other = await _node.PlayAsync();
        var own = await _node.Own.StartAsync();
        foreach (var (at, id) in new[] { "asks", "private", "sandbox" }.Index())
            await own.Node.AddOrganizationAsync(DemoCommand.Cooperative(new(id), at) with { IsSandbox = at == 2 });

        var did = await ListAsync("asks");
        await Assert.ThrowsAsync<RefusedError>(() => ListAsync("sandbox"));

        await Wait.UntilAsync(async () => (await own.Gate.Get<OwnManifest>().CurrentAsync()).Organizations.Count > 0);
        var page = await other.CallAsync<OrganizationPage>(_node.At, "organizations", new GetOrganizations(own.Did));
        Assert.True(OrganizationManifest.TryRead(Assert.Single(page.Manifests), out var listed));
        Assert.Equal(did, listed.Did);
        Assert.Equal(own.Node.BooksOf(new("asks")).Handles.Where(book => book.Kind.IsPublic).Select(book => book.Key),
            listed.Books.Select(book => book.Key));

        Task<string> ListAsync(string tenant) => own.Gate.DoAsync(
            new(Role.OriginatorAdmin, new("admin"), new(tenant), "session"), "1", new ListOrganization());
    }

    private Task<int> HeldAsync() => _node.Own.Gate.Get<AccountsStore>().DoAsync(db => db.Nodes.CountAsync());

    private static async Task RestoreAsync(string data)
    {
        using var folder = new TestFolder();
        string[] options = ["--data", data, "--passphrase-file", folder.Write("words", "nine goats under the tree")];
        Assert.Equal(0, (await InProcess.RunAsync(["backup", "--to", folder.Path, .. options])).ExitCode);
        Directory.Delete(data, recursive: true);
        var backup = Directory.GetFiles(folder.Path, "*.tar.gz").Single();
        Assert.Equal(0, (await InProcess.RunAsync(["restore", backup, .. options])).ExitCode);
    }
}
