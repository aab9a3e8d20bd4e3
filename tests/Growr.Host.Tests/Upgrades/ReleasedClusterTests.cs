using Growr.Actors.Common;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>A cluster of the last release is upgraded by stopping all its members.</summary>
[Collection<LastRelease>]
public sealed class ReleasedClusterTests(PostgresServer server) : IAsyncLifetime
{
    private static readonly string Present = Path.Combine(AppContext.BaseDirectory, "growr");

    private readonly Dictionary<string, (GrowrProcess Process, Uri Endpoint)> _members = [];
    private MemberGroup _cluster = null!;

    [Fact]
    public async Task The_two_releases_never_run_together_and_lending_goes_on_after_the_upgrade()
    {
        var released = await ReleasedProgram.FindAsync();
        var setupCode = await StartAsync("kisumu", released);
        var branch = await Branch.OpenAsync(_members["kisumu"].Endpoint, setupCode!);
        await branch.FundAsync("BANK1");
        var loan = await branch.ApplyAsync();
        await branch.ApproveAndSignAsync(loan);
        await branch.HandOverAsync(await branch.OrderPayoutAsync(loan));

        var stamp = _cluster.Sql("SELECT release FROM growr_node");
        await RefusedAsync("busia", Present, "the member kisumu runs 2.0.0. Stop all members, then start them with");
        Assert.Equal(stamp, _cluster.Sql("SELECT release FROM growr_node"));
        await branch.TransferAsync(loan, 500, "BEFORE");

        await StopAsync("kisumu");
        await Task.WhenAll(StartAsync("kisumu", Present), StartAsync("busia", Present));
        foreach (var ((name, member), amount) in _members.Zip([900, 1_100]))
        {
            await branch.ReturnAsync(member.Endpoint);
            await branch.TransferAsync(loan, amount, name);
        }
        Assert.Equal("DISBURSED 2500.00", await branch.LoansAsync());
        await branch.RefusesProofAsync("BANK1");

        await RefusedAsync("siaya", released, $"Install {Releases.Format} here");
        await StopAsync("busia");
        await StopAsync("kisumu");
        var before = TableContents.Of(_cluster.Database);
        await RefusedAsync("kisumu", released, $"Install {Releases.Format} here");
        Assert.Equal(before, TableContents.Of(_cluster.Database));
        var audit = await InProcess.RunAsync("book", "audit", "--data", _cluster.In("kisumu"),
            "--database", _cluster.Database, "--key-file", _cluster.KeyFile);
        Assert.True(audit.ExitCode == 0, string.Join('\n', audit.Errors));
    }

    public async ValueTask InitializeAsync() => _cluster = new(await server.NewDatabaseAsync());

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members.Values)
            await member.Process.DisposeAsync();
        await _cluster.DisposeAsync();
    }

    /// <returns>The setup code, while there is no operator.</returns>
    private async Task<string?> StartAsync(string name, string program)
    {
        var http = $"127.0.0.1:{FreePort.Find()}";
        var process = Run(name, program, http);
        _members[name] = (process, new($"http://{http}/graphql"));
        return (await process.JsonAsync()).TryGetProperty("setupCode", out var code) ? code.GetString() : null;
    }

    private async Task RefusedAsync(string name, string program, string why)
    {
        await using var refused = Run(name, program, "127.0.0.1:0");
        (await refused.EndAsync()).Fails(why);
    }

    private GrowrProcess Run(string name, string program, string http) => GrowrProcess.StartOf(program,
        "run", "--json", "--data", _cluster.In(name), "--listen", "127.0.0.1:0", "--http", http,
        "--database", _cluster.Database, "--key-file", _cluster.KeyFile,
        "--member", name, "--cluster", $"127.0.0.1:{FreePort.Find()}");

    private async Task StopAsync(string name)
    {
        await using var process = _members[name].Process;
        _members.Remove(name);
        await process.SignalAsync("TERM");
        Assert.True((await process.EndAsync()).ExitCode == 0, process.Log());
    }
}
