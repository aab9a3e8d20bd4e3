using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Network.Following;
using Growr.Features.Network.Remote;
using Growr.Features.Payments;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A fund's node holds a lender to the terms of a <see cref="SeniorDeal"/> of 5,000.</summary>
[Slow]
public sealed class RemoteTermsTests
{
    private const string Password = $"password={ApiClient.Password}";

    private TwoNodes _nodes = null!;
    private Investment _deal = null!;

    private string Place => $"invest/remote/{_deal.Id}";

    private string Project => $"projectKey: \"{_deal.Project}\", organizationDid: \"{_deal.Lender}\"";

    [Fact]
    public async Task A_fund_keeps_its_terms_finds_a_hidden_breach_waives_it_and_warns_with_the_lender_off()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.Empty(walk.Faults);
    }

    [Fact]
    public async Task A_fund_sees_missing_cash_and_counts_the_days_of_too_little_cover_and_of_a_bounce()
    {
        await using var own = _nodes = new TwoNodes();
        var fund = await _nodes.FundAsync();
        _deal = await _nodes.WithTermsAsync(await _nodes.Office.OfferAsync(fund.Admin, _nodes.VisitAsync));
        await _deal.GoAsync(Move.Request, Move.Accept);
        await (await fund.ColleagueAsync()).DoAsync("signRemoteContract", _deal.Signing());
        await _deal.GoAsync(Move.Sign, Move.Fund);
        var lender = _nodes.Desk();
        var theft = await lender.DoAsync(
            new ProposeManualEntry(CashEntryKind.Shortage, PaymentRail.Bank, Kes("1000"), "OB 17", _nodes.Clock.Today));
        await lender.DoAsync(new ConfirmCashEntry(theft.Key), lender.SecondAdmin);
        await _deal.UntilAsync(async () => (await HealthAsync()).GetProperty("coverPercent").GetRawText() == "120");
        (await PageAsync()).Says("Missing cash");

        await HideLowCoverAsync(days: 11);
        await _nodes.PassAsync(29);
        await BounceAsync(FundingKind.Yield, "50");
        await BounceAsync(FundingKind.Principal, "2000");
        await _nodes.PassAsync(10);
        await _deal.UntilAsync(async () => (await HealthAsync()).Text("state") == "GOOD");
        _nodes.Lie(_deal, said => said with { Health = said.Health! with { State = HealthState.Good, Reasons = [] } });
        await _nodes.PassAsync(1);
        Assert.Equal("CURING", (await HealthAsync()).Text("state"));

        async Task BounceAsync(FundingKind kind, string amount)
        {
            var refund = await lender.PostAsync(new Refund(new(_deal.Project), new()
            {
                SourceId = "senior",
                IntentId = (await lender.AskAsync(new ListIntents(new(_deal.Project)))).Edges[0].Node.Id.Value,
                Kind = kind,
                Amount = Kes(amount),
                Proof = $"OUT {amount}",
                ValueDate = _nodes.Clock.Today,
            }));
            await lender.PostAsync(
                new RevertFunding(new(_deal.Project), refund.Row.Key, "The account is closed.", EnteredWrongly: false));
        }
    }

    internal async Task PlayAsync(FormWalk walk)
    {
        await using var own = _nodes = new TwoNodes();
        var fund = await _nodes.FundAsync();
        var second = await fund.ColleagueAsync();
        _deal = await _nodes.WithTermsAsync(await _nodes.Office.OfferAsync(fund.Admin, _nodes.VisitAsync));
        await SignAsync(second);
        await HideAsync();
        await WaiveAsync(walk, fund, second);
        await WithdrawNotedRepaymentsAsync(second);
        await GoSilentAsync();
    }

    private async Task HideLowCoverAsync(int days)
    {
        var (gate, id) = (_nodes.Fund.Gate, _deal.Id);
        _nodes.Lie(_deal, said => said with { Health = said.Health! with { Cash = Kes("4000") } });
        await _deal.UntilAsync(async () =>
        {
            await gate.Get<WarningJob>().RunNowAsync(MembershipRules.Node);
            return await gate.Get<AccountsStore>()
                .DoAsync(db => db.RemoteIntents.AnyAsync(row => row.Id == id && row.CoverLowSince != null));
        });
        await _nodes.PassAsync(days);
        await _deal.UntilAsync(async () => (await HealthAsync()).Text("state") == "STOPPED");
        _nodes.Instead = null;
        await _deal.UntilAsync(async () => (await HealthAsync()).Text("state") == "GOOD");
    }

    private async Task SignAsync(Account second)
    {
        await _deal.GoAsync(Move.Request, Move.Accept);
        Assert.Matches("(?s)Due dates of senior capital.*Yield a year.*Sign the contract", (await PageAsync()).Text);
        _nodes.Lie(_deal, said => said with { Terms = said.Terms! with { CureDays = 90 } });
        await _deal.WarnsAsync("OTHER_TERMS");
        Assert.Equal(Codes.Conflict, await second.RefusalAsync("signRemoteContract", _deal.Signing()));
        _nodes.Instead = null;
        await _deal.WarnsAsync();
        await second.DoAsync("signRemoteContract", _deal.Signing());
        await _deal.GoAsync(Move.Sign, Move.Fund);
        Assert.Equal(["2050.00", "3090.00"], await UnpaidAsync());
        Assert.Equal(Codes.IllegalState, await second.RefusalAsync("waiveRemoteBreach", Waiving(5)));
        (await PageAsync()).Says("The project keeps its senior terms");
        await _deal.UntilAsync(async () => (await HealthAsync()).Whole("coverPercent") == 140);
    }

    private async Task HideAsync()
    {
        _nodes.Lie(_deal, said => said with
        {
            Terms = new([new(_deal.ValueDate.AddYears(5), RateE4.OneHundredPercent)], CureDays: 90),
            Health = said.Health! with { State = HealthState.Good, Reasons = [] },
        });
        await _nodes.PassAsync(41);
        await _deal.WarnsAsync("OTHER_TERMS", "OVERDUE", "BREACH");
        var health = await HealthAsync();
        Assert.Equal(("CURING", 10), (health.Text("state"), health.GetProperty("terms").Whole("cureDays")));
        _nodes.Instead = null;
        await _deal.WarnsAsync("OVERDUE", "BREACH");
    }

    private async Task WaiveAsync(FormWalk walk, TestFund fund, Account second)
    {
        var (stranger, until) = (await _nodes.FundAsync(), _nodes.Clock.Today.AddDays(5));
        Assert.Equal(Codes.NotFound, await stranger.Admin.RefusalAsync("waiveRemoteBreach", Waiving(5)));
        Assert.Equal(JsonValueKind.Null, (await stranger.Admin.AskAsync(Health)).ValueKind);
        Assert.Equal(Codes.Validation, await second.RefusalAsync("waiveRemoteBreach", Waiving(91)));
        Assert.Equal(Codes.Unauthenticated, await second.RefusalAsync("waiveRemoteBreach", Waiving(5, "not mine")));
        await walk.AtAsync(await WalkerAsync(), Place);

        // Another day is another proposal.
        (await (await PagesOfAsync(second)).DoAsync(Place, "waive", $"until={until.AddDays(1):O}", Password))
            .Says("proposed to waive");
        await fund.Admin.DoAsync("waiveRemoteBreach", Waiving(5));
        await _nodes.VisitAsync();
        Assert.Equal("CURING", (await HealthAsync()).Text("state"));
        await walk.AtAsync(await WalkerAsync(), Place);
        await (await PagesOfAsync(second)).DoAsync(Place, "waive:confirm", Password);

        await _deal.UntilAsync(async () => (await HealthAsync()).Text("state") == "WAIVED");
        Assert.Equal($"{until:O}", (await HealthAsync()).Text("waivedUntil"));
        (await PageAsync()).Says("You have waived the breach until");

        // The wrong passwords of a walk lock its account.
        async Task<PageClient> WalkerAsync() =>
            await PagesOfAsync(await fund.ColleagueAsync(by: await _nodes.Operator.ClientAsync()));
    }

    /// <summary>The walk has noted a repayment of an absurd amount, which would pay all dues.</summary>
    private async Task WithdrawNotedRepaymentsAsync(Account admin)
    {
        var pages = await PagesOfAsync(admin);
        foreach (var form in ShownForm.In((await pages.GetAsync(Place)).Html))
            if (form.Name.StartsWith("arrived:", StringComparison.Ordinal))
                await pages.DoAsync(Place, form.Name, "amount=0", $"on={_nodes.Clock.Today:O}", "reference=Slip");
    }

    private async Task GoSilentAsync()
    {
        var (books, key) = (_nodes.Fund.Gate.Get<FollowedBooks>(), new ProjectKey(_deal.Project));
        _nodes.Lie(_deal, said => said with { Health = said.Health! with { Cash = Kes("4000") } });
        await _deal.UntilAsync(IsCoverBrokenAsync);
        await _nodes.Lender.StopAsync();
        var book = (await books.ShownAsync(_deal.Lender, key))!;
        // Rows that are newer than the statement may have turned a loan into cash that is not stated yet.
        _nodes.Clock.Advance(TimeSpan.FromMinutes(1));
        await books.StoreAsync(book, [Loan("a", "1000", false)], book.LengthBlocks + 1, "00");
        Assert.False(await IsCoverBrokenAsync());
        _nodes.Clock.Advance(TimeSpan.FromDays(120));
        Assert.True(await IsCoverBrokenAsync());
        // The lender's last rows have a late loan, and one that was paid out in this month.
        await books.StoreAsync(book, [Loan("a", "3000", false), Loan("b", "1000", true)], book.LengthBlocks + 2, "00");

        await _nodes.Fund.Gate.Get<WarningJob>().RunNowAsync(MembershipRules.Node);

        var told = _nodes.Fund.Node.Journal.Read(MembershipRules.Node, 0, 10_000).Select(one => one.Event)
            .OfType<WarningRaised>().Select(one => one.Warning).ToHashSet();
        Assert.Superset(new HashSet<LedgerWarning>
        {
            new("OVERDUE", $"{_deal.ValueDate.AddDays(160):O}"), new("BREACH", "STOPPED"), new("LENDS_IN_BREACH"),
        }, told);
        var health = await HealthAsync();
        Assert.Equal((25, 140), (health.Whole("atRiskPercent"), health.Whole("coverPercent")));
        Assert.Equal(25,
            (await _deal.Investor.AskAsync($"fundedLoanSums({Project}) {{ atRiskPercent }}")).Whole("atRiskPercent"));
        Assert.Matches("(?s)Overdue.*been overdue.*No statement has come.*Last heard.*Lent although.*Next due",
            (await PageAsync("invest/portfolio")).Text);

        async Task<bool> IsCoverBrokenAsync() =>
            (await HealthAsync()).GetProperty("reasons").EnumerateArray().Any(one => one.ValueEquals("COVER"));

        FollowedLoan Loan(string reference, string owed, bool isAtRisk) =>
            new(reference, "DISBURSED", Kes(owed), 6, $"{_nodes.Clock.Today:yyyy-MM}", Kes("0"), Kes(owed), "CURRENT")
            {
                Risk = new(Kes(owed), isAtRisk, Kes("0"), null),
            };
    }

    private string Health =>
        $"projectHealth({Project}) {{ state reasons waivedUntil atRiskPercent coverPercent terms {{ cureDays }} }}";

    private Task<JsonElement> HealthAsync() => _deal.Investor.AskAsync(Health);

    private async Task<IEnumerable<string?>> UnpaidAsync() =>
        (await _deal.Investor.AskAsync($"remoteIntent(id: \"{_deal.Id}\") {{ dues {{ unpaid {{ amount }} }} }}"))
        .GetProperty("dues").EnumerateArray().Select(due => due.GetProperty("unpaid").Text("amount"));

    private string Waiving(int days, string password = ApiClient.Password) =>
        $"id: \"{_deal.Id}\", until: \"{_nodes.Clock.Today.AddDays(days):O}\", password: \"{password}\"";

    private async Task<PageClient.Shown> PageAsync(string? place = null) =>
        await (await PagesOfAsync(_deal.Investor)).GetAsync(place ?? Place);

    private static async Task<PageClient> PagesOfAsync(Account person) => PageClient.Of(await person.ClientAsync());
}
