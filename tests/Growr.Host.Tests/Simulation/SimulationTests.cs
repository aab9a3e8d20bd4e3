using System.Globalization;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Simulation;

// LIMIT: the stories under SOLE (PolicyStoryTests) have no fund, and no admin who acts alone.
// LIMIT: an office has one currency, and at most one investor on another node. A second project has no investors, and
// then the public figures are not compared.
/// <summary>Plays seeded stories of a cooperative on a whole node; see docs/internals/simulation.md.</summary>
public sealed class SimulationTests(PostgresServer server)
{
    [Fact]
    public Task Stories_pass_all_checks() => PlayAsync(Story.ByNode(Enumerable.Range(Depth.Seed, 2)));

    [Fact]
    public async Task Cash_that_an_agent_keeps_at_meetings_is_found_and_charged_to_her()
    {
        await using var node = new SimulatedNode();
        var plays = await node.PlayAsync(Story.OfMeetings(seed: 1), Story.OfMeetings(seed: 2));
        Assert.True(plays.TrueForAll(play => play.Failure is null) && node.Accepted.Contains(typeof(CorrectSheet)),
            string.Join("\n\n", plays));
        Assert.Contains(SheetMoves.Listed, string.Concat(plays));
    }

    [Fact, Slow]
    public async Task A_fund_is_warned_of_each_difference_and_of_nothing_else()
    {
        await using var node = new SimulatedNode();
        var play = (await node.PlayAsync(Story.OfFund(Depth.Seed)))[0];
        Say($"seed {Depth.Seed}\n{play}");
        await AssertPassedAsync(play);
        Assert.NotEmpty(play.Fund!.Transfers);
    }

    [Fact, Slow]
    public async Task A_fund_is_warned_of_a_missed_day_waives_it_and_finds_a_backdated_refund()
    {
        await using var node = new SimulatedNode();
        var play = (await node.PlayAsync(Story.OfBreach(Depth.Seed)))[0];
        Say($"seed {Depth.Seed}\n{play}");
        await AssertPassedAsync(play);
        Assert.NotNull((await play.Fund!.HearAsync(play.Careful)).Latest!.Health!.WaivedUntil);
        Assert.Contains("days back", $"{play}", StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task Money_that_goes_back_to_a_stranger_stays_in_the_accounts_until_that_day()
    {
        await using var node = new SimulatedNode();
        var play = (await node.PlayAsync(Story.OfReturn(Depth.Seed)))[0];
        await AssertPassedAsync(play);
        Assert.Contains("Given back: Mobile money without a loan",
            await play.Careful.CsvAsync("journal", play.FirstOpenDay, play.Today), StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task Money_that_a_provider_takes_back_has_two_lines_in_the_statement_of_account()
    {
        await using var node = new SimulatedNode();
        var plays = await node.PlayAsync(Story.Of(Depth.Seed,
            (1, 15, LendingMoves.LendAsync), (1, 25, MobileMoves.RepayAsync), (2, 2, MobileMoves.TakeBackAsync)));
        await AssertPassedAsync(plays);
        Assert.Contains("M-Pesa takes", $"{plays[0]}", StringComparison.Ordinal);
    }

    [Fact, Slow]
    public async Task Loans_that_a_committee_has_lowered_are_paid_out_repaid_and_booked()
    {
        await using var node = new SimulatedNode();
        await AssertPassedAsync(await node.PlayAsync(Story.Of(Depth.Seed,
            (1, 15, CommitteeMoves.OfferLessAsync), (1, 16, CommitteeMoves.OfferLessAsync),
            (1, 25, CashMoves.CollectAsync), (2, 2, OfficeMoves.CloseMonthAsync))));
        Assert.Contains(typeof(VoteAgainstLoan), node.Accepted);
    }

    [Fact, Slow]
    public async Task Theft_wages_and_a_substitute_are_booked_with_a_fund_invested()
    {
        await using var node = new SimulatedNode();
        await AssertPassedAsync(await node.PlayAsync(Story.Of(Depth.Seed,
            (1, 15, TermsMoves.PromiseAsync), (1, 15, FundMoves.InvestAsync), (1, 15, LendingMoves.LendAsync),
            (1, 16, CashMoves.CollectAsync), (1, 16, SpendingMoves.RobAsync), (1, 25, SubstituteMoves.StandInAsync),
            (1, 25, SpendingMoves.PayWagesAsync), (2, 2, OfficeMoves.CloseMonthAsync), (2, 2, SpendingMoves.FindAsync),
            (2, 2, SpendingMoves.RobAsync))));
        Assert.Contains(typeof(AnswerHandover), node.Accepted);
    }

    [Fact, Requires(Need.Deep)]
    public async Task Many_stories_pass_all_checks_and_carry_out_every_command_that_a_move_names()
    {
        var (accepted, mistyped) = await PlayAsync(Story.ByNode(Story.Seeds(2_000)));
        Assert.Empty(MoneyCommandTests.Simulated().Except(accepted));
        Assert.Empty(MoneyCommandTests.WithAmounts().Except(mistyped));
    }

    [Fact, Requires(Need.Deep)]
    public Task Many_stories_pass_all_checks_under_SOLE() =>
        PlayAsync(Story.Seeds(100).Select(seed => Story.Under(ApprovalPolicy.Sole, seed)).Chunk(10));

    [Fact, Slow]
    public Task Days_closed_in_runs_give_the_results_of_single_days() =>
        PlayAsync(Story.Seeds(Depth.Pick(2, 2, 500)).Select(Story.OfMissedDays).Chunk(10));

    [Fact, Requires(Need.Tools)]
    public async Task Hledger_gets_our_balances_for_a_year_whose_months_stay_the_same_when_they_are_rebuilt()
    {
        await using var node = new SimulatedNode();
        var play = await RebuiltAsync(node, Story.OfYear(Depth.Seed));

        var ours = new List<(string Month, string Account, decimal Balance)>();
        foreach (var month in play.Closed.Keys)
            ours.AddRange((await play.Careless.ReportAsync(month.LastDay())).Accounts.Where(one => !one.Closing.IsZero)
                .Select(one => ($"{month:yyyy-MM}", $"{one.Account}", one.Closing.Units())));
        var journal = await play.Careless.CsvAsync("journal", Story.Start, play.FirstOpenDay.AddDays(-1));
        Assert.Equal(12, play.Closed.Count);
        Assert.Equal(ours.Order(), (await HledgerAsync(journal)).Where(one => one.Balance != 0).Order());
        Say($"hledger agrees on {ours.Count} balances of 12 months, from {journal.Count('\n') - 1} lines");
        await CompareNewYearAsync(play);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_story_passes_on_PostgreSQL_and_its_months_stay_the_same_when_they_are_rebuilt()
    {
        await using var node = new SimulatedNode(await server.NewDatabaseAsync());
        Assert.NotEmpty((await RebuiltAsync(node, Story.Of(Depth.Seed))).Closed);
    }

    [Fact]
    public async Task A_failed_story_is_shortened_to_the_steps_that_the_failure_needs()
    {
        var story = Story.Of(Depth.Seed);
        Step[] needed = [story.Steps[1], story.Steps[7], story.Steps[18]];
        var shortest = await Shortening.OfAsync(
            story, one => Task.FromResult(needed.All(one.Steps.Contains) ? one : null));
        Assert.Equal(needed, shortest.Steps);
    }

    /// <returns>The commands that were carried out, and those that were also carried out with a mistake.</returns>
    private static async Task<(HashSet<Type> Accepted, HashSet<Type> Mistyped)> PlayAsync(IEnumerable<Story[]> byNode)
    {
        HashSet<Type> accepted = [], mistyped = [];
        var failures = new List<Play>();
        var played = 0;
        await Parallel.ForEachAsync(byNode, async (stories, _) =>
        {
            await using var node = new SimulatedNode();
            var plays = await node.PlayAsync(stories);
            var failed = plays.FindAll(play => play.Failure is not null);
            lock (failures)
            {
                accepted.UnionWith(node.Accepted);
                mistyped.UnionWith(plays.SelectMany(TwinLaw.Mistyped));
                failures.AddRange(failed);
                failed.ForEach(play => Say($"seed {play.Played.Seed} has failed\n{play}"));
                Say($"{played += stories.Length} stories had {failures.Count} failures "
                    + $"and {accepted.Count} kinds of commands");
            }
        });
        await AssertPassedAsync(failures);
        return (accepted, mistyped);
    }

    private static async Task AssertPassedAsync(params List<Play> plays)
    {
        if (plays.Find(play => play.Failure is not null) is { Played.Seed: var seed } failed)
            Assert.Fail($"Seed {seed} failed. {Depth.Again(seed)}\n{await Shortening.OfAsync(failed)}");
    }

    private static async Task<Play> RebuiltAsync(SimulatedNode node, Story story)
    {
        var play = (await node.PlayAsync(story))[0];
        await AssertPassedAsync(play);
        await node.RebuildAsync();
        await ClosedCheck.RunAsync(play);
        return play;
    }

    // hledger closes the old year itself. The period begins after New Year, so that it does not cut the accruals there.
    private static async Task CompareNewYearAsync(Play play)
    {
        var newYear = play.FirstOpenDay;
        var report = await play.Careless.AskAsync(new GetPeriodReport(newYear.AddDays(9), play.Today));
        var ours = report.Currencies[0].Accounts.Where(account => !account.Closing.IsZero)
            .Select(account => ($"{newYear:yyyy-MM}", $"{account.Account}", account.Closing.Units())).ToList();
        var theirs = await HledgerAsync(await play.Careless.CsvAsync("journal", Story.Start, play.Today), newYear);
        Assert.Equal(ours.Order(), theirs.Where(row => row.Month == $"{newYear:yyyy-MM}" && row.Balance != 0).Order());
        Say($"hledger agrees on {ours.Count} balances after the end of the year");
    }

    // Each line is posted against an account of its entry, so an entry that does not balance leaves a balance there.
    private static async Task<IEnumerable<(string Month, string Account, decimal Balance)>> HledgerAsync(
        string journal, DateOnly? newYear = null)
    {
        using var folder = new TestFolder();
        folder.Write("journal.csv", journal);
        folder.Write("journal.csv.rules", """
            skip 1
            fields entry, date, account1, name, amount-in, amount-out
            account2 entry %entry

            """);
        var closing = $"hledger -f journal.csv close '^[45]' --end {newYear ?? Story.Start:O} --close-acct 3200";
        var table = await Bash.RunAsync(
            $"{closing} --close | hledger -I -f journal.csv -f - balance --monthly --historical --no-total -O csv",
            folder.Path, ("LC_ALL", "C.UTF-8"));
        var rows = table.Trim().Split('\n').Select(row => row.Trim('"').Split("\",\"")).ToList();
        return from row in rows.Skip(1)
               from column in Enumerable.Range(1, row.Length - 1)
               select (rows[0][column][..7], row[0], decimal.Parse(row[column], CultureInfo.InvariantCulture));
    }

    private static void Say(string line) =>
        TestContext.Current.TestOutputHelper!.WriteLine($"simulation of an office: {line}");
}
