using System.Text;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Network;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Upgrades;

/// <summary>An investment from request to repayment, with the last release on the other side.</summary>
[Slow, Requires(Need.Build)]
public sealed class ReleasedInvestingTests : IAsyncLifetime
{
    private static readonly TimeProvider Clock = TimeProvider.System;

    private readonly TestFolder _folder = new();
    private readonly TestNode _present = new(Clock);
    private readonly NodeProcess _released;
    private string _program = "";

    public ReleasedInvestingTests() =>
        _released = new(Path.Combine(_folder.Path, "data"), arguments => GrowrProcess.StartOf(_program, arguments));

    [Fact]
    public async Task The_released_fund_signs_senior_terms_follows_the_loans_and_sees_its_refunds()
    {
        await _present.StartAsync();
        var office = await Office.OpenAsync(await _present.OperatorAsync(), () => _present.Public, Clock);
        var lender = office.DeskAt(_present.Gate);
        var today = await _present.Node.TodayAsync(lender.Tenant);
        await PromiseAsync(lender, today.AddDays(400));
        await PublishProfileAsync(lender);
        await _released.StartAsync("--join", $"127.0.0.1:{_present.Address.Port}", "--trust", _present.Did);
        var investor = await Office.InvestorAsync(await _released.OperatorAsync(), () => _released.Public, Clock);
        var deal = await office.FindAsync(investor, lender.Project.Value);

        deal = await (deal with { Source = "senior", ValueDate = today }).GoAsync(Move.Request, Move.Fund);
        var paper = await investor.AskAsync($"remoteContract(id: \"{deal.Id}\") {{ content }}");
        Assert.Contains("When we can take income",
            Encoding.Latin1.GetString(paper.GetProperty("content").GetBytesFromBase64()), StringComparison.Ordinal);

        await CommitteeDesk.LendLessAsync(lender, asked: "8000", offered: "6000");
        var followed = await Wait.ForAsync(
            () => investor.ListAsync($"remoteLoans(id: \"{deal.Id}\")", "loanRef outstandingPrincipal { amount }"),
            loans => loans is [var loan] && AmountOf(loan, "outstandingPrincipal") == "6000.00");
        var guest = Assert.Single((await lender.AskAsync(new ListIntents(lender.Project))).Edges).Node.InvestorId;
        var own = Assert.Single((await lender.AskAsync(new ListFundedLoans(lender.Project),
            new(Role.Investor, guest, lender.Tenant, "test") { IsGuest = true })).Edges).Node;
        Assert.Equal((own.LoanRef, false), (followed[0].Text("loanRef"), own.IsAtRisk));
        var theft = await lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Shortage, PaymentRail.Bank, Lender.Kes("900"), "OB 17", today));
        await lender.DoAsync(new ConfirmCashEntry(theft.Key), lender.SecondAdmin);
        await SeesDebtForCostsAsync(deal, lender, today);
        await deal.GoAsync(Move.RepayPart, Move.RepayPart);
        Assert.Equal(["UNCONFIRMED"], deal.Warnings);

        await deal.GoAsync(Move.RepayRest, Move.RepayRest);
        Assert.Equal(["-5000.00", "2000.00", "3000.00"], await deal.FlowsAsync());
        Assert.Equal(["UNCONFIRMED"], deal.Warnings);
        Assert.Empty(_present.Log.Faults);
    }

    [Fact]
    public async Task The_released_fund_invests_in_a_project_with_guarantors_and_follows_its_loan()
    {
        await _present.StartAsync();
        var office = await Office.OpenAsync(await _present.OperatorAsync(), () => _present.Public, Clock);
        var lender = office.DeskAt(_present.Gate);
        var today = await _present.Node.TodayAsync(lender.Tenant);
        await PromiseAsync(lender, today.AddDays(400));
        await lender.PostAsync(new ChangeProjectTerms(lender.Project, new() { Security = new(1, RateE4.Zero) }));
        await lender.DoAsync(new ModifyProjectParams(lender.Project, new()
        {
            EligibilityCriteria = """
                {"version": 2, "credentials": [{"id": "stood", "categories": ["guarantee-history"]}],
                 "rule": {"==": [{"var": "stood.guarantees_unpaid"}, 0]}}
                """,
        }));
        await _released.StartAsync("--join", $"127.0.0.1:{_present.Address.Port}", "--trust", _present.Did);
        var investor = await Office.InvestorAsync(await _released.OperatorAsync(), () => _released.Public, Clock);
        var deal = await office.FindAsync(investor, lender.Project.Value);
        deal = await (deal with { Source = "senior", ValueDate = today }).GoAsync(Move.Request, Move.Fund);

        await lender.GuaranteedAsync(await lender.BorrowerAsync(), await lender.BorrowerAsync("Amina Yusuf"));

        await Wait.ForAsync(
            () => investor.ListAsync($"remoteLoans(id: \"{deal.Id}\")", "outstandingPrincipal { amount }"),
            loans => loans is [var loan] && AmountOf(loan, "outstandingPrincipal") == "6000.00");
        // From here on, its statements have the guaranteed share.
        await deal.GoAsync(Move.RepayPart, Move.RepayPart);
        Assert.Equal(["UNCONFIRMED"], deal.Warnings);
        Assert.Empty(_present.Log.Faults);
    }

    [Fact]
    public async Task The_released_lender_shows_a_funds_legal_name_and_takes_its_lines_and_its_new_contact()
    {
        var metrics = $"127.0.0.1:{FreePort.Find()}";
        await _released.StartAsync("--metrics", metrics);
        await _present.StartAsync(
            TestNetwork.Usual with { Join = [new("127.0.0.1", _released.Port)], Trusted = [_released.Did] });
        var office = await Office.OpenAsync(await _released.OperatorAsync(), () => _released.Public, Clock);
        var staff = await TestFund.OpenAsync(await _present.OperatorAsync(), () => _present.Public, Clock);
        var (fund, colleague) = (staff.Admin, await staff.ColleagueAsync());

        var deal = await (await office.OfferAsync(fund)).GoAsync(Move.Request, Move.Accept);
        await (deal with { Investor = colleague }).TakeAsync(Move.Sign);
        await deal.GoAsync(Move.Sign, Move.Countersign);
        Assert.Equal("Heron Capital B.V.", Assert.Single(await deal.AtLenderAsync()).Text("investor"));
        deal = deal with { ValueDate = DateOnly.FromDateTime(Clock.GetUtcNow().UtcDateTime).AddDays(-7) };
        await fund.DoAsync("noteRemotePayment",
            $"id: \"{deal.Id}\", amount: {Office.Kes(5000)}, on: \"{deal.ValueDate:O}\", reference: \"FT 91\"");
        await deal.WarnsAsync("NOT_BOOKED");
        await Wait.ForAsync(() => office.Admin.ListAsync("investorNotes", "__typename"), notes => notes.Count == 1);
        await fund.DoAsync("changeRemoteDetails",
            $"id: \"{deal.Id}\", password: \"{ApiClient.Password}\", contact: \"desk@heron.example\"");
        await Wait.ForAsync(() => office.Admin.ListAsync("intents", "guest { contact }"),
            intents => intents[0].GetProperty("guest").Text("contact") == "desk@heron.example");

        await deal.GoAsync(Move.Fund, Move.RepayPart);
        Assert.Equal(["UNCONFIRMED"], deal.Warnings);
        await deal.ConfirmAsync();
        await deal.GoAsync(Move.RepayRest, Move.RepayRest);
        await deal.IsSettledOnceAsync();

        var seen = await fund.AskAsync($"remoteIntent(id: \"{deal.Id}\") {{ ledger {{ confirmed {{ amount }} }} }}");
        Assert.Equal("5000.00", AmountOf(seen.GetProperty("ledger"), "confirmed"));
        // It counts each call with an action that it does not know as refused.
        using var http = new HttpClient();
        var counted = await http.GetStringAsync(
            new Uri($"http://{metrics}/metrics"), TestContext.Current.CancellationToken);
        Assert.Contains("growr_network_calls", counted, StringComparison.Ordinal);
        Assert.DoesNotContain("what=\"call\"", counted, StringComparison.Ordinal);
        Assert.Empty(_present.Log.Faults);
    }

    [Fact]
    public async Task The_released_node_prices_a_loan_with_charges_as_this_one_does()
    {
        await _present.StartAsync();
        var office = await Office.OpenAsync(await _present.OperatorAsync(), () => _present.Public, Clock);
        var lender = office.DeskAt(_present.Gate);
        var key = await lender.ProjectAsync("Dairy goats", isPublic: true);
        await lender.DoAsync(new UpdateProject(key, new() { IsOpenToNewcomers = true }));
        await _released.StartAsync("--join", $"127.0.0.1:{_present.Address.Port}", "--trust", _present.Did);
        var reader = await Office.InvestorAsync(await _released.OperatorAsync(), () => _released.Public, Clock);
        await office.FindAsync(reader, key.Value);
        var search = $"loanOffers(amount: {Office.Kes(6000)}, months: 6) {{ totalCost {{ amount }} }}";
        var before = await Wait.ForAsync(() => reader.AskAsync(search), offers => offers.GetArrayLength() == 1);

        await lender.PostAsync(new ChangeProjectTerms(key, new() { LoanTerms = ChargeTests.Terms }));

        var own = await Wait.ForAsync(
            async () => (await _present.Public.DataAsync($"{{ {search} }}")).GetProperty("loanOffers"),
            offers => offers.GetArrayLength() == 1 && !JsonElement.DeepEquals(offers, before));
        await Wait.ForAsync(() => reader.AskAsync(search), offers => JsonElement.DeepEquals(offers, own));
        Assert.Empty(_present.Log.Faults);
    }

    public async ValueTask InitializeAsync() => _program = await ReleasedProgram.FindAsync();

    public async ValueTask DisposeAsync()
    {
        await _released.DisposeAsync();
        await _present.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>With the theft, these costs are 1,000 more than the lender's own capital. They are then reversed.
    /// </summary>
    private static async Task SeesDebtForCostsAsync(Investment deal, Lender lender, DateOnly today)
    {
        var costs = await lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Expense, PaymentRail.Bank, Lender.Kes("100000100"), "Pay", today));
        await lender.DoAsync(new ConfirmCashEntry(costs.Key), lender.SecondAdmin);
        await deal.UntilAsync(async () =>
            (await deal.Investor.ListAsync("returns(network: true)", "costDebt { amount }"))[0]
                .GetRawText() == """{"costDebt":{"amount":"1000.00"}}""");
        var reversal = await lender.DoAsync(new ReverseCashEntry(costs.Key, "Mistyped"));
        await lender.DoAsync(new ConfirmCashEntry(reversal.Proposal!.Id), lender.SecondAdmin);
    }

    private async Task PublishProfileAsync(Lender lender)
    {
        var profile = new PublicProfile("Ahero", "+254 711 000002", "office@ahero.example", "For farmers");
        var version = (int)_present.Node.FindOrganization(lender.Tenant)!.Version;
        await lender.DoAsync(new UpdateOrganization(new() { PublicProfile = profile }, version));
        await _present.Node.BooksOf(lender.Tenant).CaughtUpAsync();
        await _present.Gate.Get<OwnManifest>().RenewAsync();
        var manifest = Assert.Single(await _present.Gate.Get<OwnOrganizations>().ListedAsync()).Manifest;
        Assert.Equal(profile, manifest.Profile);
        Assert.NotNull(manifest.DueDatesOf(lender.Project));
    }

    private static async Task PromiseAsync(Lender lender, DateOnly day)
    {
        lender.Agent = await lender.RegisterAsync(await lender.InviteAsync("Juma", UserType.OriginatorAgent));
        lender.Project = await lender.ProjectAsync("Dairy goats", isPublic: true);
        await lender.DoAsync(
            new AddProjectFunding(lender.Project, Simulation.CapitalMoves.Source("senior", Tranche.Senior)));
        await lender.DoAsync(new SetSeniorTerms(
            lender.Project,
            new([new(day, RateE4.OneHundredPercent)], 30, RateE4.FromPercent(10), CoverMin: RateE4.FromPercent(110))));
    }

    private static string? AmountOf(JsonElement owner, string name) => owner.GetProperty(name).Text("amount");
}
