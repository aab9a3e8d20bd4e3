using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Accounting;

/// <summary>
/// Books the <see cref="CapitalValuation"/> of each project on the days on which its loans are valued. The months that
/// release 1.2.0 has closed get none; what they lack is one posting on the day after them.
/// </summary>
/// <param name="calendar">Of the organization.</param>
/// <param name="invested">The accounts of the projects that have had investors.</param>
/// <param name="countingOn">The entries that count for a day: for a closed one, those that did at its closing.</param>
public sealed class CapitalAccruals(
    BookingCalendar calendar, IReadOnlyDictionary<ProjectKey, FundingView> invested,
    Func<DateOnly, IReadOnlySet<FundingKey>> countingOn)
{
    private readonly Dictionary<(ProjectKey Project, Currency Currency, DateOnly On), Change> _changes = [];

    private readonly Dictionary<ProjectKey, SharingDays?> _shared =
        invested.ToDictionary(one => one.Key, one => SharingDays.Of(one.Value));

    /// <summary>Gives an account the lost cash and its write-offs that count for a day, in the same way.</summary>
    public Func<FundingView, DateOnly, FundingView>? WithLostCashOn { get; init; }

    /// <summary>All that the sums of loans depend on: the projects with investors, and their days of sharing.</summary>
    public Dictionary<ProjectKey, DateOnly[]> Basis =>
        _shared.ToDictionary(project => project.Key, project => project.Value?.Days.ToArray() ?? []);

    /// <summary>Notes a posting of the organization's own capital.</summary>
    public void NoteOwn(Posting posting)
    {
        foreach (var (_, amount) in posting.Lines.Where(line => line.Account == LedgerAccount.Capital))
            Add((posting.ProjectKey!.Value, amount.Currency, posting.On), own: -amount.MinorUnits);
    }

    /// <summary>Notes the risk deposits that a posting has used for losses. It must not be a loan's.</summary>
    public void NoteDeposits(Posting posting)
    {
        foreach (var (_, amount) in posting.Lines.Where(line => line.Account == LedgerAccount.Deposits))
            Add((posting.ProjectKey!.Value, amount.Currency, posting.On), used: amount.MinorUnits);
    }

    /// <summary>Notes a loan on the day that it has reached, with all its postings so far.</summary>
    /// <returns>What to pass as <paramref name="before"/> on its next day.</returns>
    internal LoanFunds Note(PastLoan loan, List<Posting> postings, LoanFunds before, PortfolioSums sums)
    {
        if (loan.State.Application is not { ProjectKey: var project, Amount.Currency: var currency })
            return before;
        var now = LoanFunds.Of(loan, postings, invested.ContainsKey(project));
        var key = (project, currency, loan.On);
        if (now != before)
            sums.Funds[key] = sums.Funds.GetValueOrDefault(key).Plus(now).Plus(before, sign: -1);
        return now;
    }

    /// <summary>Notes a loan, once, for the days on which junior capital came or went.</summary>
    internal void NoteShares(PastLoan loan, PortfolioSums sums)
    {
        if (loan.State.Application?.ProjectKey is { } project && _shared.GetValueOrDefault(project) is { } shared)
            foreach (var (day, funds) in
                shared.Days.Zip(LoanFunds.On(shared.Days, new(loan.State.Id, loan.Events), calendar)))
                sums.Shares[(project, day)] = sums.Shares.GetValueOrDefault((project, day)).Plus(funds);
    }

    /// <summary>To be read after everything was noted.</summary>
    internal IEnumerable<Posting> Postings(PortfolioSums sums, Func<DateOnly, IEnumerable<DateOnly>> daysFrom)
    {
        // Yield accrues even before the first loan.
        foreach (var (project, account) in invested)
            Add((project, account.Currency, account.Rows.Concat(account.Refused ?? []).Min(one => one.Row.ValueDate)));
        var all = sums.Funds.Select(one => KeyValuePair.Create(one.Key, new Change(one.Value, 0, 0))).Concat(_changes);
        foreach (var changes in all.GroupBy(change => (change.Key.Project, change.Key.Currency)))
        {
            var ((project, currency), before) = (changes.Key, (CapitalValuation?)null);
            var shared = _shared.GetValueOrDefault(project) is { } days
                ? days with { Funds = [.. days.Days.Select(day => sums.Shares.GetValueOrDefault((project, day)))] }
                : null;
            foreach (var day in daysFrom(changes.Min(change => change.Key.On))
                .Where(day => day.AddDays(1) >= calendar.PresentRulesFrom))
            {
                var past = changes.Where(change => change.Key.On <= day).Select(change => change.Value).ToList();
                var loans = past.Aggregate(default(LoanFunds), (sum, one) => sum.Plus(one.Loans));
                var own = new Money(past.Sum(one => one.Own), currency);
                var now = CapitalValuation.Of(
                    AccountOn(project, day), loans, own, past.Sum(one => one.Used), day, shared);
                foreach (var posting in Booked(now.Since(before), day, project.Value))
                    yield return posting with { ProjectKey = project };
                before = now;
            }
        }
    }

    private IEnumerable<Posting> Booked(CapitalValuation change, DateOnly day, string document) =>
        day >= calendar.PresentRulesFrom ? change.Postings(day, document) :
        [
            Posting.Of(calendar.PresentRulesFrom, "For closed months: accrued costs, investors' losses and own capital",
                document, change.Postings(day, document).SelectMany(posting => posting.Lines)),
        ];

    private FundingView? AccountOn(ProjectKey project, DateOnly day)
    {
        if (!invested.TryGetValue(project, out var account))
            return null;
        var counting = countingOn(day);
        var rows = account.Rows.Where(one => one.Row.Reverts is null && counting.Contains(one.Row.Key));
        var then = account with { Rows = [.. rows.Select(one => one with { Status = FundingRowStatus.Confirmed })] };
        return WithLostCashOn?.Invoke(then, day) ?? then;
    }

    private void Add((ProjectKey, Currency, DateOnly) key, long own = 0, long used = 0)
    {
        var known = _changes.GetValueOrDefault(key);
        _changes[key] = checked(new(default, known.Own + own, known.Used + used));
    }

    private readonly record struct Change(LoanFunds Loans, long Own, long Used);
}
