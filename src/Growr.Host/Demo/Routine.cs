using Growr.Actors.Funding;
using Growr.Features.Core;

namespace Growr.Host.Demo;

/// <summary>
/// What the cooperative does after the story, for as long as the demo is served. It meets on the 1st, 8th, 15th and
/// 22nd of each month. The agent collects what is due and banks the cash, and two new members borrow. Each month one
/// borrower stays away and pays a month later, so from December on exactly one loan is late.
/// </summary>
/// <param name="stage">Where it plays.</param>
/// <param name="cast">Vouches for those who borrow for goats.</param>
/// <param name="goats">The project of the story.</param>
/// <param name="seeds">The other project.</param>
/// <param name="investment">Earns its yield on the first of each month.</param>
/// <param name="regular">A member who always has a loan, due on <see cref="RegularsDay"/>.</param>
/// <param name="neighbours">Meet between the first and the second meeting of a month.</param>
internal sealed class Routine(
    Stage stage, Cast cast, Visits goats, SeedProject seeds, Investment investment, Caller regular,
    Neighbours neighbours)
{
    public const int RegularsDay = 8;

    /// <summary>By the day of the month on which they are due, oldest first.</summary>
    private readonly Dictionary<int, List<Borrowed>> _running =
        Days.ToDictionary(day => day, _ => new List<Borrowed>());

    private int _members;

    public DateOnly NextMeeting => Enumerable.Range(1, 31).Select(stage.Today.AddDays)
        .First(day => _running.ContainsKey(day.Day));

    /// <summary>On the day of a meeting.</summary>
    public List<Borrowed> DueToday => _running[stage.Today.Day];

    /// <summary>The loan of the borrower who stayed away last.</summary>
    public Borrowed? Late { get; private set; }

    /// <summary>Goes to the next meeting, and holds it.</summary>
    public async Task MeetAsync()
    {
        await neighbours.MeetBeforeAsync(NextMeeting);
        await stage.TurnToAsync(NextMeeting);
        // Two loans join the list each month, so it is never the same borrower twice.
        if (stage.Today.Day == AbsenceDay)
            Late = DueToday.ElementAtOrDefault(^5);
        await CollectAsync(DueToday.Where(loan => loan != Late));
        await goats.BankCashAsync();
        if (stage.Today.Day == 1)
            await investment.PayAsync(FundingKind.Yield);
        if (stage.Today.Day == RegularsDay && !DueToday.Exists(loan => loan.Borrower == regular))
            await PayOutAsync(await seeds.LendAsync(regular, Shillings.Of(10_000), 6));
        for (var loans = 0; loans < LoansPerMeeting; loans++)
            await PayOutAsync(await LendAsync(_members++));
        await goats.DrawCashAsync();
    }

    /// <summary>Collects today's instalments of some loans. A loan that ends with it gets its cash-back.</summary>
    public async Task CollectAsync(IEnumerable<Borrowed> loans)
    {
        foreach (var loan in loans.ToList())
        {
            await goats.RepayAsync(loan);
            if (!await goats.IsRepaidAsync(loan))
                continue;
            DueToday.Remove(loan);
            await goats.GiveCashBackAsync(loan);
        }
    }

    // The projects take turns by the month: a month's sums are published only with five borrowers behind them.
    private async Task<Borrowed> LendAsync(int member)
    {
        var (name, amount) = (Names.Of(member), Shillings.Of(Amounts[member % Amounts.Length]));
        var duration = Durations[member % Durations.Length];
        if (stage.Today.Month % 2 == 0)
            return await seeds.LendAsync(await stage.RegisterAsync(name), amount, duration);
        using var person = cast.Member(name, stage.Now);
        return await goats.ApplyAsync(person, amount, duration);
    }

    private async Task PayOutAsync(Borrowed loan)
    {
        await goats.PayOutAsync(loan);
        DueToday.Add(loan);
    }

    private const int AbsenceDay = 15;
    private const int LoansPerMeeting = 2;

    private static readonly int[] Days = [1, RegularsDay, AbsenceDay, 22];
    private static readonly int[] Amounts = [12_000, 18_000, 9_000, 15_000, 24_000, 10_000, 20_000];
    private static readonly int[] Durations = [6, 3, 9, 4, 12];
}
