using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Lending;

namespace Growr.Host.Tests.Simulation;

/// <summary>
/// A story while it is played. Two offices keep the books of one world: the careful one enters everything rightly on
/// its day, and the careless one makes mistakes, which it corrects before it closes the month.
/// </summary>
internal sealed class Play(Story story, Office careful, Office careless)
{
    private readonly List<(Step? Step, string Line)> _told = [];
    private readonly List<Sequel> _sequels = [];

    public World World { get; } = new();
    public Office Careful => careful;
    public Office Careless => careless;
    public List<Borrower> Borrowers { get; } = [];
    public List<Guarantor> Guarantors { get; } = [];
    public List<Investor> Investors { get; } = [];

    /// <summary>The investor on another node; null in most stories.</summary>
    public SimulatedFund? Fund { get; set; }

    /// <summary>The group that meets every week; null in most stories.</summary>
    public WeeklyGroup? Group { get; set; }

    /// <summary>The days on which something happens, as far as they are known yet.</summary>
    public IEnumerable<DateOnly> Days => story.Steps.Select(step => step.On)
        .Concat(_sequels.Select(sequel => sequel.On)).Append(story.End).Where(day => day <= story.End);

    public bool HasFund => story.HasFund;

    public bool HasCharges => story.HasCharges;

    public bool HasBranches => story.HasBranches;

    public LedgerAccount BankAccount => LedgerAccount.Of(PaymentRail.Bank, HasBranches ? 1021 : null);

    public bool HasMoreStepsToday => story.Steps.FindLast(one => one.On == Today) != Step;

    /// <summary>The senior terms of both offices; null in most stories.</summary>
    public SeniorTerms? Terms { get; set; }

    /// <summary>The exports of each closed month, as they were when it was closed.</summary>
    public SortedDictionary<DateOnly, string> Closed { get; } = [];

    /// <summary>Such a correction counts from the day of its entry, so the journals then agree only by month.</summary>
    public bool HasCorrectedClosedMonth { get; set; }

    public DateOnly FirstOpenDay => Story.Start.AddMonths(Closed.Count);
    public DateOnly Today { get; private set; } = Story.Start;
    public DateOnly LastMistakeOn { get; set; }
    public Step? Step { get; private set; }
    public Random Dice { get; private set; } = new(story.Seed);

    /// <summary>What has ended the play.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>The steps in which something has happened.</summary>
    public Story Played => story with { Steps = [.. _told.Select(one => one.Step).OfType<Step>().Distinct()] };

    public void Tell(string sentence) => _told.Add((Step, $"{Today:O}  {sentence}"));

    /// <summary>Notes in their pockets what some borrowers have paid today.</summary>
    public void Note(Dictionary<Borrower, decimal> paid)
    {
        foreach (var (borrower, amount) in paid)
            borrower.Pocket.Pay(amount, Today);
    }

    /// <summary>Continues the present move on the morning of a later day, unless the story has ended.</summary>
    public void Later(DateOnly day, Func<Task> work) => _sequels.Add(new(day, Step!, Dice, work));

    public async Task<Dictionary<Office, T>> BothAsync<T>(Func<Office, Task<T>> work) =>
        new() { [careful] = await work(careful), [careless] = await work(careless) };

    public async Task BothAsync(Func<Office, Task> work)
    {
        await work(careful);
        await work(careless);
    }

    /// <summary>Any borrower whose loan fits, as the careful office has it.</summary>
    public async Task<(Borrower, LoanView)?> AnyLoanAsync(Func<LoanView, bool> fits)
    {
        foreach (var borrower in Borrowers.Where(one => !one.IsReserved).OrderBy(one => one.Number ^ Step!.Dice))
            if (await careful.LoanAsync(borrower) is var loan && fits(loan))
                return (borrower, loan);
        return null;
    }

    public Task OpenAsync()
    {
        var dice = new Random(story.Seed);
        careless.BeforeSending = order => ConditionLaw.RunAsync(this, careless, order, dice);
        foreach (var office in (Office[])[careful, careless])
            office.AfterRefusal =
                (order, refusal, hasStored) => RefusalLaw.RunAsync(this, office, order, refusal, hasStored);
        return GuardAsync(() => OfficeMoves.OpenAsync(this));
    }

    public Task LiveAsync(DateOnly day) => GuardAsync(async () =>
    {
        if (!Days.Contains(day))
            return;
        var before = _told.Count;
        await TurnToAsync(day);
        // Some faults and warnings come with time alone, so they are looked for before a move can correct their cause.
        await PaidOutCheck.RunAsync(this);
        if (Fund is not null)
            await FundCheck.RunAsync(this);
        foreach (var sequel in _sequels.FindAll(sequel => sequel.On == day))
        {
            Step = sequel.Step;
            Dice = sequel.Dice;
            await sequel.Work();
        }
        foreach (var step in story.Steps.Where(one => one.On == day))
        {
            (Step, Dice) = (step, new(step.Dice));
            careless.LosesAnswers = Dice.Next(6) == 0;
            var told = _told.Count;
            // A shortened story may have lost the step that brings its fund.
            if (Fund is not null || !step.Move.NeedsFund)
                await step.Move.PlayAsync(this);
            if (_told.Count > told)
                await KeptMonthCheck.RunAsync(careless);
        }
        var isLast = day == story.End;
        if (isLast)
            await careless.CorrectAsync();
        if (_told.Count > before && Fund is not null)
            await FundCheck.RunAsync(this);
        if ((isLast || _told.Count > before) && careless.Corrections.Count == 0)
            await CheckAsync(isThorough: isLast || day == FirstOpenDay.AddDays(1));
        if (isLast)
        {
            await ClosedCheck.RunAsync(this);
            await BothAsync(FileCheck.RunAsync);
            await BothAsync(office => GuaranteeCheck.BooksAsync(this, office));
            await BothAsync(office => WorldCheck.StatementAsync(this, office));
            await TwinLaw.ExportsAsync(this, FirstOpenDay, day);
            await PartsLaw.ExportsAsync(careless, Story.Start, day);
            await PartsLaw.BranchesAsync(this, careless);
            await BothAsync(office => PocketLaw.RunAsync(this, office));
            if (story.EndsWithRefusals)
                await RefusalLaw.ProvokeAsync(careless);
        }
    });

    /// <summary>A fault of the work ends this play, and the others go on.</summary>
    public async Task GuardAsync(Func<Task> work)
    {
        if (Failure is null && (Failure = await Record.ExceptionAsync(work)) is not null)
            Tell($"FAILED {(Failure is FailedCheckException ? Failure.Message : Failure)}");
    }

    public override string ToString() => string.Join('\n', _told.Select(one => one.Line));

    private async Task CheckAsync(bool isThorough)
    {
        // A loan that a reversal has reopened may fall into default only when the day ends.
        await TurnToAsync(Today.AddDays(1));
        var reports = await BothAsync(office => office.ReportAsync(Today));
        await BothAsync(office => BorrowerCheck.RunAsync(this, office));
        await PaidOutCheck.RunAsync(this);
        WorldCheck.Accounts(this, reports[careless], Today);
        await TwinLaw.ClaimsAsync(this, reports);
        await PartsLaw.LoansAsync(this, careless);
        await BothAsync(office => CashCheck.RunAsync(this, office));
        await CostCheck.RunAsync(this);
        await BothAsync(office => ChargeCheck.RunAsync(this, office, reports[office]));
        await BothAsync(office => LoanCashCheck.RunAsync(office, Today));
        await OneFigureCheck.TodayAsync(this, reports[careless]);
        if (isThorough)
            await TwinLaw.AmountsAsync(this);
    }

    // The end of one day makes up for the days before it, but public figures need the last day of their month,
    // and a holiday moves due dates when it ends.
    private async Task TurnToAsync(DateOnly day)
    {
        while (Today < day)
        {
            var nextMonth = Today.AddDays(1 - Today.Day).AddMonths(1);
            var afterHolidays = World.Holidays.Where(holiday => holiday >= Today).Select(holiday => holiday.AddDays(1));
            var first = Today;
            Today = afterHolidays.Append(nextMonth).Append(day).Min();
            await EndDaysAsync(first, Today.AddDays(-1));
            await BothAsync(SpendingMoves.ShareAsync);
            if (Today == nextMonth)
                await OneFigureCheck.PublishedAsync(this, nextMonth.AddMonths(-1));
        }
    }

    private async Task EndDaysAsync(DateOnly first, DateOnly last)
    {
        if (!story.ClosesEveryDay)
            first = last;
        for (var day = first; day <= last; day = day.AddDays(1))
            await careful.Host.EndDayAsync(careful.Tenant, day);
        await careless.Host.EndDaysAsync(careless.Tenant, first, last);
    }

    private sealed record Sequel(DateOnly On, Step Step, Random Dice, Func<Task> Work);
}
