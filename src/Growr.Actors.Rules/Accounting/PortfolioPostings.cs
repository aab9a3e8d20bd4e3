using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Accounting;

/// <summary>
/// The postings of many loans up to the end of a period, one loan after the other. Interest and provisions are booked
/// in one sum for each project and branch: on the day before the period, at the end of each of its months, and on its
/// last day. So periods that follow each other add up, wherever they are cut.
/// </summary>
public sealed class PortfolioPostings(BookingCalendar calendar, DateOnly from, DateOnly until)
{
    private readonly DateOnly _last = until < calendar.Today ? until : calendar.Today;

    /// <summary>Books the costs of capital on the same days; null to leave them out.</summary>
    public CapitalAccruals? Capital { get; init; }

    /// <summary>The end of the year before the period, if the results until then must be told apart.</summary>
    public DateOnly? RetainedUntil { get; init; }

    /// <summary>Each loan is added to these, and the valuations are made from them.</summary>
    public PortfolioSums Sums { get; init; } = new();

    /// <summary>Takes a loan from its beginning to the last day, or to today.</summary>
    public List<Posting> Of(PastLoan loan, Func<PaymentKey, (LedgerAccount? Account, string? Proof)> wayOf)
    {
        var postings = Through(DaysFrom(loan.Events[0].On), loan, wayOf);
        loan.GoTo(_last);
        Capital?.NoteShares(loan, Sums);
        return postings;
    }

    /// <summary>Takes a loan that has ended through the ends of its years, whatever the period is.</summary>
    public List<Posting> ByYear(PastLoan loan, Func<PaymentKey, (LedgerAccount? Account, string? Proof)> wayOf)
    {
        var years = Enumerable.Sequence(loan.Events[0].On.Year, loan.Events[^1].On.Year, 1);
        var postings = Through(years.Select(year => new DateOnly(year, 12, 31)), loan, wayOf);
        Capital?.NoteShares(loan, Sums);
        return postings;
    }

    /// <summary>Adds what <see cref="ByYear"/> has summed up of loans that ended before the period.</summary>
    public void AddEnded(PortfolioSums yearly) =>
        Sums.Add(yearly, sign: 1, yearEnd => yearEnd <= RetainedUntil ? RetainedUntil.Value : from.AddDays(-1));

    /// <summary>To be read after the last loan.</summary>
    public IEnumerable<Posting> Valuations() => Sums.Values.SelectMany(change => change.Value
        .Postings(change.Key.On, change.Key.Project.Value)
        .Select(posting => posting with { ProjectKey = change.Key.Project, Branch = change.Key.Branch }))
        .Concat(Capital?.Postings(Sums, DaysFrom).Where(posting => posting.On <= until) ?? []);

    private List<Posting> Through(
        IEnumerable<DateOnly> days, PastLoan loan, Func<PaymentKey, (LedgerAccount? Account, string? Proof)> wayOf)
    {
        var (books, postings) = (new LoanPostings(loan, calendar, wayOf), new List<Posting>());
        var funds = default(LoanFunds);
        foreach (var day in WithMoves(days, loan).TakeWhile(_ => !loan.HasEnded))
        {
            postings.AddRange(books.Until(day));
            funds = Capital?.Note(loan, postings, funds, Sums) ?? funds;
            if (books.Revalue() is { } change)
            {
                var key = (day, loan.State.Application!.ProjectKey, books.Branch);
                Sums.Values[key] = Valuation.Sum(Sums.Values.GetValueOrDefault(key), change)!;
            }
            if (loan.HasMoved)
                postings.AddRange(books.Move());
        }
        return postings;
    }

    // A loan is also valued when it leaves a branch, so that it takes the same along however a period is cut.
    private static IEnumerable<DateOnly> WithMoves(IEnumerable<DateOnly> days, PastLoan loan) =>
        loan.Events.Any(booked => booked.Event is LoanEvents.BranchChanged)
            ? days.Union(loan.DaysOfMoves().Where(day => day < days.Last())).Order()
            : days;

    private IEnumerable<DateOnly> DaysFrom(DateOnly first)
    {
        var day = first < from ? from.AddDays(-1) : BookingCalendar.EndOfMonth(first);
        if (RetainedUntil is { } yearEnd && first <= yearEnd && yearEnd < day && yearEnd < _last)
            yield return yearEnd;
        for (; day < _last; day = BookingCalendar.EndOfMonth(day.AddDays(1)))
            yield return day;
        yield return _last;
    }
}
