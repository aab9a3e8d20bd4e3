using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;

namespace Growr.Features.Reports;

/// <summary>
/// Counts a period, and keeps it current. Its figures are sums over loans, so a loan that has changed is taken out as
/// it was, and put in as it is. For one caller at a time, and of no use after a fault.
/// </summary>
/// <remarks>LIMIT: the postings that belong to no loan, such as the cash book, are added up at each call.</remarks>
internal sealed class RunningCount(DateOnly from)
{
    private EndedLoans? _ended;
    private Sums _sums = new(default, new(from), null);
    private int _loansRead, _unstoredLoans;
    private bool _isRecounted;

    public DateOnly From => from;

    /// <summary>The last day of the latest count.</summary>
    public DateOnly Until => _sums.Until;

    /// <summary>True to count ended loans like all others, as the figures of a closing are.</summary>
    public bool IsFull { get; init; }

    /// <summary>Goes on from the checkpoint of this period or an earlier one; null without a checkpoint.</summary>
    public static RunningCount? Resume(MonthCheckpoints checkpoints, TenantId tenant, DateOnly from) =>
        checkpoints.Find(tenant, from) is { } stored && stored.ReadSums(typeof(Sums)) is Sums sums
            ? new(from)
            {
                _ended = stored.Ended,
                _sums = stored.Ended.Before == from ? sums : sums with { Active = null },
            }
            : null;

    /// <summary>Whether a last day is its own, or a later one of the same month.</summary>
    public bool Reaches(DateOnly until) => Until <= until && until <= BookingCalendar.EndOfMonth(Until);

    public PeriodCount Next(LedgerReading ledger, Organization organization, DateOnly until, CancellationToken stop)
    {
        var loans = ledger.Loans;
        var capital = ledger.Capital.Accruals();
        var uncounted = TakeOutChanged(loans, capital, until, stop);
        _ended!.Before = from;
        _loansRead = 0;
        foreach (var loan in uncounted)
        {
            PutIn(loan, _ended, loans, capital);
            _loansRead++;
        }
        _unstoredLoans += _loansRead;
        return Result(ledger, capital, organization);
    }

    /// <summary>A checkpoint lists all active loans, so it is written only when a tenth of them has changed.</summary>
    public void KeepIn(MonthCheckpoints checkpoints, PastLoans loans)
    {
        if (!_isRecounted && _unstoredLoans <= _ended!.ActiveKeys.Count / 10)
            return;
        checkpoints.Keep(loans, Until, _ended!, _sums);
        _unstoredLoans = 0;
    }

    /// <returns>The loans that the sums lack afterwards.</returns>
    private IEnumerable<PastLoan> TakeOutChanged(
        PastLoans loans, CapitalAccruals capital, DateOnly until, CancellationToken stop)
    {
        if (_ended?.ChangedIn(loans, capital) is not { } changed)
        {
            _ended = new(loans, capital);
            _sums = new(until, new(from), new(from));
            _isRecounted = true;
            return loans.All(stop);
        }
        _isRecounted = _sums.Active is null || until != Until || !_ended.HasBasisOf(capital);
        if (_isRecounted)
            _sums = _sums with { Until = until, Active = new(from) };
        else
            foreach (var loan in loans.AsCountedIn(_ended, changed.Where(_ended.ActiveKeys.Contains), stop))
                _sums.Active!.Add(SumsOf(loan, loans, capital), sign: -1);
        _ended.CatchUp(changed, loans, capital, stop, loan => _sums.EndedTallies.Add(TallyOf(loan, loans), sign: -1));
        return loans.Of(_isRecounted ? [.. _ended.ActiveKeys] : changed, stop);
    }

    private void PutIn(PastLoan loan, EndedLoans ended, PastLoans loans, CapitalAccruals capital)
    {
        if (IsFull || !loan.HasEndedBefore(from))
        {
            ended.ActiveKeys.Add(loan.State.Key);
            _sums.Active!.Add(SumsOf(loan, loans, capital));
            return;
        }
        ended.ActiveKeys.Remove(loan.State.Key);
        ended.Add(loan, loans, capital, sign: 1);
        _sums.EndedTallies.Add(TallyOf(loan, loans));
    }

    private PeriodSums SumsOf(PastLoan loan, PastLoans loans, CapitalAccruals capital)
    {
        var own = new PeriodSums(from);
        var portfolio = PortfolioOf(own, loans.Calendar, capital);
        foreach (var posting in portfolio.Of(loan, loans.WaysOf(loan.State.Key)))
            own.Balance.Add(posting, portfolio.RetainedUntil);
        own.Tally(loan, loans.Calendar);
        foreach (var back in OtherPostings.TakenBackIn(loan))
            own.TakenBack[back] = 1;
        return own;
    }

    private PeriodSums TallyOf(PastLoan loan, PastLoans loans)
    {
        var own = new PeriodSums(from);
        own.Tally(loan, loans.Calendar);
        return own;
    }

    private PortfolioPostings PortfolioOf(PeriodSums sums, BookingCalendar calendar, CapitalAccruals capital) =>
        new(calendar, from, Until)
        {
            Capital = capital,
            Sums = sums.Portfolio,
            RetainedUntil = calendar.RetainedUntil(from),
        };

    private PeriodCount Result(LedgerReading ledger, CapitalAccruals capital, Organization organization)
    {
        var (all, calendar) = (new PeriodSums(from), ledger.Loans.Calendar);
        all.Add(_sums.EndedTallies);
        all.Add(_sums.Active!);
        ledger.Others.Note(all.TakenBack.Where(one => one.Value > 0).Select(one => one.Key));
        var portfolio = PortfolioOf(all, calendar, capital);
        _ended!.AddTo(portfolio, ledger.Others);
        _ended.AddTo(all.Balance, view: default, portfolio.RetainedUntil);
        foreach (var (posting, _) in ledger.AfterLoans(portfolio))
            if (posting.On <= Until)
                all.Balance.Add(posting, portfolio.RetainedUntil);
        var until = Until;
        var table = calendar.TableOn(until);
        return new(
            ReportOf(branch: null),
            new(until, ledger.Loans.Offset, (long)ledger.Others.FundingBlocks, table), calendar.Closings.Length,
            [.. ledger.Others.Open.Where(one => one.Posting.On <= until)], _loansRead)
        {
            Accounts = all.Balance.Accounts(branch: null),
            ReportOfBranch = branch => ReportOf(branch),
        };

        PeriodReport ReportOf(int? branch)
        {
            var accounts = all.Balance.Accounts(branch).ToLookup(account => account.Opening.Currency);
            var figures = accounts.Select(some => some.Key).OrderBy(currency => currency.Code, StringComparer.Ordinal)
                .Prepend(organization.Currency).Distinct()
                .Select(currency => all.TallyOf(currency, branch).With(accounts[currency], table, until));
            return new(organization.LegalName, from, until, table, [.. figures]);
        }
    }

    /// <param name="Until">The day on which the active loans were valued.</param>
    /// <param name="EndedTallies">What the ended loans add to vintages and collections.</param>
    /// <param name="Active">Null until the active loans are counted for this period.</param>
    internal sealed record Sums(DateOnly Until, PeriodSums EndedTallies, PeriodSums? Active);
}
