using System.Diagnostics.Metrics;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Core;

/// <summary>What the pages of an office ask first, asked as they do: without HTTP.</summary>
public sealed class OfficeMorningTests : IAsyncDisposable
{
    private readonly LendingHouse _house = new();
    private int _people;

    public ValueTask DisposeAsync() => _house.DisposeAsync();

    [Fact]
    public async Task The_figures_count_what_waits_in_each_step_and_an_agent_sees_their_own_part()
    {
        await LoanAsync("Draft");
        var approved = await LoanAsync("Approved");
        await DoAsync(new ApproveLoan(approved.Key));
        var (signed, ordered) = (await LoanAsync("Signed"), await LoanAsync("Zoë Ordered"));
        await _house.SignedAsync(signed.Borrower, signed.Key.Value);
        await _house.SignedAsync(ordered.Borrower, ordered.Key.Value);
        var payout = await DoAsync(new AddDisbursement(ordered.Key));

        var all = Assert.Single(await AskAsync(new GetLendingFigures()));
        Assert.Equal(
            (1, 1, 1, 1, 0, Kes("940000")),
            (all.WaitingForApproval, all.WaitingForSignature, all.WaitingForPayout, all.WaitingForSecondPerson,
                all.RunningLoans, all.FreeToLend));
        Assert.Equal([payout.Key], Nodes(await AskAsync(new ListPayments(NeedsChecker: true))).Select(one => one.Key));
        Assert.Empty(Nodes(await AskAsync(new ListPayments(NeedsChecker: false))));
        Assert.Empty(Nodes(await AskAsync(new ListPayments(ProjectKey: new("other")))));
        Assert.Equal([ordered.Key], Nodes(await AskAsync(new ListLoans(BorrowerName: "OE or"))).Select(one => one.Key));

        var agent = new ActorId(LendingHouse.TextOf(await _house.Agent.DataAsync("{ me { id } }"), "me", "id"));
        var own = Assert.Single(await AskAsync(new GetLendingFigures(), Role.OriginatorAgent, agent));
        Assert.Equal((1, (Money?)null), (own.WaitingForApproval, own.FreeToLend));
        var ofOther = Assert.Single(await AskAsync(new GetLendingFigures(), Role.OriginatorAgent));
        Assert.Equal((0, 0), (ofOther.WaitingForApproval, ofOther.WaitingForSecondPerson));
        foreach (var outsider in (Role[])[Role.Borrower, Role.Investor])
            Assert.Equal(Codes.Forbidden, await CodeOfAsync(AskAsync(new GetLendingFigures(), outsider)));
        Assert.Equal(Codes.NotFound, await CodeOfAsync(AskAsync(new GetLendingFigures(new ProjectKey("none")))));
    }

    [Fact]
    public async Task What_is_due_and_what_was_collected_follow_the_days()
    {
        var (key, borrower) = await LoanAsync("Late");
        Assert.Null((await AskAsync(new GetLoan(key)))!.AmountDue);
        await _house.PaidOutAsync(borrower, key.Value);
        var fresh = (await AskAsync(new GetLoan(key)))!;
        var (first, second) = (fresh.Schedule[0], fresh.Schedule[1]);
        Assert.Equal((Kes("0"), new DueInstalment(1, first.Due, first.Total())), (fresh.AmountDue, fresh.NextDue));
        Assert.Equal(first.Total(), (await AskAsync(new GetLendingFigures(DueUntil: first.Due)))[0].Due);

        await _house.NextMonthAsync();
        await DoAsync(new AddRepayment(key, Kes("1000"), PaymentRail.Bank, "R-1"));
        var listed = Nodes(await AskAsync(new ListLoans())).Single();
        Assert.Equal(first.Total() - Kes("1000"), listed.AmountDue);
        Assert.Equal(listed.AmountDue, listed.NextDue!.Amount);
        Assert.Equal(Kes("1000"), (await AskAsync(new GetLendingFigures()))[0].Collected);
        var months = await AskAsync(new ListCollectionsByMonth(new(2026, 1, 31), new(2026, 3, 1)));
        Assert.Equal(
            [new(new(2026, 1, 1), Kes("0"), Kes("0")), new(new(2026, 2, 1), first.Total(), Kes("1000")),
                new MonthlyCollection(new(2026, 3, 1), second.Total(), Kes("0"))],
            months);

        await _house.NextMonthAsync();
        await _house.NextMonthAsync();
        var (late, figures) = ((await AskAsync(new GetLoan(key)))!, (await AskAsync(new GetLendingFigures()))[0]);
        Assert.Equal((late.AmountDue, Kes("0")), (figures.Due, figures.Collected));
        Assert.Equal((late.OutstandingPrincipal, Kes("0")), (figures.AtRisk30.Amount, figures.AtRisk90.Amount));
        Assert.Equal(late.DaysPastDue, Nodes(await AskAsync(new ListLoans())).Single().DaysPastDue);
    }

    [Theory]
    [InlineData("2026-02-01", "2026-01-31")]
    [InlineData("2016-01-01", "2026-01-01")]
    [InlineData("0001-01-01", "9999-12-31")]
    public async Task A_period_that_ends_before_it_begins_or_is_too_long_is_refused(string from, string until) =>
        Assert.Equal(Codes.Validation, await _house.Admin.CodeAsync(
            $$"""{ collectionsByMonth(from: "{{from}}", until: "{{until}}") { month } }"""));

    [Fact]
    public async Task Intents_and_unmatched_money_are_listed_for_all_projects_page_by_page()
    {
        ProjectKey[] projects = [new(_house.Project), new(await _house.ProjectAsync("Bees"))];
        foreach (var project in projects)
        {
            await _house.InvitedAsync(_house.Investor, project.Value);
            _house.Clock.Advance(TimeSpan.FromSeconds(1));
            await DoAsync(new Fund(
                project, new() { Amount = Kes("500"), Proof = $"LOST {project}", ValueDate = _house.Clock.Today }));
        }
        var money = await AskAsync(new ListUnmatched { First = 1 });
        var more = await AskAsync(new ListUnmatched { After = money.PageInfo.EndCursor });
        Assert.Equal(projects, Nodes(money).Concat(Nodes(more)).Select(entry => entry.ProjectKey!.Value));
        var intents = await AskAsync(new ListIntents { First = 1 });
        var others = await AskAsync(new ListIntents { After = intents.PageInfo.EndCursor });
        Assert.Equivalent(projects, Nodes(intents).Concat(Nodes(others)).Select(one => one.ProjectKey), strict: true);
        Assert.Single(Nodes(await AskAsync(new ListIntents(projects[0]))));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(AskAsync(new ListUnmatched(), Role.Investor)));
    }

    [Fact]
    public async Task A_list_asks_no_loan_and_shows_a_change_that_nobody_has_waited_for()
    {
        var (key, _) = await LoanAsync("Quick");
        await LoanAsync("Other");
        var reads = 0;
        using var heard = new MeterListener();
        heard.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter == _house.Metrics.Meter && instrument.Name.Contains("reads", StringComparison.Ordinal))
                listener.EnableMeasurementEvents(instrument);
        };
        heard.SetMeasurementEventCallback<long>((_, _, _, _) => Interlocked.Increment(ref reads));
        heard.Start();
        var id = LendingGateway.IdOf(new(_house.Organization), key);
        await _house.Node.Lending.Send(new LoanCommands.Cancel(id, new("quiet"), new("admin"), "Not wanted."));
        Assert.Equal([key], Nodes(await AskAsync(new ListLoans(Status: LoanStatus.Cancelled))).Select(one => one.Key));
        Assert.Equal(0, reads);
        await AskAsync(new GetLoan(key));
        Assert.Equal(1, reads);
    }

    private async Task<(LoanKey Key, ApiClient Borrower)> LoanAsync(string name)
    {
        var (borrower, person) = await _house.BorrowerAsync($"+25479800000{_people++}", name: name);
        return (new(await _house.AppliedAsync(borrower, person)), borrower);
    }

    private Task<T> AskAsync<T>(Query<T> query, Role role = Role.OriginatorAdmin, ActorId? by = null) =>
        _house.Gate.AskAsync(Somebody(role, by), query, TestContext.Current.CancellationToken);

    private Task<T> DoAsync<T>(Command<T> command) => _house.Gate.DoAsync(
        Somebody(Role.OriginatorAdmin, null), _house.NewCommand(), command, TestContext.Current.CancellationToken);

    private Caller Somebody(Role role, ActorId? id) => new(role, id ?? new("somebody"), new(_house.Organization), "s");

    private static IEnumerable<T> Nodes<T>(Page<T> page) where T : class => page.Edges.Select(edge => edge.Node);

    private static Money Kes(string amount) => Money.Parse(amount, Currency.Parse("KES"));

    private static async Task<string> CodeOfAsync(Task refused) =>
        (await Assert.ThrowsAsync<RefusedError>(() => refused)).Refusal.Code;
}
