using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Tenancy;

namespace Growr.Host.Demo;

/// <summary>
/// What the cooperative does week by week in a served demo. It meets on four days of each month. The agent collects
/// what is due and banks the cash, and two new members borrow. Each month one borrower stays away and pays a month
/// later, so from the fourth month on exactly one loan is late.
/// </summary>
/// <param name="stage">Where it plays.</param>
/// <param name="seeds">The project from which members borrow.</param>
/// <param name="regular">A member who always has a loan.</param>
/// <param name="regularsDay">The day of the month on which that loan is due, 8 to 14. It is the second meeting.</param>
internal sealed class Routine(Stage stage, SeedProject seeds, Caller regular, int regularsDay)
{
    private const int Week = 7;

    /// <summary>By the day of the month on which they are due, oldest first.</summary>
    private readonly Dictionary<int, List<Borrowed>> _running =
        Enumerable.Range(-1, 4).ToDictionary(week => regularsDay + (week * Week), _ => new List<Borrowed>());

    private readonly Visits _visits = seeds.Visits;
    private DateOnly _lastMeeting = stage.Today;
    private int _members;

    /// <summary>A second project, which lends every other month and pays its investor; null for none.</summary>
    public GoatProject? Goats { get; init; }

    public DateOnly NextMeeting => Enumerable.Range(1, 31).Select(_lastMeeting.AddDays)
        .First(day => _running.ContainsKey(day.Day));

    public bool IsRegularNext => NextMeeting.Day == regularsDay;

    /// <summary>On the day of a meeting.</summary>
    public List<Borrowed> DueToday => _running[stage.Today.Day];

    /// <summary>The loans of the first meeting of each month.</summary>
    public List<Borrowed> DueFirst => _running[regularsDay - Week];

    /// <summary>The loan of the borrower who stayed away last.</summary>
    public Borrowed? Late { get; private set; }

    /// <summary>Goes to the next meeting, and holds it.</summary>
    public async Task MeetAsync()
    {
        _lastMeeting = NextMeeting;
        await stage.TurnToAsync(_lastMeeting);
        // Two loans join the list each month, so it is never the same borrower twice.
        if (stage.Today.Day == regularsDay + Week)
            Late = DueToday.ElementAtOrDefault(^5);
        await CollectAsync(DueToday.Where(loan => loan != Late));
        await _visits.BankCashAsync();
        if (Goats is not null && stage.Today.Day == regularsDay - Week)
            await Goats.Investment.PayAsync(FundingKind.Yield);
        if (stage.Today.Day == regularsDay && !DueToday.Exists(loan => loan.Borrower == regular))
            await PayOutAsync(await seeds.LendAsync(regular, Shillings.Of(10_000), 6));
        for (var loans = 0; loans < LoansPerMeeting; loans++)
            await PayOutAsync(await LendAsync(_members++));
        await _visits.DrawCashAsync();
    }

    /// <summary>Collects today's instalments of some loans. A loan that ends with it gets its cash-back.</summary>
    public async Task CollectAsync(IEnumerable<Borrowed> loans)
    {
        foreach (var loan in loans.ToList())
        {
            await _visits.RepayAsync(loan);
            if (!await _visits.IsRepaidAsync(loan))
                continue;
            DueToday.Remove(loan);
            await _visits.GiveCashBackAsync(loan);
        }
    }

    // The projects take turns by the month: a month's sums are published only with five borrowers behind them.
    private async Task<Borrowed> LendAsync(int member)
    {
        var (name, amount) = (Names.Of(member), Shillings.Of(Amounts[member % Amounts.Length]));
        var duration = Durations[member % Durations.Length];
        if (Goats is null || stage.Today.Month % 2 == 0)
            return await seeds.LendAsync(await stage.RegisterAsync(name), amount, duration);
        using var person = Goats.Cast.Member(name, stage.Now);
        return await Goats.Visits.ApplyAsync(person, amount, duration);
    }

    private async Task PayOutAsync(Borrowed loan)
    {
        // The last meeting of each month is that of the second branch.
        if (stage.Today.Day == regularsDay + (2 * Week)
            && stage.Node.FindOrganization(stage.Tenant)!.Branches is [_, var second])
            await stage.DoAsync(stage.Admin, new AssignBranch([loan.Borrower.User], second.Number));
        await _visits.PayOutAsync(loan);
        DueToday.Add(loan);
    }

    private const int LoansPerMeeting = 2;

    private static readonly int[] Amounts = [12_000, 18_000, 9_000, 15_000, 24_000, 10_000, 20_000];
    private static readonly int[] Durations = [6, 3, 9, 4, 12];
}

/// <summary>The project of the story, as the <see cref="Routine"/> goes on with it.</summary>
/// <param name="Cast">Vouches for those who borrow from it.</param>
/// <param name="Visits">Its loans.</param>
/// <param name="Investment">Earns its yield at the first meeting of each month.</param>
internal sealed record GoatProject(Cast Cast, Visits Visits, Investment Investment);
