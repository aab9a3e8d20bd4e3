using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>A cluster of a released program is upgraded member by member.</summary>
[Collection<LastRelease>]
public sealed class ReleasedClusterTests(PostgresServer server) : IAsyncLifetime
{
    private static readonly string Present = Path.Combine(AppContext.BaseDirectory, "growr");

    private readonly Dictionary<string, (GrowrProcess Process, Uri Endpoint)> _members = [];
    private MemberGroup _cluster = null!;
    private string[] _roles = [];
    private int _repaid;

    [Fact]
    public Task Every_member_takes_repayments_at_each_step_of_the_upgrade_and_none_is_lost_or_doubled() =>
        UpgradeAsync(ReleasedProgram.NewestCommit, answerMeanwhile: "growr_key-");

    [Fact]
    public Task So_does_a_cluster_whose_members_lack_the_role_swarm()
    {
        _roles = ["--roles", "tenants,gateway"];
        return UpgradeAsync(ReleasedProgram.NewestCommit, answerMeanwhile: "growr_key-");
    }

    [Fact, Requires(Need.Deep)]
    public Task A_cluster_can_skip_a_release_and_what_is_new_waits_for_its_last_member() =>
        UpgradeAsync(ReleasedProgram.FourthCommit, answerMeanwhile: "once the upgrade");

    public async ValueTask InitializeAsync() => _cluster = new(await server.NewDatabaseAsync());

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members.Values)
            await member.Process.DisposeAsync();
        await _cluster.DisposeAsync();
    }

    /// <param name="commit">The release to begin with.</param>
    /// <param name="answerMeanwhile">The answer to a request that needs 1.4.0, while that release is a member.</param>
    private async Task UpgradeAsync(string commit, string answerMeanwhile)
    {
        var released = await ReleasedProgram.FindAsync(commit);
        var setupCode = await StartAsync("kisumu", released);
        var branch = await Branch.OpenAsync(_members["kisumu"].Endpoint, setupCode!);
        await branch.FundAsync("BANK1");
        var loan = await branch.ApplyAsync();
        await branch.ApproveAndSignAsync(loan);
        await branch.HandOverAsync(await branch.OrderPayoutAsync(loan));

        // The spare member joins the released one. A restart then lets the released program join this one.
        await StartAsync("busia", Present);
        await RepayAtEachMemberAsync(branch, loan, releases: 2);
        await StopAsync("kisumu");
        await branch.ReturnAsync(_members["busia"].Endpoint);
        await branch.RepayAsync(loan, 500);
        _repaid += 500;
        Assert.Contains(answerMeanwhile, $"{await branch.AskForKeyAsync("DECIDE_LOANS")}");
        await StartAsync("kisumu", released);
        await RepayAtEachMemberAsync(branch, loan, releases: 2);
        await StopAsync("kisumu");
        await StartAsync("kisumu", Present);
        await RepayAtEachMemberAsync(branch, loan, releases: 1);

        Assert.Contains("growr_key-", $"{await branch.AskForKeyAsync("DECIDE_LOANS")}");
        await branch.RefusesProofAsync("BANK1");
        await StopAsync("busia");
        await StopAsync("kisumu");
        var audit = await InProcess.RunAsync("book", "audit", "--data", _cluster.In("kisumu"),
            "--database", _cluster.Database, "--key-file", _cluster.KeyFile);
        Assert.True(audit.ExitCode == 0, string.Join('\n', audit.Errors));
    }

    /// <returns>The setup code, while there is no operator.</returns>
    private async Task<string?> StartAsync(string name, string program)
    {
        var http = $"127.0.0.1:{FreePort.Find()}";
        var process = GrowrProcess.StartOf(program,
        [
            "run", "--json", "--data", _cluster.In(name), "--listen", "127.0.0.1:0", "--http", http,
            "--database", _cluster.Database, "--key-file", _cluster.KeyFile,
            "--member", name, "--cluster", $"127.0.0.1:{FreePort.Find()}", .. _roles,
        ]);
        _members[name] = (process, new($"http://{http}/graphql"));
        return (await process.JsonAsync()).TryGetProperty("setupCode", out var code) ? code.GetString() : null;
    }

    private async Task StopAsync(string name)
    {
        await using var process = _members[name].Process;
        _members.Remove(name);
        await process.SignalAsync("TERM");
        Assert.True((await process.EndAsync()).ExitCode == 0, process.Log());
    }

    private async Task RepayAtEachMemberAsync(Branch branch, string loan, int releases)
    {
        Assert.Equal(releases, _cluster.Sql("SELECT count(DISTINCT release)::int FROM growr_member"));
        foreach (var member in _members.Values)
        {
            await branch.ReturnAsync(member.Endpoint);
            // A cash code is shown only by the home that made it, and homes move while a member joins.
            await branch.TransferAsync(loan, 1_000, $"REPAID{_repaid}");
            _repaid += 1_000;
            Assert.Equal($"DISBURSED {_repaid}.00", await branch.LoansAsync());
        }
    }
}
