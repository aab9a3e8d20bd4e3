using Growr.Actors.Accounting;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>All that some loans add to the figures of a period that begins on a day.</summary>
internal sealed class PeriodSums(DateOnly from)
{
    private readonly Dictionary<(int Branch, Currency Currency), PortfolioTally> _tallies = [];

    public TrialBalance Balance { get; } = new(from);

    public PortfolioSums Portfolio { get; } = new();

    /// <summary>How often each of <see cref="OtherPostings.TakenBackIn"/> occurs.</summary>
    public Dictionary<(EntityId Arrival, DateOnly On), int> TakenBack { get; } = [];

    /// <summary>The loans of a currency in a branch; without one, in all.</summary>
    public PortfolioTally TallyOf(Currency currency, int? branch)
    {
        var sum = new PortfolioTally(currency);
        foreach (var (key, tally) in _tallies)
            if (key == (branch ?? key.Branch, currency))
                sum.Add(tally, sign: 1);
        return sum;
    }

    /// <summary>Adds a loan to its branch's tally, if it was paid out by the day that it has reached.</summary>
    public void Tally(PastLoan loan, BookingCalendar calendar)
    {
        if (loan.State.Account is { } account)
            TallyAt((loan.State.Branch, account.Currency)).Add(loan, calendar);
    }

    /// <summary>Adds the sums of other loans, or with the sign -1 takes them out.</summary>
    public void Add(PeriodSums other, int sign = 1)
    {
        Balance.Add(other.Balance, sign);
        Portfolio.Add(other.Portfolio, sign);
        foreach (var (key, tally) in other._tallies)
            TallyAt(key).Add(tally, sign);
        foreach (var (key, count) in other.TakenBack)
            TakenBack[key] = TakenBack.GetValueOrDefault(key) + sign * count;
    }

    private PortfolioTally TallyAt((int Branch, Currency Currency) key) =>
        _tallies.GetValueOrDefault(key) ?? (_tallies[key] = new(key.Currency));
}
