using System.Collections.Immutable;
using System.Globalization;
using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Simulation;

/// <summary>A move on a day. It has dice of its own, so that it means the same when other steps are left out.</summary>
internal sealed record Step(DateOnly On, Move Move, int Dice);

/// <summary>What happens to one cooperative. The seed also decides the terms of its loans.</summary>
internal sealed record Story(int Seed, ImmutableList<Step> Steps)
{
    private const int PerNode = 10, WithFundPerNode = 3;

    public static readonly DateOnly Start = new(2027, 1, 1);

    private static readonly int[] Months = [3, 2, 4, 3, 5, 9];

    // Instalments fall due on the day of the payout, so these give payments that are early, punctual and a day late.
    private static readonly int[] OfficeDays = [2, 15, 16, 25];

    /// <summary>The last day. It stays when steps are left out, so that moves which go on for weeks can end.</summary>
    public DateOnly End { get; } = Steps[^1].On;

    /// <summary>The approval policy of both offices.</summary>
    public ApprovalPolicy Policy { get; init; } = ApprovalPolicy.Strict;

    /// <summary>True if the office begins with tax and insurance on its loans.</summary>
    public bool HasCharges { get; init; } = Seed % 3 != 1;

    /// <summary>True if the office has branches, and its money in a second bank account.</summary>
    public bool HasBranches { get; init; } = Seed % 2 == 1;

    /// <summary>True if the careless office tries all its commands again in the end, which spoils its books.</summary>
    public bool EndsWithRefusals { get; init; }

    /// <summary>True if the careful office closes each day by itself, and the other one its missed days in runs.
    /// </summary>
    public bool ClosesEveryDay { get; init; }

    /// <summary>Few moves in four months, so that loans fall behind between them.</summary>
    public static Story OfMissedDays(int seed)
    {
        var dice = new Random(seed);
        var moves = Draw(dice, Move.All.Where(move => !move.NeedsFund), 6);
        return Of(seed, dice, months: 3, loans: 2, moves) with { ClosesEveryDay = true };
    }

    /// <summary>A story without a fund, and without the moves that expect a second person to stop the first.</summary>
    public static Story Under(ApprovalPolicy policy, int seed)
    {
        var dice = new Random(seed);
        Func<Play, Task>[] ofTwo =
            [SubstituteMoves.StandInAsync, LendingMoves.ImportAsync, MishapMoves.MistypeCashAsync];
        var moves = Move.All.Where(move => !move.NeedsFund && !ofTwo.Contains(move.PlayAsync)
            && move.PlayAsync.Method.DeclaringType != typeof(LoneMoves));
        var story = Of(seed, dice, months: 3, loans: 2, Draw(dice, moves, 30));
        return story with { Policy = policy, EndsWithRefusals = true };
    }

    /// <summary>Each story leaves out half the moves, so that the others meet more often. Every twelfth has a
    /// fund, which makes it twice as dear.</summary>
    public static Story Of(int seed)
    {
        var dice = new Random(seed);
        var (months, loans) = (Months[seed / PerNode % Months.Length], dice.Pick(1, 2, 2, 5));
        var (usual, ofFund) = (Move.All.Where(one => !one.NeedsFund && dice.Next(2) == 0), seed % 12 == 0 ? 8 : 0);
        var story = Of(seed, dice, months, loans,
            [.. Draw(dice, usual, 20 - ofFund), .. Draw(dice, Move.All.Where(one => one.NeedsFund), ofFund)]);
        var lastClosing = story.Steps.FindLast(IsClosing);
        var steps = story.Steps.Where(step => !IsClosing(step) || step == lastClosing || dice.Next(3) > 0).ToList();
        return new(seed, [.. steps.Concat(OfPunctualBorrowers(dice)).OrderBy(step => step.On)]);

        static bool IsClosing(Step step) => step.Move.PlayAsync == OfficeMoves.CloseMonthAsync;
    }

    /// <summary>Just these moves, on their days of the first year, and a last look on 25 April.</summary>
    public static Story Of(int seed, params (int Month, int Day, Func<Play, Task> Move)[] moves) => new(seed,
    [
        .. moves.Select(step => new Step(Day(step.Month - 1, step.Day), new(step.Move, 1), seed)),
        new(Day(3, 25), Move.Of(OfficeMoves.CheckEntriesAsync), seed),
    ]);

    /// <summary>So many seeds from the run's own, unless the variable STORIES gives another number.</summary>
    public static IEnumerable<int> Seeds(int usual) => Enumerable.Range(Depth.Seed,
        Environment.GetEnvironmentVariable("STORIES") is { Length: > 0 } asked
            ? int.Parse(asked, CultureInfo.InvariantCulture)
            : usual);

    /// <summary>The next day on which many stories have steps. Sharing days makes a node's stories cheaper.</summary>
    public static DateOnly OfficeDayAfter(DateOnly day) =>
        Enumerable.Range(1, 31).Select(day.AddDays).First(next => OfficeDays.Contains(next.Day));

    /// <summary>The stories of some seeds, divided among nodes. Those of a node are equally long, because the jobs of
    /// an ended one would go on. All of them have a fund, or none. Few have one, because each fund reads the books
    /// of every office on the node.</summary>
    public static IEnumerable<Story[]> ByNode(IEnumerable<int> seeds) => seeds
        .Select(seed => Of(seed) with { EndsWithRefusals = true })
        .GroupBy(story => (story.End, story.HasFund))
        .SelectMany(alike => alike.Chunk(alike.Key.HasFund ? WithFundPerNode : PerNode))
        .OrderBy(stories => stories[0].Seed);

    /// <summary>Three months in which each move of a fund is drawn, and no other.</summary>
    public static Story OfFund(int seed) => Of(seed, new(seed), months: 2, loans: 1,
        [.. Move.All.Where(one => one.NeedsFund).SelectMany(one => Enumerable.Repeat(one, one.Weight))]);

    /// <summary>A due day is missed. The fund waives that, and then gets a refund that one office backdates.</summary>
    public static Story OfBreach(int seed)
    {
        var story = Of(seed, new(seed), months: 1, loans: 1, [Move.Of(FundMoves.ValueAsync)]);
        Step[] steps =
        [
            new(Day(0, 15), Move.Of(TermsMoves.PromiseAsync), seed),
            new(Day(1, 15), Move.Of(FundMoves.WaiveAsync), seed),
            new(Day(1, 16), Move.Of(FundMoves.BackdateAsync), seed),
        ];
        return story with { Steps = [.. steps.Concat(story.Steps).OrderBy(step => step.On)] };
    }

    /// <summary>A stranger's money comes in January, and goes back in February before January is closed.</summary>
    public static Story OfReturn(int seed) => new(seed,
    [
        new(Day(0, 16), Move.Of(MobileMoves.PayByMistakeAsync), seed),
        new(Day(1, 2), Move.Of(MobileMoves.ReturnAsync), seed),
        new(Day(1, 2), Move.Of(OfficeMoves.CloseMonthAsync), seed),
    ]);

    public bool HasFund => Steps.Exists(step => step.Move.BringsFund);

    /// <summary>Twelve closed months, with moves of all kinds, but without a fund.</summary>
    public static Story OfYear(int seed)
    {
        var dice = new Random(seed);
        return Of(seed, dice, months: 12, loans: 5, Draw(dice, Move.All.Where(one => !one.NeedsFund), 60));
    }

    /// <summary>Two months in which most money comes at meetings. Nobody pays before the first instalment is due,
    /// so that the agent keeps something that was due.</summary>
    public static Story OfMeetings(int seed)
    {
        var dice = new Random(seed);
        Func<Play, Task>[] moves =
        [
            SheetMoves.MeetAsync, SheetMoves.MeetAsync, SheetMoves.HandOverAsync, SheetMoves.BankOwnCashAsync,
            CashMoves.CollectAsync, CashMoves.EmptyCashBoxAsync,
        ];
        var steps = Of(seed, dice, months: 2, loans: 3, Draw(dice, moves.Select(Move.Of), 20)).Steps;
        var first = new Step(Day(1, 16), new(SheetMoves.SkimAsync, 1), dice.Next());
        var others = steps.Where(step => step.On >= first.On || !moves.Contains(step.Move.PlayAsync));
        return new(seed, [.. others.Prepend(first).OrderBy(step => step.On)]);
    }

    /// <summary>Half the stories have a borrower who pays by her schedule, and a quarter a whole group.</summary>
    private static IEnumerable<Step> OfPunctualBorrowers(Random dice)
    {
        if (dice.Next(2) == 0)
            yield return new(Day(0, 16), Move.Of(PunctualMoves.LendAsync), dice.Next());
        if (dice.Next(4) > 0)
            yield break;
        yield return new(Day(0, 19), Move.Of(GroupMoves.FormAsync), dice.Next());
        Func<Play, Task>[] upsets =
            [GroupMoves.KeepHolidayAsync, GroupMoves.MoveMeetingAsync, StaffMoves.TransferAsync];
        foreach (var day in new[] { Day(0, 25), Day(1, 2), Day(1, 15) })
            yield return new(day, Move.Of(dice.Pick(upsets)), dice.Next());
    }

    private static Move[] Draw(Random dice, IEnumerable<Move> moves, int count) =>
        dice.GetItems(moves.SelectMany(one => Enumerable.Repeat(one, one.Weight)).ToArray(), count);

    private static Story Of(int seed, Random dice, int months, int loans, Move[] moves)
    {
        var opening = Enumerable.Repeat(Move.Of(LendingMoves.LendAsync), loans)
            .Concat(moves.Any(one => one.NeedsFund) ? [Move.Of(FundMoves.InvestAsync)] : [])
            .Prepend(Move.Of(TermsMoves.PromiseAndInvestAsync))
            .Select(move => new Step(Day(0, 15), move, dice.Next()));
        var work = moves.Select(move => new Step(AnyDay(), move, dice.Next()));
        var closings = Enumerable.Range(1, months)
            .Select(month => new Step(Day(month, 2), Move.Of(OfficeMoves.CloseMonthAsync), dice.Next()));
        var end = new Step(Day(months, OfficeDays[^1]), Move.Of(OfficeMoves.WindUpAsync), dice.Next());
        return new(seed, [.. opening.Concat(work).Concat(closings).Append(end).OrderBy(step => step.On)]);

        DateOnly AnyDay()
        {
            var (month, day) = Math.DivRem(dice.Next(1, (months + 1) * OfficeDays.Length), OfficeDays.Length);
            return Day(month, OfficeDays[day]);
        }
    }

    private static DateOnly Day(int month, int day) => Start.AddMonths(month).AddDays(day - 1);
}
