using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Loans;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The manual's procedure for one process, with the real program of the last release.</summary>
[Collection<LastRelease>]
public sealed class ReleasedProgramTests(PostgresServer server) : IAsyncLifetime
{
    private static readonly string Present = Path.Combine(AppContext.BaseDirectory, "growr");

    private readonly TestFolder _folder = new();
    private string _released = "";
    private string[] _database = [];
    private GrowrProcess? _running;
    private Branch? _branch;

    private Branch Branch => _branch!;

    [Fact]
    public async Task The_program_prints_its_release()
    {
        await using var asked = GrowrProcess.StartOf(Present, "--version");
        Assert.Equal($"{Releases.Present}", (await asked.LineAsync()).Split('+')[0]);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_rehearsal_changes_nothing_the_upgrade_keeps_the_old_program_out_and_the_backup_leads_back(
        bool hasDatabase)
    {
        if (hasDatabase)
            _database = ["--database", await server.NewDatabaseAsync()];
        await StartAsync(_released, "data");
        await Branch.FundAsync("BANK1");
        var loan = await Branch.ApplyAsync();
        await Branch.ApproveAndSignAsync(loan);
        await Branch.HandOverAsync(await Branch.OrderPayoutAsync(loan));
        await StopAsync();
        string[] secret = ["--passphrase-file", _folder.Write("passphrase", "four random words here")];
        await DoAsync(_released, ["backup", "--data", In("data"), "--to", In("before"), .. secret, .. _database]);

        await DoAsync(Present, ["backup", "--data", In("data"), "--to", In("by-new"), .. secret, .. _database]);
        await DoAsync(Present, ["restore", In("before"), "--drill", "--data", In("drill"), .. secret]);
        await StartAsync(_released, "data");
        await StopAsync();

        await StartAsync(Present, "data");
        await Branch.RepayAsync(loan, 1_000);
        Assert.Equal("DISBURSED 1000.00", await Branch.LoansAsync());
        Assert.Contains($"growr: From now on the data needs release {Releases.Format} or newer.", await StopAsync());
        await using (var refused = Run(_released, "data"))
            (await refused.EndAsync()).Fails($"This is release 2.0.0, and the data needs {Releases.Format} or newer.");

        if (hasDatabase)
            _database = ["--database", await server.NewDatabaseAsync()];
        await DoAsync(_released, ["restore", In("before"), "--data", In("back"), .. secret, .. _database]);
        _running = Run(_released, "back");
        Assert.False((await _running.JsonAsync()).TryGetProperty("setupCode", out var code) && code.GetString() != null);
    }

    [Theory, InlineData(Staffing.OneAdmin), InlineData(Staffing.TwoAdmins), InlineData(Staffing.TwoAccounts)]
    public async Task An_organization_under_BASIC_takes_a_repayment_and_pays_out_on_the_day_of_the_upgrade(
        Staffing staffing)
    {
        await StartAsync(await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1), "data", staffing);
        await Branch.FundAsync("BANK1");
        var running = await Branch.ApplyAsync();
        await Branch.ApproveAndSignAsync(running);
        await Branch.HandOverAsync(await Branch.OrderPayoutAsync(running));
        var waiting = await Branch.ApplyAsync();
        await StopAsync();

        await StartAsync(Present, "data");

        var hasTwo = staffing == Staffing.TwoAdmins;
        Assert.Equal(Policy("STRICT", mayChoose: !hasTwo), await Branch.PolicyAsync());
        await Branch.RepayAsync(running, 1_000);
        await Branch.ApproveAndSignAsync(waiting);
        var order = await Branch.OrderPayoutAsync(waiting);
        Assert.Equal(Codes.Forbidden, await Branch.TryHandOverAsync(order, staffing == Staffing.TwoAccounts));
        Assert.Equal(hasTwo ? Codes.IllegalState : Codes.Unauthenticated, await Branch.TryChooseSoleAsync("wrong"));
        Assert.Equal(hasTwo ? Codes.IllegalState : null, await Branch.TryChooseSoleAsync());
        Assert.Null(await Branch.TryHandOverAsync(order, bySecondAdmin: hasTwo));
        Assert.Equal("DISBURSED 0.00, DISBURSED 1000.00", await Branch.LoansAsync());
        Assert.Equal(Policy(hasTwo ? "STRICT" : "SOLE", mayChoose: false), await Branch.PolicyAsync());

        static string Policy(string name, bool mayChoose) =>
            $$"""{"approvalPolicy":"{{name}}","mayChooseSole":{{(mayChoose ? "true" : "false")}}}""";
    }

    [Fact, Slow]
    public async Task The_upgrade_charges_a_lost_bounce_fee_and_withdraws_the_guarantee_of_an_erased_member()
    {
        _released = await ReleasedProgram.FindAsync(ReleasedProgram.LastOfVersion1);
        _running = Run(_released, "data");
        var ready = await _running.JsonAsync();
        _branch = await Branch.OpenAsync(new($"{ready.GetProperty("http")}"), $"{ready.GetProperty("setupCode")}",
            terms: """
                security: { guarantors: 1, cover: "100" },
                loanTerms: { type: FLAT, interestRate: "12",
                  penalty: { bounceFee: { amount: "500", currency: "KES" } } }
                """);
        await Branch.FundAsync("BANK1");
        var (running, draft) = (await Branch.ApplyAsync(), await Branch.ApplyAsync());
        await Branch.GuaranteeAsync(running);
        await Branch.ApproveAndSignAsync(running);
        await Branch.HandOverAsync(await Branch.OrderPayoutAsync(running));
        await Branch.BounceAsync(running);
        Assert.Equal("21700.00", await Branch.OutstandingAsync(running));
        await Branch.EnterPayoutAgainAsync(running);
        Assert.Equal("21200.00", await Branch.OutstandingAsync(running));
        var guarantor = await Branch.GuaranteeAsync(draft);
        string[] data = ["--data", In("data"), "--passphrase-file", _folder.Write("secret", "four random words here")];
        await DoAsync(_released, ["backup", "--to", In("before"), .. data]);
        await Branch.WithdrawAndEraseAsync(guarantor, draft);
        await DoAsync(_released, ["restore", In("before"), "--organization", Branch.Organization, .. data]);
        await Branch.GoBackAsync();
        await StopAsync();

        var stoppedAt = TimeProvider.System.GetUtcNow();
        var clock = new TestClock(stoppedAt.AddMinutes(1));
        var settings = KilledTests.SettingsIn(_folder) with { DataFolder = In("data"), Clock = clock };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        await using var days = DayJob.StartAll(node);
        var lender = new Lender(api.Gate, new(Branch.Organization));
        await node.IdleAsync();

        var revived = await GuaranteeOfAsync(draft);
        Assert.Equal((GuaranteeStatus.Withdrawn, true), (revived.Status, revived.EndedAt > stoppedAt));
        await node.AdvanceAsync(TimeSpan.FromDays(1));
        Assert.Equal(Lender.Kes("21700"), (await lender.LoanAsync(new(running))).OutstandingAmount);
        Assert.Equal(GuaranteeStatus.Running, (await GuaranteeOfAsync(running)).Status);

        async Task<GuaranteeView> GuaranteeOfAsync(string loan) =>
            (await node.Get<Guarantors>().OfAsync(lender.Tenant, new LoanKey(loan)))!.Guarantees.Single();
    }

    public async ValueTask InitializeAsync() => _released = await ReleasedProgram.FindAsync();

    public async ValueTask DisposeAsync()
    {
        if (_running is not null)
            await _running.DisposeAsync();
        _folder.Dispose();
    }

    private string In(string name) => Path.Combine(_folder.Path, name);

    private GrowrProcess Run(string program, string folder) => GrowrProcess.StartOf(program,
        ["run", "--data", In(folder), "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--json", .. _database]);

    private static async Task DoAsync(string program, string[] arguments)
    {
        await using var command = GrowrProcess.StartOf(program, arguments);
        Assert.True((await command.EndAsync()).ExitCode == 0, command.Log());
    }

    private async Task StartAsync(string program, string folder, Staffing staffing = Staffing.Sole)
    {
        _running = Run(program, folder);
        var ready = await _running.JsonAsync();
        var endpoint = new Uri(ready.GetProperty("http").GetString()!);
        if (_branch is null)
            _branch = await Branch.OpenAsync(endpoint, ready.GetProperty("setupCode").GetString()!, staffing);
        else
            await _branch.ReturnAsync(endpoint);
    }

    /// <returns>Its log.</returns>
    private async Task<IEnumerable<string>> StopAsync()
    {
        await using var running = _running!;
        _running = null;
        await running.SignalAsync("TERM");
        return (await running.EndAsync()).Errors;
    }
}
