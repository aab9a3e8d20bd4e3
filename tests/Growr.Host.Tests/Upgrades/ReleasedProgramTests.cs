using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Books;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The program of the last release and this one take turns on the same data.</summary>
[Collection<LastRelease>]
public sealed class ReleasedProgramTests(PostgresServer server, ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly string Present = Path.Combine(AppContext.BaseDirectory, "growr");

    private readonly TestFolder _folder = new();
    private readonly List<Dictionary<string, (ulong Length, string TreeHash)>> _heads = [];
    private string _released = "";
    private string? _database;
    private string[] _releasedTables = [];
    private GrowrProcess? _running;
    private Branch _branch = null!;

    [Fact]
    public async Task This_program_has_a_higher_release_number()
    {
        Assert.Equal((Releases.First, Releases.Present),
            (await ReleaseOfAsync(_released), await ReleaseOfAsync(Present)));
        Assert.True(Releases.Present > Releases.First);
    }

    [Fact]
    public async Task Lending_goes_on_forward_back_and_forward_again_until_something_new_is_stored()
    {
        _database = await server.NewDatabaseAsync();
        await StartAsync(_released);
        await _branch.FundAsync("bank 1");
        var first = await _branch.ApplyAsync();
        var second = await _branch.ApplyAsync();
        await _branch.ApproveAndSignAsync(first);
        var order = await _branch.OrderPayoutAsync(first);
        await StopAsync("APPROVED 0.00, DRAFT 0.00");

        await StartAsync(Present);
        await _branch.HandOverAsync(order);
        await _branch.FundAsync("BANK2");
        await _branch.ApproveAndSignAsync(second);
        await StopAsync("APPROVED 0.00, DISBURSED 0.00");

        await StartAsync(_released);
        await _branch.HandOverAsync(await _branch.OrderPayoutAsync(second));
        await _branch.RepayAsync(first, 3_500);
        await _branch.RefusesProofAsync("BANK2");
        await _branch.FundAsync("bank 3");
        await StopAsync("DISBURSED 0.00, DISBURSED 3500.00");
        Assert.DoesNotContain("subjects 0 ", TableContents.Of(_database));

        await StartAsync(Present);
        // Anybody in it may have been erased meanwhile.
        Assert.Contains("subjects 0 ", TableContents.Of(_database));
        await _branch.RefusesProofAsync("BANK3");
        await _branch.RepayAsync(second, 1_000);
        await _branch.ApplyAsync();
        await StopAsync("DISBURSED 1000.00, DISBURSED 3500.00, DRAFT 0.00", isFinal: true);

        await RefusedAsync(_released, "data", "was written by a newer growr");
        await RefusedAsync(_released, "elsewhere", "PostgreSQL says 23502");
        await AssertAllHeadsFollowFromTheJournalAsync();
    }

    [Fact]
    public async Task Two_releases_never_run_at_the_same_time_and_the_first_never_on_a_cluster()
    {
        _database = await server.NewDatabaseAsync();
        await StartAsync(_released);
        await _branch.FundAsync("BANK1");
        var loan = await _branch.ApplyAsync();
        await RefusedAsync(Present, "data", "Another growr process is using");
        await RefusedAsync(Present, "elsewhere", "used by another process of this node");
        await RefusedAsync(Present, "elsewhere", "used by a node that runs without a cluster", Member);
        await StopAsync("DRAFT 0.00");

        await StartAsync(Present);
        await RefusedAsync(_released, "data", "Another growr process is using");
        await RefusedAsync(_released, "elsewhere", "used by another process of this node");
        await StopAsync("DRAFT 0.00");

        await StartAsync(Present, Member);
        await _branch.ApproveAndSignAsync(loan);
        await _running!.SignalAsync("TERM");
        await _running.EndAsync();
        await RefusedAsync(_released, "data", "was written by a newer growr");
        await RefusedAsync(_released, "elsewhere", "PostgreSQL says 23502");
    }

    [Theory]
    [InlineData("a proof with a space")]
    [InlineData("an imported member")]
    [InlineData("an auditor")]
    public async Task What_the_first_release_would_read_but_handle_wrongly_keeps_it_out_of_the_files(string change)
    {
        await StartAsync(_released);
        await StopAsync("");
        await StartAsync(Present);
        await (change switch
        {
            "an imported member" => _branch.ImportMemberAsync(),
            "an auditor" => _branch.InviteAuditorAsync(),
            _ => _branch.FundAsync("bank 1"),
        });
        await StopAsync("", isFinal: true);
        await RefusedAsync(_released, "data", "was written by a newer growr");
    }

    public async ValueTask InitializeAsync() => _released = await ReleasedProgram.FindAsync();

    public async ValueTask DisposeAsync()
    {
        if (_running is not null)
            await _running.DisposeAsync();
        _folder.Dispose();
    }

    private string[] Member =>
        ["--cluster", $"127.0.0.1:{FreePort.Find()}", "--member", "kisumu", "--key-file", In("data/primary.key")];

    private string In(string name) => Path.Combine(_folder.Path, name);

    private GrowrProcess Run(string program, string folder, string[] options) => GrowrProcess.StartOf(
        program,
        ["run", "--data", In(folder), "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json", .. options,
            .. _database is null ? [] : (string[])["--database", _database]]);

    private async Task StartAsync(string program, params string[] options)
    {
        _running = Run(program, "data", options);
        var ready = await _running.JsonAsync();
        var endpoint = new Uri(ready.GetProperty("http").GetString()!);
        output.WriteLine($"{NameOf(program)} runs{(options is [] ? "" : " as a member")}");
        if (_branch is not null)
            await _branch.ReturnAsync(endpoint);
        else
        {
            _branch = await Branch.OpenAsync(endpoint, ready.GetProperty("setupCode").GetString()!);
            _releasedTables = _database is null ? [] : [.. TableContents.Of(_database).Select(TableOf)];
            Directory.CreateDirectory(In("elsewhere"));
            File.Copy(In($"data/{KeyStore.FileName}"), In($"elsewhere/{KeyStore.FileName}"));
        }
    }

    private async Task StopAsync(string loans, bool isFinal = false)
    {
        Assert.Equal(loans, await _branch.LoansAsync());
        await using var running = _running!;
        _running = null;
        await running.SignalAsync("TERM");
        var ended = await running.EndAsync();
        output.WriteLine($"  loans: {loans}. {string.Join(' ', ended.Errors)}");
        Assert.Equal(isFinal,
            ended.Errors.Any(line => line.StartsWith("growr: From now on the data needs", StringComparison.Ordinal)));
        _heads.Add(await AuditedBooks.ReadAsync(In("data")));
    }

    private async Task RefusedAsync(string program, string folder, string why, params string[] options)
    {
        // A running node updates two tables by itself. This release also fills tables that the first does not know.
        List<string> Stored() => _database is null ? [] : TableContents.Of(_database, "open_steps", "usage_counts")
            .FindAll(line => _running is null || program == Present || _releasedTables.Contains(TableOf(line)));
        var before = Stored();
        await using var refused = Run(program, folder, options);
        var ended = await refused.EndAsync();
        ended.Fails(why);
        output.WriteLine($"  {NameOf(program)} is refused: {ended.Errors[0]}");
        Assert.Equal(before, Stored());
    }

    /// <summary>Whichever release signed a head, it is part of the book that one release alone writes again.</summary>
    private async Task AssertAllHeadsFollowFromTheJournalAsync()
    {
        Directory.Delete(In("data/cores"), recursive: true);
        await AuditedBooks.WriteAsync(In("data"), _heads[^1], _database);
        using var written = new StoredBooks(In("data"));
        var signed = _heads.SelectMany(heads => heads).Where(head => head.Value.Length > 0).Distinct().ToList();
        foreach (var (key, head) in signed)
        {
            Assert.True(MerkleTree.TryReadRoots(
                written.Cores.Open(written.Find(key)[0].Key), head.Length, out var roots));
            Assert.Equal(head.TreeHash, MerkleTree.TreeHash(roots).ToHex());
        }
        Assert.True(signed.Count > _heads[0].Count);
        output.WriteLine($"{signed.Count} signed heads are part of the final books");
    }

    private static string TableOf(string contents) => contents.Split(' ')[0];

    private static string NameOf(string program) => program == Present ? $"{Releases.Present}" : ReleasedProgram.Commit;

    private static async Task<Version> ReleaseOfAsync(string program)
    {
        await using var asked = GrowrProcess.StartOf(program, "--version");
        return Version.Parse((await asked.LineAsync()).Split('+')[0]);
    }
}
