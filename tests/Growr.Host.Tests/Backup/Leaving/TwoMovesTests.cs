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
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>The steps of the manual, with a real bucket and the real command for restoring.</summary>
[Slow, Requires(Need.Build, Need.Tools, Need.PostgreSql, Need.Node)]
public sealed class TwoMovesTests(SeaweedServer bucket, PostgresServer server)
    : IClassFixture<SeaweedServer>, IAsyncLifetime
{
    private static readonly TimeProvider Clock = TimeProvider.System;
    private static readonly DateOnly Month = NoonZone.Today.AddDays(1 - NoonZone.Today.Day).AddMonths(-1);

    private readonly TestNode _fund = new(Clock);
    private readonly RecoveryKey _key = RecoveryKey.New();
    private MemberGroup _cluster = null!;
    private MomoSim _provider = null!;
    private ApiClient _host = null!;
    private Investment _deal = null!;

    private Account Admin => _deal.Office.Admin;

    private NetworkSettings Network => TestNetwork.Trusting(_fund.Node) with { Witnesses = [_fund.Did] };

    [Fact]
    public async Task An_office_of_1_3_0_leaves_a_cluster_for_its_own_machine_and_outlives_that_at_a_shared_node()
    {
        var closedMonth = await WorkWithReleasedProgramAsync();
        await using TestNode member = UpgradedMember(), own = new(Clock), shared = new(Clock);
        var lender = await GoOnAtAsync(member);
        await Lender.FoundAsync(member.Gate, number: 1, hasProject: false);
        await lender.SendCopiesAsync(CopiesIn("cluster"));
        var payout = await OrderPayoutAsync(lender);
        // The admin signs in for these, and so keeps the password. The second admin does not.
        var exports = await ExportsAsync(NoonZone.Today);
        Assert.Equal(1, (await lender.AskAsync(new CountSecretsToReset())).Passwords);

        await lender.MoveAsync();
        await lender.CopiedAsync();
        await RestoreAsync("cluster", own);
        await lender.DoAsync(new DeleteOrganization(lender.Tenant, "Lakeside Growers"), lender.Operator);
        lender = await GoOnAtAsync(own);
        await Wait.UntilAsync(async () => await FollowedHostAsync() == own.Did);
        await member.StopAsync();
        Assert.Equal(exports, await ExportsAsync(NoonZone.Today));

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
        Assert.Equal(exports, await ExportsAsync(NoonZone.Today));
        await FinishChecklistAsync(lender, payout);
        await _fund.Gate.VisitAsync(shared.Did);
        Assert.Equal(own.Did, await FollowedHostAsync());
        await _fund.Gate.DoAsync(lender.Operator, "accept", new AcceptNewHost(_deal.Lender, shared.Did));

        // The dead machine returns, and goes on writing its own books.
        await own.StartAsync();
        await new Lender(own.Gate, lender.Tenant).ProjectAsync("Ghost", isPublic: true);
        await (_deal with { ValueDate = NoonZone.Today }).GoAsync(Move.RepayPart, Move.RepayRest);
        await _fund.Gate.VisitAsync(own.Did);
        await _fund.Gate.VisitAsync(shared.Did);

        Assert.Equal(shared.Did, await FollowedHostAsync());
        Assert.Empty((await _fund.Gate.AskAsync(lender.Operator, new GetWitnessing())).Conflicts);
        Assert.Equal(["-5000.00", "2000.00", "3000.00"], await _deal.FlowsAsync());
        Assert.Equal(closedMonth, await ExportsAsync(Month.AddMonths(1).AddDays(-1)));
        Assert.Single(await PaidAsync());
    }

    public async ValueTask InitializeAsync()
    {
        _cluster = new(await server.NewDatabaseAsync());
        _provider = await MomoSim.StartAsync();
        await _fund.StartAsync(TestNetwork.Usual with { IsMirror = true });
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _provider.DisposeAsync();
        await _cluster.DisposeAsync();
    }

    /// <returns>The exports of the month that it has closed.</returns>
    private async Task<string> WorkWithReleasedProgramAsync()
    {
        var program = await ReleasedProgram.FindAsync(ReleasedProgram.FourthCommit);
        GrowrProcess? process = null;
        await using var released =
            new NodeProcess(_cluster.In("kisumu"), arguments => process = GrowrProcess.StartOf(program, arguments));
        await released.StartAsync("--database", _cluster.Database, "--key-file", _cluster.KeyFile, "--member", "kisumu",
            "--cluster", $"127.0.0.1:{FreePort.Find()}", "--join", $"127.0.0.1:{_fund.Address.Port}");
        _host = released.Public;
        await TrustAsync(released.Did);
        var @operator = await released.OperatorAsync();
        var office = await Office.OpenAsync(@operator, () => _host, Clock);
        var investor = await Office.InvestorAsync(await _fund.OperatorAsync(), () => _fund.Public, Clock);
        _deal = await ((await office.OfferAsync(investor)) with { ValueDate = Month }).GoAsync(Move.Request, Move.Fund);

        var second = new Account(() => _host, "baraka@lakeside.example", Clock);
        var invited = await @operator.DataAsync(Account.Mutation("addMember", $$"""
            member: { type: ORIGINATOR_ADMIN, organizationId: "{{office.Id}}", name: "B", email: "{{second.Email}}" }
            """, "{ otp }"));
        await second.RegisterAsync("registerOriginator", invited.GetProperty("addMember").Text("otp")!);
        var closing = await Admin.DoAsync("proposeMonthClosing", $"month: \"{Month:O}\"", "{ id }");
        await second.DoAsync("confirmMonthClosing", $"id: \"{closing.Text("id")}\"");
        var closedMonth = await ExportsAsync(Month.AddMonths(1).AddDays(-1));
        var settings = MomoSim.MpesaSettings.Select(pair => $$"""{ name: "{{pair.Key}}", value: "{{pair.Value}}" }""");
        await Admin.DoAsync("connectRail",
            $"""provider: "MPESA", url: "{_provider.Url}", settings: [{string.Join(' ', settings)}]""");
        // The upgraded member gets no token, so its order does not leave.
        await _provider.ModeAsync(new { down = true });
        await process!.SignalAsync("TERM");
        await process.EndAsync();
        return closedMonth;
    }

    private TestNode UpgradedMember() => new(Clock)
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
        await TrustAsync(host.Node.Did());
        var lender = new Lender(host.Gate, new(_deal.Office.Id));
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
        await lender.DoAsync(new ResumePayouts("MPESA", "Date,Amount,Reference,Balance\n", IsComplete: true));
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
        var keys = new Dictionary<string, string>
        {
            ["GROWR_BACKUP_ACCESS_KEY"] = SeaweedServer.AccessKey,
            ["GROWR_BACKUP_SECRET_KEY"] = SeaweedServer.SecretKey,
        };
        await using var restore = GrowrProcess.StartWith(keys,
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
        {
            var place = new Uri(admin.Endpoint, $"/export/{name}.csv?from={Month:O}&until={until:O}");
            using var answer = await admin.SendAsync(null, method: HttpMethod.Get, to: place);
            files += await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        }
        Assert.Contains("5000.00", files);
        return files;
    }

    private SetOrganizationBackup CopiesIn(string folder) =>
        new($"{_key.Recipient}", $"{bucket.Url}/{folder}", SeaweedServer.AccessKey, SeaweedServer.SecretKey);

    private async Task TrustAsync(string did) => await (await _fund.OperatorAsync())
        .DataAsync(Account.Mutation("setNodeTrust", $"did: \"{did}\", trust: TRUSTED", "{ did }"));

    private async Task<string> FollowedHostAsync() =>
        (await _fund.Gate.Get<KnownOrganizations>().FindAnyAsync(_deal.Lender))!.Node.Did;

    private async Task<List<JsonElement>> PaidAsync() =>
        [.. (await _provider.StateAsync()).GetProperty("payouts").EnumerateArray()];
}
