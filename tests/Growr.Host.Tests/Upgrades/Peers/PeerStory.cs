using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Partners;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Witnessing;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using DemoClock = Growr.Host.Demo.DemoClock;

namespace Growr.Host.Tests.Upgrades.Peers;

/// <summary>
/// A node of lenders, its mirror, and the node of a fund and a partner use every method and action of
/// <c>node-calls.md</c>. The story keeps what the first two are asked, and what they answer.
/// </summary>
internal sealed class PeerStory : IAsyncDisposable
{
    // At this hour it is the same day in each zone that an office of the tests can have.
    private static readonly DateTimeOffset Start = new(2026, 3, 5, 11, 30, 0, TimeSpan.Zero);

    public static readonly DateTimeOffset End = Start.AddDays(1).AddMinutes(1);

    private const string Password = $"password: \"{ApiClient.Password}\"";

    private readonly DemoClock _clock = new(Start);
    private readonly ConcurrentQueue<PeerExchange> _heard = [];
    private readonly TestNode _lender;
    private readonly TestNode _mirror;
    private readonly TestNode _fund;
    private Office _office = null!;
    private Lender _keeper = null!;
    private Investment _deal = null!;
    private Account _colleague = null!;
    private Membership _borrower = null!;
    private string _shareCode = "";

    public PeerStory()
    {
        _lender = new(_clock);
        // A mirror that cannot dial the lender must ask for its manifests.
        _mirror = new(_clock) { Changed = usual => usual with { AsksLoopback = false } };
        _fund = new(_clock) { Changed = usual => usual.With(new PartnerSettings(TimeSpan.FromMinutes(1))) };
        Nodes = new Dictionary<string, TestNode> { ["lender"] = _lender, ["mirror"] = _mirror, ["fund"] = _fund };
    }

    public IReadOnlyDictionary<string, TestNode> Nodes { get; }

    public IReadOnlyCollection<PeerExchange> Heard => _heard;

    private Lender Desk => _office.DeskAt(_lender.Gate);

    private string Id => $"id: \"{_deal.Id}\"";

    /// <summary>Plays the part whose calls can be repeated.</summary>
    public async Task BeginAsync()
    {
        await _lender.StartAsync(TestNetwork.Usual with { Trusted = [_fund.Did] });
        var project = await OpenLendersAsync();
        await MeetAsync();
        await InvestAsync(project);
        await WriteLedgerAsync();
        await LeaveAsync(project, after: Move.Sign, "withdrawIntent");
        await LeaveAsync(project, after: Move.Approve, "rejectInvitation");
        await WaiveAndChangeAsync();
        await AskAsStrangerAsync();
        await ShareRecordAsync();
    }

    /// <summary>Uses up a borrower's code, and proves that the lender has cut a book back.</summary>
    public async Task FinishAsync()
    {
        await _borrower.LinkAsync(_keeper, _shareCode);
        Assert.Equal(LoanStatus.Approved, (await _borrower.ApplyAsync()).Status);
        var proof = DroppedBook.ProofAgainst(_lender.Node, _keeper.Tenant);
        await CallAsync(_mirror, "reportConflict", new ReportConflict(_keeper.Did, proof));
        await CallAsync(_mirror, "heads", new GetHeads([_deal.Lender, _keeper.Did], History: true));
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _lender.DisposeAsync();
        await _mirror.DisposeAsync();
    }

    /// <returns>The project that takes senior capital.</returns>
    private async Task<string> OpenLendersAsync()
    {
        _keeper = await Partnering.FoundAsync(_lender.Gate);
        await _keeper.DoAsync(new ListOrganization());
        _office = await Office.OpenAsync(await _lender.OperatorAsync(), () => _lender.Public, _clock);
        var project = new ProjectKey(await _office.ProjectAsync());
        var own = (await Desk.AskAsync(new GetProject(project)))!.Funding[0].Source;
        await Desk.DoAsync(new AddProjectFunding(project, own with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(9),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        await Desk.DoAsync(new Fund(
            project, new() { SourceId = "own", Amount = Lender.Kes("2000"), Proof = "A1", ValueDate = _clock.Today }));
        await Desk.DoAsync(new SetSeniorTerms(project, new(
            [new(_clock.Today.AddDays(400), RateE4.OneHundredPercent)], CureDays: 10,
            AtRiskMax: RateE4.FromPercent(10), CoverMin: RateE4.FromPercent(110))));
        await Desk.PostAsync(new ChangeProjectTerms(project, new() { Security = new(1, RateE4.Zero) }));
        var profile = new PublicProfile("Ahero", "+254 711 000002", "office@ahero.example", "For farmers");
        var version = (int)_lender.Node.FindOrganization(Desk.Tenant)!.Version;
        await Desk.DoAsync(new UpdateOrganization(new() { PublicProfile = profile }, version));
        await _lender.Node.BooksOf(Desk.Tenant).CaughtUpAsync();
        await _lender.Gate.Get<OwnManifest>().RenewAsync();
        return project.Value;
    }

    private async Task MeetAsync()
    {
        await _lender.StopAsync();
        // An authenticator's code counts once.
        _clock.Advance(TimeSpan.FromMinutes(1));
        await _mirror.StartAsync(TestNetwork.Usual with { IsMirror = true, Trusted = [_lender.Did] });
        Listen("mirror");
        await _lender.StartAsync(
            TestNetwork.Usual with { Join = [_mirror.Address], Witnesses = [_mirror.Did], Trusted = [_fund.Did] });
        Listen("lender");
        _keeper = new(_lender.Gate, _keeper.Tenant) { Agent = _keeper.Agent, Project = _keeper.Project };
        await _fund.StartAsync(TestNetwork.Trusting(_lender.Node, _mirror.Node));
        await Wait.UntilAsync(() => _heard.Where(IsCosigned).DistinctBy(OrganizationOf).Count() == 2);

        static bool IsCosigned(PeerExchange call) => call.Method == "keep" && call.Answer?.Text("cosignature") != null;

        static string? OrganizationOf(PeerExchange call) => call.Request.Text("organization");
    }

    private async Task InvestAsync(string project)
    {
        var staff = await TestFund.OpenAsync(await _fund.OperatorAsync(), () => _fund.Public, _clock);
        _colleague = await staff.ColleagueAsync();
        _deal = await _office.FindAsync(staff.Admin, project) with { Source = "senior", ValueDate = _clock.Today };
        await _deal.GoAsync(Move.Request, Move.Accept);
        await _colleague.DoAsync("signRemoteContract", _deal.Signing());
        await _deal.GoAsync(Move.Sign, Move.Countersign);
        await AnnounceAsync();
        await _deal.GoAsync(Move.Fund, Move.RepayPart);
        await staff.Admin.ListAsync($"remoteLoans({Id})", "loanRef");
        await HearsAsync("followLoans");
    }

    /// <summary>A lender quotes only for a rail that it watches, so a node would not ask this one by itself.</summary>
    private async Task AnnounceAsync()
    {
        var holder = new ActorId(Assert.Single(await _fund.Gate.Get<MetLenders>().AllAsync()).HolderId);
        var announced = new { IntentId = _deal.Seen.Text("intentId"), Amount = Lender.Kes("5000") };
        var arguments = JsonSerializer.SerializeToNode(announced, PeerJson.Options)!.AsObject();
        await Assert.ThrowsAsync<RefusedError>(() => VisitAsync(_lender, visit => _fund.Gate.Get<LenderCalls>()
            .StatementsAsync(visit, holder, _deal.Lender, InvestAction.AnnounceFunding, arguments, new("announce"))));
    }

    private async Task WriteLedgerAsync()
    {
        await _deal.Investor.DoAsync(
            "noteRemotePayment", $"{Id}, amount: {Office.Kes(5000)}, on: \"{_clock.Today:O}\", reference: \"FT 91\"");
        await HearsAsync("paid");
        await _deal.ConfirmAsync();
        await HearsAsync("received");
        var refund = (await _deal.PayAsync("refund", 500)).GetProperty("row").Text("key");
        await _deal.UntilAsync(() => _deal.Warnings.Contains("UNCONFIRMED"));
        await _deal.Investor.DoAsync("disputeRemoteEntry", $"{Id}, fundingKey: \"{refund}\", reason: \"None came.\"");
        await HearsAsync("disputed");
    }

    private async Task WaiveAndChangeAsync()
    {
        var theft = await Desk.DoAsync(new ProposeManualEntry(
            CashEntryKind.Shortage, PaymentRail.Bank, Lender.Kes("2000"), "OB 17", _clock.Today));
        await Desk.DoAsync(new ConfirmCashEntry(theft.Key), Desk.SecondAdmin);
        _clock.Advance(TimeSpan.FromDays(1));
        foreach (var tenant in (TenantId[])[Desk.Tenant, _keeper.Tenant])
            await new EndOfDay(_lender.Node, tenant).CloseAsync(_clock.Today.AddDays(-1));
        // The fund can work out a breach before the lender has stated it.
        await _deal.UntilAsync(async () =>
        {
            var stated = await _deal.Investor.AskAsync($"remoteIntent({Id}) {{ statement }}");
            return Statement.ReadStored(stated.Text("statement")!).Health!.State != HealthState.Good;
        });
        await AgreeAsync("waiveRemoteBreach", $"until: \"{_clock.Today.AddDays(5):O}\"");
        await HearsAsync("waiveBreach");
        await AgreeAsync("changeRemoteDetails", "investorAddress: \"9900 1122\", contact: \"desk@heron.example\"");
        await HearsAsync("changeDetails");

        async Task AgreeAsync(string field, string arguments)
        {
            await _deal.UntilAsync(() => _deal.Seen.Text("waitingStep") is null);
            await _deal.Investor.DoAsync(field, $"{Id}, {Password}, {arguments}");
            await _colleague.DoAsync(field, $"{Id}, {Password}, {arguments}");
        }
    }

    private async Task LeaveAsync(string project, Move after, string action)
    {
        var investor = await Office.InvestorAsync(await _fund.OperatorAsync(), () => _fund.Public, _clock);
        var deal = await _office.FindAsync(investor, project) with { Source = "senior" };
        await deal.GoAsync(Move.Request, after);
        await investor.DoAsync("leaveRemoteIntent", deal.Leaving);
        await HearsAsync(action);
    }

    /// <summary>Makes the calls that nodes make rarely, or leave to other programs.</summary>
    private async Task AskAsStrangerAsync()
    {
        await CallAsync(_lender, "manifests", new GetManifests([_mirror.Did]));
        await CallAsync(_lender, "findPublic", new FindPublicForPeers(Country: "KE", Text: "goats", First: 10));
        await CallAsync(_lender, "verifyReceipt", new CheckReceipt($"{_deal.Seen.GetProperty("receipts")[0]}"));
        await CallAsync(_lender, "heads", new GetHeads([_deal.Lender], History: true));
        var directory = await CallAsync(_lender, "directory", new ReadDirectory());
        await CallAsync(_lender, "directory", new ReadDirectory((string?)directory["cursor"], First: 10));
    }

    private async Task ShareRecordAsync()
    {
        var partner = await Partnering.FoundAsync(_fund.Gate);
        await partner.DoAsync(new ListOrganization());
        var known = _lender.Gate.Get<KnownOrganizations>();
        await Wait.UntilAsync(async () => await known.FindAsync(partner.Did) is not null);
        await _keeper.PartnerWithAsync(partner);
        var (home, away) = await _keeper.MemberOfBothAsync(partner);
        await home.BorrowAsync(monthly: 3_000);
        _borrower = away;
        _shareCode = (await home.ShareAsync(partner)).Code;
        await CallAsync(_lender, "getStatusList", new HandStatusList(_keeper.Did));
    }

    private Task HearsAsync(string name) => _deal.UntilAsync(() => _heard.Any(call => call.Name == name));

    private Task<JsonObject> CallAsync(TestNode to, string method, object request) =>
        VisitAsync(to, visit => visit.CallAsync<JsonObject>(method, request));

    private Task<T> VisitAsync<T>(TestNode to, Func<NodeVisit, Task<T>> work) =>
        _fund.Gate.Get<Visits>().RunAsync(to.Did, work, TestContext.Current.CancellationToken);

    private void Listen(string name) => Nodes[name].Node.Peers!.AnswerWith(new Listener(this, name));

    private sealed class Listener(PeerStory story, string name) : IPeerCalls
    {
        public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
        {
            var answer = await story.Nodes[name].Gate.Get<PeerCalls>().AnswerAsync(from, method, json);
            var caller = from.PeerKey == story._lender.Node.Peers!.OwnKey ? "lender" : "fund";
            var value = answer is CallAnswer.Value(var text) ? JsonElement.Parse(text.Span) : (JsonElement?)null;
            var refusal = (answer as CallAnswer.Refused)?.Refusal.Code;
            story._heard.Enqueue(new(caller, name, method, JsonElement.Parse(json.Span), value, refusal));
            return answer;
        }
    }
}
