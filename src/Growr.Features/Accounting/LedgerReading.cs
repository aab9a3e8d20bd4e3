using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>The journal of an organization at one moment. For one thread.</summary>
internal sealed record LedgerReading(PastLoans Loans, OtherPostings Others, PastCapital Capital)
{
    public LedgerView View { get; init; }

    /// <summary>The same for periods after some loans have ended, with their sums if these still fit.</summary>
    public LedgerReading Without(EndedLoans ended, CancellationToken stop)
    {
        var capital = Capital.Accruals();
        if (ended.ChangedIn(Loans, capital) is not { } changed)
            return this;
        ended.CatchUp(changed, Loans, capital, stop);
        return this with { Loans = Loans.Without(ended) };
    }

    /// <summary>All postings up to the end of a period, not sorted, but for those of loans left out.</summary>
    /// <param name="from">Its first day.</param>
    /// <param name="until">Its last day.</param>
    /// <param name="stop">Ends the reading.</param>
    public IEnumerable<PlacedPosting> Postings(DateOnly from, DateOnly until, CancellationToken stop)
    {
        return All().Where(one => View.Shows(one.Posting.Branch))
            .Select(one => one with { Posting = View.Of(one.Posting) })
            .Where(one => one.Posting.On <= until && !one.Posting.Lines.IsEmpty);

        IEnumerable<PlacedPosting> All()
        {
            var portfolio = new PortfolioPostings(Loans.Calendar, from, until)
            {
                Capital = Capital.Accruals(),
                RetainedUntil = Loans.Calendar.RetainedUntil(from),
            };
            foreach (var loan in Loans.All(stop))
            {
                foreach (var posting in portfolio.Of(loan, Loans.WaysOf(loan.State.Key)))
                    yield return PlacedPosting.Of(posting);
                Others.Note(OtherPostings.TakenBackIn(loan));
            }
            Loans.Ended?.AddTo(portfolio, Others);
            foreach (var one in AfterLoans(portfolio))
                yield return one;
        }
    }

    /// <summary>The postings of no single loan, once all loans are in the portfolio and noted.</summary>
    public IEnumerable<PlacedPosting> AfterLoans(PortfolioPostings portfolio)
    {
        foreach (var other in Others.Closed.Concat(Others.Open))
        {
            if (Capital.IsOwn(other.Posting))
                portfolio.Capital!.NoteOwn(other.Posting);
            portfolio.Capital!.NoteDeposits(other.Posting);
            yield return other;
        }
        foreach (var posting in portfolio.Valuations())
            yield return new(posting, $"4 {posting.Document}");
    }

    /// <summary>The trial balance of a period.</summary>
    /// <inheritdoc cref="Postings"/>
    public List<AccountBalance> Balances(DateOnly from, DateOnly until, CancellationToken stop)
    {
        var balance = new TrialBalance(from);
        var retainedUntil = Loans.Calendar.RetainedUntil(from);
        foreach (var (posting, _) in Postings(from, until, stop))
            balance.Add(posting, retainedUntil);
        Loans.Ended?.AddTo(balance, View, retainedUntil);
        return balance.Accounts(View.Branch);
    }
}

/// <summary>A posting, and a text by which it sorts within its day.</summary>
internal sealed record PlacedPosting(Posting Posting, string Place)
{
    public static PlacedPosting Of(Posting posting) => new(posting, $"2 {posting.Document}");
}

/// <summary>An account of the journal over a period.</summary>
/// <param name="Account">Its number: from 1000 assets, 2000 liabilities, 3000 equity, 4000 income, 5000
/// expenses.</param>
/// <param name="Name">Its name, in English.</param>
/// <param name="Opening">The balance before the period; a debit is above zero. Income and expenses of earlier years
/// are in account 3200.</param>
/// <param name="Debit">Debits of the period.</param>
/// <param name="Credit">Credits of the period.</param>
/// <param name="Closing">The balance after the period; a debit is above zero.</param>
internal sealed record AccountBalance(
    int Account, string Name, Money Opening, Money Debit, Money Credit, Money Closing);
