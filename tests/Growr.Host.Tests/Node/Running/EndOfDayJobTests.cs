using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Node.Telemetry;

namespace Growr.Host.Tests.Node.Running;

public sealed class EndOfDayJobTests(ToldFolder told)
{
    private static readonly DateTimeOffset Morning = new(2026, 9, 1, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_loan_ages_while_days_pass_that_nobody_closes_by_hand()
    {
        using var folder = told.Copy();
        using var log = new StringWriter();
        var clock = new DemoClock(Morning);
        await using var node = await OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, Clock = clock, HasSessions = true, Log = new NodeLog(log) });
        var tenant = node.Organizations[0].Id;
        await (await CaughtUpAsync(node)).DisposeAsync();
        Assert.Equal(clock.Today, await node.Dates.OfAsync(tenant));
        var loan = await BorrowAsync(node, clock, tenant);
        Assert.Equal(loan.ContractAmount, await PayoffAsync(node, loan));

        clock.GoTo(clock.Today.AddMonths(2));
        await using var days = await CaughtUpAsync(node);
        Assert.Equal(clock.Today, await node.Dates.OfAsync(tenant));
        var (late, payoff) = ((await node.Lending.Find(tenant, loan.Key))!, await PayoffAsync(node, loan));
        Assert.Equal(30, late.DaysPastDue);
        Assert.True(payoff > loan.ContractAmount, $"{payoff} settles it.");
        Assert.Contains(node.BooksOf(tenant).Read("loans", isPublic: true).Rows(), row => row.Key.EndsWith(loan.LoanRef, StringComparison.Ordinal));
        Assert.Contains("2026-09-01 to 2026-10-01 are closed; 30 more days follow.", log.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_comes_in_while_missed_days_are_closed_is_dated_by_the_day_after_them()
    {
        using var folder = told.Copy();
        var clock = new DemoClock(Morning);
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });
        var tenant = node.Organizations[0].Id;
        Assert.True(await node.Dates.OfAsync(tenant) < clock.Today);
        await using var days = DayJob.StartAll(node);
        Assert.Equal(clock.Today, await node.Dates.TodayAsync(tenant));
    }

    [Theory, Slow]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Nothing_gets_an_old_date_while_a_day_cannot_be_closed(bool isAtStart)
    {
        using var folder = new TestFolder();
        var clock = new TestClock(Morning);
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });
        var office = Organization("Nairobi", "Africa/Nairobi");
        await node.AddOrganizationAsync(office);
        // The ID of the first closing is taken, so that closing is refused.
        Assert.IsType<Replies.Done>(await node.Dates.OpenAsync(office, new("end-of-day:2026-09-01"), ActorId.System));
        clock.Advance(TimeSpan.FromDays(isAtStart ? 1 : 0));
        await using var days = await CaughtUpAsync(node);
        clock.Advance(TimeSpan.FromDays(isAtStart ? 0 : 1));
        await node.IdleAsync();

        var today = node.Dates.TodayAsync(office.Id);
        await node.AdvanceAsync(TimeSpan.FromSeconds(10));

        await Assert.ThrowsAsync<AskTimeoutException>(() => today);
        Assert.Equal(1, node.Dates.DaysBehind(office));
        Assert.IsType<Replies.Done>(await node.Entities.Send(new BusinessDayCommands.CloseDay(
            BusinessDay.IdOf(office.Id), new("repaired"), ActorId.System, new(2026, 9, 1))));
        await node.AdvanceAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(new DateOnly(2026, 9, 2), await node.Dates.TodayAsync(office.Id));
    }

    [Fact]
    public async Task Each_organizations_day_ends_at_its_own_midnight()
    {
        using var folder = new TestFolder();
        var clock = new TestClock(new DateTimeOffset(2026, 1, 12, 20, 59, 0, TimeSpan.Zero));
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });
        var (lima, nairobi) = (Organization("Lima", "America/Lima"), Organization("Nairobi", "Africa/Nairobi"));
        foreach (var organization in (Organization[])[lima, nairobi]) await node.AddOrganizationAsync(organization);
        await using var days = await CaughtUpAsync(node);

        await node.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Equal((new DateOnly(2026, 1, 12), new DateOnly(2026, 1, 13)), (await node.Dates.OfAsync(lima.Id), await node.Dates.OfAsync(nairobi.Id)));
        await node.AdvanceAsync(TimeSpan.FromHours(8));
        Assert.Equal((new DateOnly(2026, 1, 13), new DateOnly(2026, 1, 13)), (await node.Dates.OfAsync(lima.Id), await node.Dates.OfAsync(nairobi.Id)));
    }

    [Fact]
    public async Task A_loan_that_cannot_end_a_day_is_named_and_makes_up_for_it()
    {
        using var folder = told.Copy();
        using var log = new StringWriter();
        var clock = new DemoClock(Morning.AddDays(2));
        await using var node = await OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, Clock = clock, Log = new NodeLog(log) });
        var tenant = node.Organizations[0].Id;
        var id = LendingGateway.IdOf(tenant, node.DefaultedLoanOf(tenant));
        var (first, before) = ((await node.Dates.OfAsync(tenant))!.Value, (await node.Lending.Find(tenant, new LoanKey(id.Key)))!.DaysPastDue);
        // Its answer to the first run of days, which ends with August, is taken by something else.
        Assert.IsType<Replies.Done>(await node.Lending.Send(new LoanCommands.ProposeCorrection(
            id, new CommandId("end-of-day:2026-08-31"), new ActorId("admin"), first,
            new(CorrectionKind.Pause) { FromOn = first.AddDays(-2), UntilOn = first.AddDays(-1) }, "A funeral.")));

        await using var days = await CaughtUpAsync(node);
        Assert.Equal(clock.Today, await node.Dates.OfAsync(tenant));
        Assert.Contains($"{id} could not close its day", log.ToString(), StringComparison.Ordinal);
        Assert.Equal(before + clock.Today.DayNumber - first.DayNumber,
            (await node.Lending.Find(tenant, new LoanKey(id.Key)))!.DaysPastDue);
    }

    [Fact]
    public async Task A_day_whose_closing_was_cut_short_is_closed_once()
    {
        using var folder = told.Copy();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = new DemoClock(Morning) });
        var tenant = node.Organizations[0].Id;
        var (id, on) = (LendingGateway.IdOf(tenant, node.DefaultedLoanOf(tenant)), (await node.Dates.OfAsync(tenant))!.Value);
        await node.Lending.Send(new LoanCommands.EndDay(id, new CommandId($"end-of-day:{on:yyyy-MM-dd}"), ActorId.System, on));
        var aged = (await node.Lending.Find(tenant, new LoanKey(id.Key)))!;

        await new EndOfDay(node, tenant).CloseAsync(on);
        await new EndOfDay(node, tenant).CloseAsync(on);
        Assert.Equal(on.AddDays(1), await node.Dates.OfAsync(tenant));
        Assert.Equal(aged.Version, (await node.Lending.Find(tenant, new LoanKey(id.Key)))!.Version);
    }

    private static async Task<IAsyncDisposable> CaughtUpAsync(GrowrNode node)
    {
        var days = DayJob.StartAll(node);
        await node.IdleAsync();
        return days;
    }

    private static async Task<LoanView> BorrowAsync(GrowrNode node, DemoClock clock, TenantId tenant)
    {
        var stage = await Stage.OpenAsync(node, clock, tenant);
        using var cast = new Cast(node.Verifiers.SignerOf(tenant), stage.Now);
        await cast.BeTrustedAsync(stage);
        var project = stage.Books.Read("projects").Rows(BookKeys.AllProjects).Single().Key[BookKeys.AllProjects.Length..];
        var visits = new Visits(stage, new ProjectKey(project));
        using var person = cast.Member("Halima", stage.Now);
        var loan = await visits.ApplyAsync(person, Money.Parse("10000", Currency.Parse("KES")), duration: 3);
        await visits.PayOutAsync(loan);
        await stage.Books.CaughtUpAsync();
        return (await node.Lending.Find(tenant, loan.Key))!;
    }

    private static async Task<Money> PayoffAsync(GrowrNode node, LoanView loan)
    {
        var tenant = node.Organizations[0].Id;
        return (await node.Lending.PayoffOn(tenant, loan.Key, (await node.Dates.OfAsync(tenant))!.Value))!.Payoff;
    }

    private static Organization Organization(string name, string timeZone) => new()
    {
        Id = new TenantId(Ids.NewOrdered()), Name = name, LegalName = name, Kind = OrganizationKind.Cooperative, Country = "KE", TimeZone = timeZone, Locale = "en", Currency = Currency.Parse("KES"),
    };
}
