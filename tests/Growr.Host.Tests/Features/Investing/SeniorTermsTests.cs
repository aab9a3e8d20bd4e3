using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Lists;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>36,000 of senior capital at 10 %, all due on day 160, beside 20,000 of junior capital.</summary>
[Slow]
public sealed class SeniorTermsTests
{
    private Scene _scene = null!;
    private ProjectKey _key;

    private Lender Lender => _scene.Lender;

    [Fact]
    public async Task A_project_keeps_cash_back_misses_its_day_stops_is_waived_and_recovers()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    [Fact]
    public async Task A_manual_approval_needs_room_and_a_payout_during_the_end_of_a_day_is_no_breach()
    {
        await using var node = await PortalNode.StartAsync();
        _scene = await new Scene(new FormWalk(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        await InvestAsync(await _scene.JoinAsync(UserType.Investor), ApprovalMode.Manual, "coverMin=150");
        var borrower = await Lender.BorrowerAsync();
        var draft = await Lender.ApplyAsync(await Lender.BorrowerAsync(), _key, "40000", duration: 12);
        var refusal = await RefusalAsync(Lender.DoAsync(new ApproveLoan(draft.Key)));
        Assert.Equal(Codes.InsufficientFunds, refusal.Code);
        Assert.EndsWith("longest duration that fits is 7.", $"{refusal.Message}", StringComparison.Ordinal);
        Assert.Equal((LoanStatus.Draft, Kes("18400")),
            ((await Lender.LoanAsync(draft.Key)).Status, (await HealthAsync()).Room!.Value));

        var loan = await Lender.DoAsync(new ApproveLoan((await Lender.ApplyAsync(borrower, _key)).Key));
        var agreement = await Lender.AskAsync(new GetLoanAgreement(loan.Key), borrower.Caller);
        await Lender.DoAsync(new SignLoan(loan.Key, agreement!.Hash, Pin), borrower.Caller);
        var payout = await Lender.DoAsync(new AddDisbursement(loan.Key));
        var before = await ReadAsync(day: 1);
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "PAID"), Lender.SecondAdmin);
        var after = await ReadAsync(day: 2);
        Assert.Equal((Kes("0"), Kes("6000")), (before.Moved!.PaidOut, after.Moved!.PaidOut));

        // Without these 6,000, the cover would be 138 %.
        foreach (var loans in (LoanOutlook[])[before, after])
        {
            Assert.IsType<Replies.Done>(await node.Node.Funding.Send(new SeniorCommands.EndDay(
                FundingGateway.IdOf(Lender.Tenant, _key), new(Ids.NewRandom()), ActorId.System, loans)));
            Assert.Equal(HealthState.Good, (await HealthAsync()).State);
        }
        var junior = await RefusalAsync(Lender.PostAsync(
            new Refund(_key, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "own",
                Amount = Kes("2001"),
                ValueDate = _scene.Today,
            })));
        Assert.EndsWith("below its limit. Give at most 2000.00 KES.", $"{junior.Message}", StringComparison.Ordinal);

        async Task<LoanOutlook> ReadAsync(int day) => (await ProjectCapital.OfAsync(node.Node, Lender.Tenant, _key))
            .OutlookOn(node.Node.Journal, Kes("0").Currency, _scene.Today.AddDays(day));
    }

    internal async Task PlayAsync(FormWalk walk)
    {
        await using var node = await PortalNode.StartAsync();
        _scene = await new Scene(walk, node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var investor = await _scene.JoinAsync(UserType.Investor);
        var stranger = await _scene.JoinAsync(UserType.Investor);
        var (dueOn, intent) = (_scene.Today.AddDays(160), await InvestAsync(investor));
        var (capital, own) = ($"office/projects/{_key}/capital", $"invest/projects/{_key}/intent");
        Assert.Equal([new(dueOn, Kes("36000"), Kes("1600"), Kes("37600"), 0)],
            await Lender.AskAsync(new ListCapitalDues(intent), investor));
        var card = await (await _scene.BrowserAsync()).GetAsync($"office/projects/{_key}/investors");
        card.Says("Due by the contract today KES 0.00");
        card.Says("Capital that the cash could repay KES 36,000.00");
        Assert.Null(await Lender.AskAsync(new GetProjectHealth(_key), stranger));
        Assert.Equal(Codes.NotFound, (await RefusalAsync(Lender.AskAsync(new ListCapitalDues(intent), stranger))).Code);
        Assert.Equal(dueOn, (await Lender.AskAsync(new GetSeniorTerms(_key), Caller.Public))!.FirstPrincipalOn());

        // Four instalments are back in time, so 40,000 over 7 leave about 17,600 lent, and over 8 over 20,000.
        var borrower = await Lender.BorrowerAsync();
        Assert.Equal(Kes("18400"), (await HealthAsync()).Room);
        var refusal = await RefusalAsync(Lender.ApplyAsync(borrower, _key, "40000", duration: 12));
        Assert.Equal(Codes.InsufficientFunds, refusal.Code);
        Assert.Contains("longest duration that fits is 7.", string.Concat(refusal.Reasons), StringComparison.Ordinal);
        var approved = await Lender.ApplyAsync(borrower, _key, "40000", duration: 7);
        var room = Kes("18400") - approved.Schedule[4..].Aggregate(Kes("0"), (sum, line) => sum + line.Principal);
        Assert.Equal(room, (await HealthAsync()).Room);
        await node.PassAsync(1);
        Assert.Equal(room, (await HealthAsync()).Room);
        await Lender.DoAsync(new CancelLoan(approved.Key, "Not needed"));
        await Lender.LendAsync(borrower, _key);
        await node.PassAsync(1);
        Assert.Equal((Kes("18400"), 155), ((await HealthAsync()).Room!.Value, (await HealthAsync()).CoverPercent));
        Assert.Null(await WalletObstacleAsync(intent, "own"));

        await node.PassAsync(149);
        var inbox = await (await _scene.BrowserAsync()).GetAsync("office/inbox");
        inbox.Says("is due to senior investors");
        Assert.DoesNotMatch(@"class=""fault"">\s*<a[^>]*>[^<]*is due to senior", inbox.Html);

        await node.PassAsync(10);
        Assert.Equal(Codes.IllegalState, (await WalletObstacleAsync(intent, "own"))?.Code);
        Assert.Null(await WalletObstacleAsync(intent, "senior"));
        var health = await HealthAsync();
        Assert.Equal((HealthState.Curing, 100, Kes("12390")), (health.State, health.AtRiskPercent, health.Room!.Value));
        Assert.Equal([BreachReason.Overdue, BreachReason.AtRisk], health.Reasons);
        var wrong = new WaiveBreach(intent, _scene.Today, "not the password");
        await RefusalAsync(Lender.DoAsync(wrong, investor));
        Assert.Equal(Codes.Forbidden, (await RefusalAsync(Lender.DoAsync(wrong))).Code);
        Assert.Equal(HealthState.Curing, (await HealthAsync()).State);
        var late = (await Lender.DoAsync(new InviteInvestor(_key, stranger.User))).Intent.Id;
        Assert.Equal(Codes.IllegalState, (await RefusalAsync(AcceptAsync(late, stranger))).Code);

        await node.PassAsync(10);
        var version = (await Lender.AskAsync(new GetFunding(_key)))!.Version;
        await new EndOfDay(node.Node, Lender.Tenant).CloseAsync(_scene.Today.AddDays(-1));
        Assert.Equal(version, (await Lender.AskAsync(new GetFunding(_key)))!.Version);
        Assert.Equal(Codes.ProjectClosedForLoans, (await RefusalAsync(Lender.ApplyAsync(borrower, _key))).Code);
        await SeesAsync("office", "approves no loans", "is due to senior investors");
        await SeesAsync(capital, "A payment is overdue.", "11 days late");
        await node.Api.Gate.Get<WarningJob>().RunNowAsync(Lender.Tenant);

        await _scene.SendAsync(investor, own, "waive", $"until={_scene.Today:O}", $"password={ApiClient.Password}");
        health = (await Lender.AskAsync(new GetProjectHealth(_key), investor))!;
        Assert.Equal((HealthState.Waived, _scene.Today), (health.State, health.WaivedUntil!.Value));

        var refund = await RefundAsync(intent, "1710", FundingKind.Yield);
        await RefundAsync(intent, "36000", FundingKind.Principal);
        await Lender.PostAsync(new RevertFunding(_key, refund.Row.Key, "The account is closed", EnteredWrongly: false));
        await node.PassAsync(1);
        health = await HealthAsync();
        // A bounce excuses only the cure period, which is over.
        Assert.Equal((HealthState.Stopped, Kes("1710")), (health.State, health.Dues[0].Unpaid));
        await RefundAsync(intent, "1710", FundingKind.Yield);
        await node.PassAsync(1);
        health = await HealthAsync();
        Assert.Equal((HealthState.Good, Kes("0")), (health.State, health.Dues[0].Unpaid));
        var pages = await _scene.BrowserAsync(investor);
        foreach (var place in (string[])[own, "invest/portfolio"])
            Assert.All(["Paid 12 days late", "Had to stop lending"], (await pages.GetAsync(place)).Says);

        await node.RestartAsync(() => { });
        await new EndOfDay(node.Node, Lender.Tenant).CloseAsync(_scene.Today.AddDays(-1));
        var after = (await node.Api.Gate.AskAsync(Lender.Admin, new GetProjectHealth(_key)))!;
        Assert.Equal((health.State, health.Since, health.Room), (after.State, after.Since, after.Room));

        var next = health.Terms! with { Days = [new(_scene.Today.AddDays(90), RateE4.OneHundredPercent)] };
        await node.Api.Gate.DoAsync(Lender.Admin, Ids.NewRandom(), new SetSeniorTerms(_key, next));
        (await new PageClient(node.Pages).GetAsync($"lenders/{Lender.Tenant}")).Says("0 of 1");
    }

    private async Task<IntentId> InvestAsync(
        Caller investor, ApprovalMode mode = ApprovalMode.Auto, string limit = "atRiskMax=20")
    {
        var like = (await Lender.AskAsync(new GetProject(Lender.Project)))!;
        _key = (await Lender.DoAsync(new CreateProject(like.Offer with
        {
            Name = "Harvest",
            IsPublic = true,
            ApprovalMode = mode,
            LoanTerms = like.Offer.LoanTerms with { CashBackRate = RateE4.Zero },
        }))).Key;
        var own = like.Funding[0].Source;
        await Lender.DoAsync(new AddProjectFunding(_key, own));
        await Lender.DoAsync(new AddProjectFunding(_key, own with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        await Lender.DoAsync(new ActivateProject(_key));
        await PayInAsync(own.Id, "20000", intent: null);
        await _scene.SendAsync(_scene.Admin, $"office/projects/{_key}/capital", "terms",
            $"days={_scene.Today.AddDays(160):O} 100 %", limit, "cureDays=10");

        var id = (await Lender.DoAsync(new InviteInvestor(_key, investor.User))).Intent.Id;
        var terms = (await Lender.AskAsync(new GetProjectHealth(_key), investor))!.Terms!;
        var contract = await AcceptAsync(id, investor);
        var other = new SetSeniorTerms(_key, terms with { CureDays = 90 });
        Assert.Equal(Codes.IllegalState, (await RefusalAsync(Lender.DoAsync(other))).Code);
        var sign = new SignContract(id, contract.Hash, ApiClient.Password);
        await ChangeUnseenAsync(other.Terms);
        Assert.Equal(Codes.Conflict, (await RefusalAsync(Lender.DoAsync(sign, investor))).Code);
        await ChangeUnseenAsync(terms);
        await Lender.DoAsync(sign, investor);
        var signed = (await Lender.Gate.Node.Intents.Find(Lender.Tenant, id))!.Contract!.Commitment;
        Assert.Equal((14, terms), (signed.TextVersion, signed.Terms));
        await PayInAsync("senior", "36000", id.Value);
        return id;
    }

    private Task<DocumentView> AcceptAsync(IntentId id, Caller investor) => Lender.DoAsync(new AcceptInvitation(
        id, new() { Amount = Kes("36000"), SourceId = "senior", InvestorAddress = "0110 2233" }), investor);

    /// <summary>As if the terms were set at the moment at which the contract was offered.</summary>
    private async Task ChangeUnseenAsync(SeniorTerms terms)
    {
        var (none, funds) = (Kes("0"), FundingGateway.IdOf(Lender.Tenant, _key));
        Assert.IsType<Replies.Done>(await Lender.Gate.Node.Funding.Send(new SeniorCommands.SetSeniorTerms(
            funds, new(Ids.NewRandom()), Lender.Admin.User, terms,
            new(new(_scene.Today, none, none, none, none), 0, none, []))));
    }

    private Task<FundingRowView> PayInAsync(string source, string amount, string? intent) => Lender.DoAsync(new Fund(
        _key, new()
        {
            SourceId = source,
            Amount = Kes(amount),
            IntentId = intent,
            Proof = $"IN-{source}",
            ValueDate = _scene.Today,
        }));

    private Task<FundingRowView> RefundAsync(IntentId intent, string amount, FundingKind kind) =>
        Lender.PostAsync(new Refund(_key, new()
        {
            SourceId = "senior",
            IntentId = intent.Value,
            Amount = Kes(amount),
            Kind = kind,
            Proof = $"OUT-{kind}-{_scene.Today.DayOfYear}",
            ValueDate = _scene.Today,
        }));

    /// <summary>What holds back a refund from a wallet that was ordered earlier.</summary>
    private Task<Refusal?> WalletObstacleAsync(IntentId intent, string source) =>
        Lender.Gate.Get<Payees>().ObstacleAsync(WalletPayout.IdOf(Lender.Tenant, new("ordered")),
            new("bitcoin", _key, Kes("100"), _scene.Today, null, new(intent, source, FundingKind.Principal, null)),
            Lender.Admin.User);

    private async Task SeesAsync(string place, params string[] texts)
    {
        var page = await (await _scene.BrowserAsync()).GetAsync(place);
        Assert.All(texts, text => Assert.Contains(text, page.Html, StringComparison.Ordinal));
    }

    private async Task<ProjectHealth> HealthAsync() => (await Lender.AskAsync(new GetProjectHealth(_key)))!;

    private static async Task<Refusal> RefusalAsync(Task refused) =>
        (await Assert.ThrowsAsync<RefusedError>(() => refused)).Refusal;
}
