using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Backup.Scheduled;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Upgrades;
using Growr.Host.Tests.Web.Api;
using Npgsql;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>The steps of the manual, with a real bucket and the real command for restoring.</summary>
[Slow, Requires(Need.Tools, Need.PostgreSql, Need.Node)]
public sealed class TwoMovesTests(SeaweedServer bucket, PostgresServer server)
    : IClassFixture<SeaweedServer>, IAsyncLifetime
{
    private static readonly RecordedStory Story = new("cluster");
    private static readonly DateOnly Today = DateOnly.FromDateTime(Story.At.UtcDateTime);
    private static readonly DateOnly Month = Today.AddDays(1 - Today.Day).AddMonths(-1);

    private readonly RecoveryKey _key = RecoveryKey.New();
    private readonly TestFolder _clockFolder = new();
    private LeapingClock _clock = null!;
    private TestNode _fund = null!;
    private MemberGroup _cluster = null!;
    private MomoSim _provider = null!;
    private ApiClient _host = null!;
    private Investment _deal = null!;

    private Account Admin => _deal.Office.Admin;

    private NetworkSettings Network => TestNetwork.Trusting(_fund.Node) with { Witnesses = [_fund.Did] };

    [Fact]
    public async Task An_office_of_1_3_0_leaves_a_cluster_for_its_own_machine_and_outlives_that_at_a_shared_node()
    {
        await using TestNode member = UpgradedMember(), own = new(_clock), shared = new(_clock);
        var lender = await ConnectSilentProviderAsync(member);
        await Lender.FoundAsync(member.Gate, number: 1, hasProject: false);
        await lender.SendCopiesAsync(CopiesIn("cluster"));
        var payout = await OrderPayoutAsync(lender);
        // The admin signs in for these, and so keeps the password. The second admin does not.
        var exports = await ExportsAsync(Today);
        Assert.Equal(1, (await lender.AskAsync(new CountSecretsToReset())).Passwords);

        await lender.MoveAsync();
        await lender.CopiedAsync();
        await RestoreAsync("cluster", own);
        await lender.DoAsync(new DeleteOrganization(lender.Tenant, "Lakeside Growers"), lender.Operator);
        lender = await GoOnAtAsync(own);
        await Wait.UntilAsync(async () => await FollowedHostAsync() == own.Did);
        await member.StopAsync();
        Assert.Equal(exports, await ExportsAsync(Today));

        // The payout leaves after the machine's only copy.
        await lender.SendCopiesAsync(CopiesIn("own"));
        Assert.Empty(await PaidAsync());
        await FinishChecklistAsync(lender, payout);
        await own.StopAsync();

        await shared.StartAsync(Network);
        await Lender.FoundAsync(shared.Gate, number: 2, hasProject: false);
        await shared.StopAsync();
        await RestoreAsync("own", shared, "--add");
        lender = await GoOnAtAsync(shared);
        Assert.Equal(exports, await ExportsAsync(Today));
        await FinishChecklistAsync(lender, payout);
        await _fund.Gate.VisitAsync(shared.Did);
        Assert.Equal(own.Did, await FollowedHostAsync());
        await _fund.Gate.DoAsync(lender.Operator, "accept", new AcceptNewHost(_deal.Lender, shared.Did));

        // The dead machine returns, and goes on writing its own books.
        await own.StartAsync();
        await new Lender(own.Gate, lender.Tenant).ProjectAsync("Ghost", isPublic: true);
        await (_deal with { ValueDate = Today }).GoAsync(Move.RepayPart, Move.RepayRest);
        await _fund.Gate.VisitAsync(own.Did);
        await _fund.Gate.VisitAsync(shared.Did);

        Assert.Equal(shared.Did, await FollowedHostAsync());
        Assert.Empty((await _fund.Gate.AskAsync(lender.Operator, new GetWitnessing())).Conflicts);
        Assert.Equal(["-5000.00", "2000.00", "3000.00"], await _deal.FlowsAsync());
        Assert.Equal(Story.Fact("closedMonth"), await ExportsAsync(Month.AddMonths(1).AddDays(-1)));
        Assert.Single(await PaidAsync());
    }

    public async ValueTask InitializeAsync()
    {
        _clock = new(Path.Combine(_clockFolder.Path, "clock"), Story.At.AddMinutes(5));
        _fund = new(_clock);
        _cluster = new(await server.NewDatabaseAsync());
        _provider = await MomoSim.StartAsync();
        await LoadRecordingAsync();
        await _fund.StartAsync(TestNetwork.Usual with { IsMirror = true });
        await _deal.LookAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _provider.DisposeAsync();
        await _cluster.DisposeAsync();
        _clockFolder.Dispose();
    }

    private async Task LoadRecordingAsync()
    {
        Story.UnpackInto(_fund.DataFolder, "cluster-fund");
        Story.UnpackInto(_cluster.In(""));
        _cluster.KeyFile = _cluster.In("shared.key");
        await using var database = new NpgsqlConnection($"{_cluster.Database};Pooling=false");
        await database.OpenAsync();
        await using var dump = new NpgsqlCommand(await File.ReadAllTextAsync(_cluster.In("postgres.sql")), database);
        await dump.ExecuteNonQueryAsync();

        var admin = new Account(() => _host, "amina@lakeside.example", _clock).WithAuthenticator(Story.Fact("secret"));
        var investor = new Account(() => _fund.Public, "desk@heron.example", _clock);
        _deal = new(new(admin, Story.Fact("organization")), investor, Story.Fact("lender"), Story.Fact("project"));
    }

    /// <summary>After its restart the member gets no token, so its orders do not leave.</summary>
    private async Task<Lender> ConnectSilentProviderAsync(TestNode member)
    {
        await (await GoOnAtAsync(member)).ConnectAsync(Daraja.Kind, _provider.Url, MomoSim.MpesaSettings);
        await member.StopAsync();
        await _provider.ModeAsync(new { down = true });
        return await GoOnAtAsync(member);
    }

    private TestNode UpgradedMember() => new(_clock)
    {
        Changed = usual => usual with
        {
            DataFolder = _cluster.In("kisumu"),
            Database = _cluster.Database,
            Member = TestMember.Settings("kisumu") with { KeyFile = _cluster.KeyFile },
        },
    };

    private async Task<Lender> GoOnAtAsync(TestNode host)
    {
        await host.StartAsync(Network);
        _host = host.Public;
        var lender = new Lender(host.Gate, new(_deal.Office.Id));
        await _fund.Gate.DoAsync(
            lender.Operator, Ids.NewRandom(), new SetNodeTrust(host.Node.Did(), NodeTrust.Trusted));
        if (host.Node.Homes is { } homes)
        {
            homes.TakeRequestsAt(_host.Endpoint);
            await Wait.UntilAsync(() => homes.IsHome(lender.Tenant));
        }
        await Admin.NextCodeAsync();
        return lender;
    }

    private async Task<PaymentView> OrderPayoutAsync(Lender lender)
    {
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma", UserType.OriginatorAgent));
        var payout = await lender.WaitingPayoutAsync(await lender.BorrowerAsync(), await lender.ProjectAsync("Pumps"));
        await lender.DoAsync(new SendPayout(payout.Key), lender.SecondAdmin);
        return payout;
    }

    private async Task FinishChecklistAsync(Lender lender, PaymentView payout)
    {
        await _provider.ModeAsync(new { down = false });
        await lender.ConnectAsync(Daraja.Kind, _provider.Url, MomoSim.MpesaSettings);
        foreach (var task in (await lender.AskAsync(new GetRestoreChecklist()))!.Open)
            await lender.DoAsync(new FinishRestoreTask(task));
        // The statement is empty even after the payout, as a careless admin's could be.
        await lender.BothAsync(new ResumePayouts("MPESA", "Date,Amount,Reference,Balance\n", IsComplete: true));
        await Wait.UntilAsync(async () =>
        {
            // The pauses between questions to the provider grow with real time.
            await lender.Gate.Get<MobileMoney>().HurryAsync(Payout.IdOf(lender.Tenant, payout.Key));
            return await lender.AskAsync(new FindPayout(payout.Key)) is { Status: PayoutStatus.Paid };
        });
        await Wait.ForAsync(() => lender.LoanAsync(payout.Facts.LoanKey), loan => loan.Status == LoanStatus.Disbursed);
    }

    private async Task RestoreAsync(string folder, TestNode host, params string[] options)
    {
        using var paper = new TestFolder();
        var variables = new Dictionary<string, string>(_clock.Variables)
        {
            ["GROWR_BACKUP_ACCESS_KEY"] = SeaweedServer.AccessKey,
            ["GROWR_BACKUP_SECRET_KEY"] = SeaweedServer.SecretKey,
        };
        await using var restore = GrowrProcess.StartWith(variables,
        [
            "restore", CopiesIn(folder).Bucket, "--data", host.DataFolder,
            "--recovery-key-file", paper.Write("key", _key.Reveal()), .. options,
        ]);
        Assert.True((await restore.EndAsync()).ExitCode == 0, restore.Log());
    }

    private async Task<string> ExportsAsync(DateOnly until)
    {
        var admin = await Admin.ClientAsync();
        var files = "";
        foreach (var name in (string[])["loans", "payments", "funding", "journal", "balances"])
            files += await BasicChart.DownloadAsync(admin, $"/export/{name}.csv?from={Month:O}&until={until:O}");
        Assert.Contains("5000.00", files);
        return files;
    }

    private SetOrganizationBackup CopiesIn(string folder) =>
        new($"{_key.Recipient}", $"{bucket.Url}/{folder}", SeaweedServer.AccessKey, SeaweedServer.SecretKey,
            LeavingSteps.KeyEnding);

    private async Task<string> FollowedHostAsync() =>
        (await _fund.Gate.Get<KnownOrganizations>().FindAnyAsync(_deal.Lender))!.Node.Did;

    private async Task<List<JsonElement>> PaidAsync() =>
        [.. (await _provider.StateAsync()).GetProperty("payouts").EnumerateArray()];
}
