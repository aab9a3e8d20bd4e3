using Growr.Actors.Accounting;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>All that some loans add to the figures of a period that begins on a day.</summary>
internal sealed class PeriodSums(DateOnly from)
{
    private readonly Dictionary<Currency, PortfolioTally> _tallies = [];

    public TrialBalance Balance { get; } = new(from);

    public PortfolioSums Portfolio { get; } = new();

    /// <summary>How often each of <see cref="OtherPostings.TakenBackIn"/> occurs.</summary>
    public Dictionary<(EntityId Arrival, DateOnly On), int> TakenBack { get; } = [];

    public PortfolioTally TallyOf(Currency currency) =>
        _tallies.GetValueOrDefault(currency) ?? (_tallies[currency] = new(currency));

    /// <summary>Adds a loan to its currency's tally, if it was paid out by the day that it has reached.</summary>
    public void Tally(PastLoan loan, BookingCalendar calendar)
    {
        if (loan.State.Account is { } account)
            TallyOf(account.Currency).Add(loan, calendar);
    }

    /// <summary>Adds the sums of other loans, or with the sign -1 takes them out.</summary>
    public void Add(PeriodSums other, int sign = 1)
    {
        Balance.Add(other.Balance, sign);
        Portfolio.Add(other.Portfolio, sign);
        foreach (var (currency, tally) in other._tallies)
            TallyOf(currency).Add(tally, sign);
        foreach (var (key, count) in other.TakenBack)
            TakenBack[key] = TakenBack.GetValueOrDefault(key) + sign * count;
    }
}
