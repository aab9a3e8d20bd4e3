using System.Net;
using Akka.Remote;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Microsoft.Extensions.Time.Testing;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Members that find each other through their database, and notice that one is gone.</summary>
[Requires(Need.PostgreSql)]
public sealed class ClusterMemberTests(PostgresServer server)
{
    [Fact]
    public async Task Members_that_start_at_the_same_moment_become_one_cluster_also_after_all_were_down()
    {
        var database = await server.NewDatabaseAsync();
        var settings = new[] { "kisumu", "busia", "kakamega" }.Select(TestMember.Settings).ToList();
        for (var start = 1; start <= 2; start++)
        {
            var members = await Task.WhenAll(settings.Select(member => TestMember.AloneAsync(database, member)));
            await Task.WhenAll(members.Select(member => member.JoinAsync()));
            await Task.WhenAll(members.Select(member => member.SeesAsync(members.Length)));
            await Task.WhenAll(members.Select(member => member.KillAsync()));
            foreach (var member in members)
                await member.DisposeAsync();
        }
    }

    [Fact]
    public async Task The_first_members_make_their_tables_at_the_same_moment()
    {
        var database = await server.NewDatabaseAsync();
        await Task.WhenAll(
            Enumerable
                .Range(1, 8)
                .Select(number =>
                    Task.Run(() =>
                    {
                        using var claim = DatabaseClaim.Take(database, "key", isMember: true);
                        var journal = new PostgresDatabase(database);
                        MemberHomes.MakeTables(journal);
                    })
                )
        );
    }

    [Fact]
    public async Task Of_two_members_that_go_on_without_each_other_the_database_keeps_the_first()
    {
        var database = await server.NewDatabaseAsync();
        await using var kisumu = await TestMember.StartAsync(database, "kisumu");
        await using var busia = await TestMember.StartAsync(database, "busia");
        var (first, second) = (kisumu.Cluster.SelfUniqueAddress.Uid, busia.Cluster.SelfUniqueAddress.Uid);
        await using var connection = new PostgresDatabase(database).OpenForWriting();
        Assert.True(MemberRows.TryExpel(connection, first, second));
        Assert.False(MemberRows.TryExpel(connection, second, first));
        var told = await Assert.ThrowsAsync<UserError>(() => busia.Member.Ended.WaitAsync(TimeSpan.FromMinutes(1)));
        Assert.Contains("have gone on without it", told.Message, StringComparison.Ordinal);
        Assert.False(kisumu.Member.Ended.IsCompleted);
    }

    [Fact]
    public async Task A_member_that_is_removed_is_recorded_in_the_database()
    {
        var database = await server.NewDatabaseAsync();
        await using var kisumu = await TestMember.StartAsync(database, "kisumu");
        await using var busia = await TestMember.StartAsync(database, "busia");
        var process = busia.Cluster.SelfUniqueAddress.Uid;
        await using var connection = new PostgresDatabase(database).OpenForWriting();
        await busia.KillAsync();
        await Wait.UntilAsync(() => MemberRows.IsExpelled(connection, process));
        Assert.False(MemberRows.IsExpelled(connection, kisumu.Cluster.SelfUniqueAddress.Uid));
    }

    [Fact]
    public async Task The_survivor_of_two_goes_on_because_a_refused_connection_proves_that_the_other_is_dead()
    {
        var database = await server.NewDatabaseAsync();
        // Of two that merely lost each other, the one with the lower address would go on.
        var ports = new[] { FreePort.Find(), FreePort.Find() }.Order().ToArray();
        await using var kisumu = await TestMember.StartAsync(database, At("kisumu", ports[0]));
        await using var busia = await TestMember.StartAsync(database, At("busia", ports[1]));
        await Task.WhenAll(kisumu.SeesAsync(2), busia.SeesAsync(2));
        // Whoever answers is alive, whatever became of a connection.
        busia.System.EventStream.Publish(
            new DisassociatedEvent(busia.Cluster.SelfAddress, kisumu.Cluster.SelfAddress, inbound: false)
        );
        await Task.Delay(500);
        await Task.WhenAll(kisumu.SeesAsync(2), busia.SeesAsync(2));
        await kisumu.KillAsync();
        await busia.SeesAsync(1);
        Assert.True(busia.Member.ReachesMajority);
        Assert.False(busia.Member.Ended.IsCompleted);
        Assert.Equal(TimeSpan.Zero, busia.Cluster.DowningProvider.DownRemovalMargin);
    }

    [Fact]
    public async Task A_member_that_the_others_gave_up_ends_and_says_so()
    {
        var database = await server.NewDatabaseAsync();
        await using var kisumu = await TestMember.StartAsync(database, "kisumu");
        await using var busia = await TestMember.StartAsync(database, "busia");
        await Task.WhenAll(kisumu.SeesAsync(2), busia.SeesAsync(2));
        kisumu.Cluster.Down(busia.Cluster.SelfAddress);
        var end = await Assert.ThrowsAsync<UserError>(() => busia.Member.Ended.WaitAsync(TimeSpan.FromSeconds(60)));
        Assert.StartsWith("The other members did not reach busia", end.Message, StringComparison.Ordinal);
        Assert.False(busia.Member.ReachesMajority);
    }

    [Fact]
    public async Task Whoever_may_not_join_is_told_what_to_do_and_changes_nothing()
    {
        var database = await server.NewDatabaseAsync();
        var own = TestMember.Settings("kisumu") with { Release = new(0, 4, 0) };
        await using var kisumu = await TestMember.StartAsync(database, own);
        await RefusedAsync("The member kisumu is running already.", TestMember.Settings("kisumu"));
        await RefusedAsync(
            "This is release 0.2.9, and the member kisumu runs 0.4.0. Install 0.4.0 here",
            TestMember.Settings("busia") with { Release = new(0, 2, 9) }
        );
        await RefusedAsync(
            "This is release 0.6.0, and the member kisumu runs 0.4.0. Stop all members, then start them with 0.6.0.",
            TestMember.Settings("busia") with { Release = new(0, 6, 0) }
        );
        var late = new FakeTimeProvider(TimeProvider.System.GetUtcNow().AddMinutes(-3));
        await RefusedAsync(
            "The clock of this machine is 3 minutes behind that of the database.",
            TestMember.Settings("busia"),
            late
        );
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        var member = Assert.Single(MemberRows.Read(connection));
        Assert.Equal(("kisumu", own.Release, true), (member.Name, member.Release, member.IsRunning));
        Assert.Single(kisumu.Cluster.State.Members);

        async Task RefusedAsync(string why, MemberSettings settings, TimeProvider? clock = null)
        {
            var refusal = await Assert.ThrowsAsync<UserError>(() => TestMember.StartAsync(database, settings, clock));
            Assert.StartsWith(why, refusal.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_copy_of_the_database_does_not_lead_into_the_cluster_it_was_copied_from()
    {
        var (original, copy) = (await server.NewDatabaseAsync(), await server.NewDatabaseAsync());
        await using var kisumu = await TestMember.StartAsync(original, "kisumu");
        await using (var connection = new NpgsqlConnection(copy))
        {
            await connection.OpenAsync();
            MemberRows.MakeTable(connection);
            var address = $"127.0.0.1:{kisumu.Cluster.SelfAddress.Port}";
            MemberRows.Add(
                connection,
                new MemberRow { Name = "kisumu", Address = address, Release = new(1, 0, 0) }
            );
        }
        await using var busia = await TestMember.StartAsync(copy, "busia");
        Assert.Single(busia.Cluster.State.Members);
        Assert.Single(kisumu.Cluster.State.Members);
    }

    [Fact]
    public async Task The_state_of_a_cluster_is_told_whoever_runs_and_members_leave_when_they_are_asked()
    {
        var database = await server.NewDatabaseAsync();
        var kisumu = await TestMember.StartAsync(database, "kisumu");
        await using var busia = await TestMember.StartAsync(database, "busia");
        await using (var connection = new NpgsqlConnection(database))
        {
            await connection.OpenAsync();
            HomeFence.MakeTable(connection);
            new HomeFence("busia", () => true).Take(connection, [3, 17]);
        }
        var leaving = InProcess.RunAsync("cluster", "leave", "kisumu", "--database", database);
        await kisumu.Member.Ended.WaitAsync(TimeSpan.FromSeconds(60));
        await kisumu.DisposeAsync();
        Assert.Equal(["kisumu has left the cluster."], (await leaving).Output);
        await busia.KillAsync();
        await TestMember.NoneRunsAsync(database);
        var told = (await InProcess.RunAsync("cluster", "status", "--json", "--database", database)).Output[0];
        Assert.Matches("""
            ^{"members":\[{"name":"busia","address":"127.0.0.1:[0-9]+","isRunning":false,"release":"[0-9.]+","roles":\["gateway","swarm","tenants"\],"since":"[^"]+","seen":"[^"]+","homes":\[3,17\],"unreachable":\[\]}\]}$
            """, told);
        var again = await InProcess.RunAsync("cluster", "leave", "kisumu", "--database", database);
        Assert.Equal("growr: There is no member \"kisumu\". Name one of: busia.", Assert.Single(again.Errors));
    }

    private static MemberSettings At(string name, int port) =>
        TestMember.Settings(name) with
        {
            Address = new DnsEndPoint("127.0.0.1", port),
        };
}
