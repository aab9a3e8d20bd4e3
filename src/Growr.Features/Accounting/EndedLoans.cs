using System.Collections.Immutable;
using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>
/// Most loans of an old lender have <i>ended</i>: they add the same to every later period. This keeps their sums, and
/// the keys of all other loans, which are <i>active</i> and must be replayed. The sums are kept by year, because a
/// period shows earlier years as retained earnings. An ended loan that changes is taken out as it was counted, and is
/// active again. For one thread.
/// </summary>
internal sealed class EndedLoans(PastLoans counted, CapitalAccruals countedCapital)
{
    private readonly Dictionary<(LedgerView View, int Year, bool IsRetained), TrialBalance> _balances = [];
    private readonly PortfolioSums _yearly = new();
    private readonly Dictionary<(EntityId Arrival, DateOnly On), int> _takenBack = [];
    private readonly Dictionary<(ProjectKey Project, Currency Currency, int Branch), int> _paidOut = [];
    private readonly Dictionary<ProjectKey, DateOnly> _lastEventOn = [];
    private readonly ProvisionTable _table = counted.Calendar.Table;
    private Dictionary<ProjectKey, DateOnly[]> _sharingDays = countedCapital.Basis;

    /// <summary>All of them ended before this day.</summary>
    public DateOnly Before { get; set; }

    /// <summary>The last event that was counted.</summary>
    public long Offset { get; private set; } = counted.Offset;

    /// <summary>The closings by which the events got their days.</summary>
    public ImmutableArray<ClosedPeriod> Closings { get; private set; } = counted.Calendar.Closings;

    public HashSet<LoanKey> ActiveKeys { get; } = [];

    /// <summary>The projects that have paid out any of those in a view.</summary>
    public IEnumerable<(ProjectKey Project, Currency Currency)> ProjectsIn(LedgerView view) =>
        from loans in _paidOut
        where loans.Value > 0 && view.Shows(loans.Key.Branch)
        select (loans.Key.Project, loans.Key.Currency);

    /// <summary>The offset up to which a later reading books events in the same way; null if there is none.</summary>
    public long? ValidUntil(BookingCalendar calendar, long offset) =>
        offset >= Offset && calendar.AgreesUntil(Closings, _table) is { } agreed ? Math.Min(agreed, Offset) : null;

    /// <summary>The loans that count differently in a later reading; null if all must be counted again.</summary>
    public List<LoanKey>? ChangedIn(PastLoans loans, CapitalAccruals capital)
    {
        var basis = capital.Basis;
        var knowsFunds = _lastEventOn.Keys.All(project => basis.TryGetValue(project, out var days)
            ? FundsOn(project, days) is not null
            : !_sharingDays.ContainsKey(project));
        return knowsFunds && ValidUntil(loans.Calendar, loans.Offset) is { } valid ? loans.ChangedAfter(valid) : null;
    }

    public bool HasBasisOf(CapitalAccruals capital) => capital.Basis is var basis && basis.Count == _sharingDays.Count
        && basis.All(project => _sharingDays.GetValueOrDefault(project.Key)?.SequenceEqual(project.Value) == true);

    /// <summary>Their funds on a project's days of sharing.</summary>
    /// <returns>Null if it had no investors, or if one of them still changed after a day that is new.</returns>
    public LoanFunds[]? FundsOn(ProjectKey project, IReadOnlyList<DateOnly> days)
    {
        if (!_lastEventOn.TryGetValue(project, out var lastOn))
            return new LoanFunds[days.Count];
        if (!_sharingDays.TryGetValue(project, out var known) || days.Except(known).Any(day => day < lastOn))
            return null;
        var final = _yearly.FinalFundsOf(project);
        return [.. days.Select(day => known.Contains(day) ? _yearly.Shares.GetValueOrDefault((project, day)) : final)];
    }

    /// <summary>Goes on to a later reading, and makes the loans of <see cref="ChangedIn"/> active.</summary>
    public void CatchUp(
        List<LoanKey> changed, PastLoans loans, CapitalAccruals capital, CancellationToken stop,
        Action<PastLoan>? takenOut = null)
    {
        foreach (var (project, days) in capital.Basis)
            foreach (var (day, funds) in days.Zip(FundsOn(project, days)!))
                _yearly.Shares[(project, day)] = funds;
        _sharingDays = capital.Basis;
        foreach (var loan in loans.AsCountedIn(this, changed.Where(key => !ActiveKeys.Contains(key)), stop))
        {
            Add(loan, loans, capital, sign: -1);
            takenOut?.Invoke(loan);
        }
        ActiveKeys.UnionWith(changed);
        Offset = loans.Offset;
        Closings = loans.Calendar.Closings;
    }

    /// <summary>Takes a loan to <see cref="Before"/> or further, and adds it; with the sign -1 takes it out.</summary>
    public void Add(PastLoan loan, PastLoans loans, CapitalAccruals capital, int sign)
    {
        var portfolio = new PortfolioPostings(loans.Calendar, Before, Before) { Capital = capital };
        foreach (var posting in portfolio.ByYear(loan, loans.WaysOf(loan.State.Key)))
            Add(posting, sign);
        _yearly.Add(portfolio.Sums, sign);
        foreach (var back in OtherPostings.TakenBackIn(loan))
            _takenBack[back] = _takenBack.GetValueOrDefault(back) + sign;
        if (loan.On < Before)
            loan.GoTo(Before);
        if (loan.State is not { Status: not null, Application.ProjectKey: var project } state)
            return;
        if (state.Account is { Currency: var currency })
        {
            var key = (project, currency, state.Branch);
            _paidOut[key] = _paidOut.GetValueOrDefault(key) + sign;
        }
        if (loan.Events[^1].On > _lastEventOn.GetValueOrDefault(project))
            _lastEventOn[project] = loan.Events[^1].On;
    }

    /// <summary>Adds what the postings of no single loan depend on.</summary>
    public void AddTo(PortfolioPostings portfolio, OtherPostings others)
    {
        portfolio.AddEnded(_yearly);
        others.Note(_takenBack.Where(back => back.Value > 0).Select(back => back.Key));
    }

    /// <summary>Adds their own postings to the opening balances.</summary>
    public void AddTo(TrialBalance balance, LedgerView view, DateOnly? retainedUntil)
    {
        foreach (var (key, sums) in _balances)
            if (key.View.IsCashBasis == view.IsCashBasis && key.IsRetained == (key.Year <= retainedUntil?.Year))
                balance.Add(sums, sign: 1);
    }

    // Views and retained earnings join lines within a posting, so none of these sums follows from another.
    private void Add(Posting posting, int sign)
    {
        foreach (var view in LedgerView.All)
            foreach (var isRetained in (ReadOnlySpan<bool>)[false, true])
            {
                var key = (view, posting.On.Year, isRetained);
                if (!_balances.TryGetValue(key, out var balance))
                    _balances[key] = balance = new(from: DateOnly.MaxValue);
                balance.Add(view.Of(posting), isRetained ? posting.On : null, sign);
            }
    }
}
