using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

[Requires(Need.PostgreSql)]
public sealed class StartCheckTests(PostgresServer server)
{
    private readonly List<string> _warnings = [];
    private readonly MemberSettings _own = TestMember.Settings("kisumu"), _seed = TestMember.Settings("busia");

    [Fact]
    public async Task A_silent_seed_or_a_wrong_clock_is_refused_before_anything_is_written()
    {
        var database = await server.NewDatabaseAsync();
        var silent = await Assert.ThrowsAsync<UserError>(() =>
            CheckAsync(database, _own with { Seeds = [_seed.Address] })
        );
        Assert.Contains($"answers at 127.0.0.1:{_seed.Address.Port}. Start that member first", silent.Message);
        var ahead = new SetClock { Now = TimeProvider.System.GetUtcNow().AddHours(1) };
        var wrong = await Assert.ThrowsAsync<UserError>(() => CheckAsync(database, _own, ahead));
        Assert.Contains("ahead of that of the database", wrong.Message);
        const string Tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'";
        Assert.Empty(new PostgresDatabase(database).Use(all => all.Rows(Tables, row => row.GetString(0))));
    }

    [Fact]
    public async Task A_silent_seed_is_only_reported_to_another_seed_or_where_a_cluster_has_been()
    {
        var database = await server.NewDatabaseAsync();
        await CheckAsync(database, _own with { Seeds = [_own.Address, _seed.Address] });
        await using var running = await TestMember.StartAsync(database, _seed);
        await CheckAsync(database, _own with { Seeds = [_seed.Address] });
        Assert.Contains($"at 127.0.0.1:{_seed.Address.Port}, so this one starts without", Assert.Single(_warnings));
        await CheckAsync(database, _own with { Seeds = [TestMember.Settings("gone").Address] });
        Assert.Equal(2, _warnings.Count);
    }

    [Fact]
    public async Task An_option_that_differs_from_a_running_members_is_reported()
    {
        var database = await server.NewDatabaseAsync();
        await using var running = await TestMember.StartAsync(
            database, _seed with { Common = [("--public-url", "https://a.example"), ("--sms", "https://b.example")] });
        await CheckAsync(database, _own with { Common = [("--public-url", "https://a.example"), ("--sms", "")] });
        Assert.StartsWith("A running member has another --sms.", Assert.Single(_warnings));
    }

    [Fact]
    public async Task A_seed_that_uses_another_database_is_not_joined()
    {
        await using var foreign = await TestMember.StartAsync(await server.NewDatabaseAsync(), _seed);
        var settings = _own with { Seeds = [_seed.Address] };
        await using var member = await TestMember.AloneAsync(await server.NewDatabaseAsync(), settings);
        // On a busy machine the first connection takes longer than a seed is waited for.
        await member.System.ActorSelection($"{foreign.Cluster.SelfAddress}/user").ResolveOne(TimeSpan.FromMinutes(1));
        Assert.Contains("uses another database", (await Assert.ThrowsAsync<UserError>(member.JoinAsync)).Message);
        Assert.Single(foreign.Cluster.State.Members);
    }

    [Fact]
    public async Task Another_key_or_a_name_that_is_taken_is_refused_in_one_line_and_no_folder_is_made()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var running = cluster.Settings("kisumu");
        await cluster.StartAsync(running);
        using var place = new TestFolder();
        KeyStore.Open(place.Path, mayCreate: true).Dispose();
        var folder = Path.Combine(place.Path, "data");

        (await RunAsync("busia", Path.Combine(place.Path, KeyStore.FileName))).Fails("members with another key");
        (await RunAsync("kisumu", running.Member!.KeyFile)).Fails("The member kisumu is running already");
        Assert.False(Path.Exists(folder));

        Task<GrowrResult> RunAsync(string name, string keyFile) => InProcess.RunAsync(
            "run", "--data", folder, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--database", cluster.Database,
            "--member", name, "--cluster", $"127.0.0.1:{FreePort.Find()}", "--key-file", keyFile);
    }

    private Task CheckAsync(string database, MemberSettings member, TimeProvider? clock = null) =>
        new StartCheck(database, clock ?? TimeProvider.System, _warnings.Add) { Patience = TimeSpan.Zero }
            .RequireAsync(member, CancellationToken.None);
}
