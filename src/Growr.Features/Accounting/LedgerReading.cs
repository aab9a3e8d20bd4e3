using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>The journal of an organization at one moment. For one thread.</summary>
internal sealed record LedgerReading(PastLoans Loans, OtherPostings Others, PastCapital Capital)
{
    public LedgerView View { get; init; }

    /// <summary>All postings up to the end of a period, not sorted.</summary>
    /// <param name="from">Its first day.</param>
    /// <param name="until">Its last day.</param>
    /// <param name="see">Gets each loan as it stood on that day.</param>
    /// <param name="stop">Ends the reading.</param>
    public IEnumerable<PlacedPosting> Postings(
        DateOnly from, DateOnly until, Action<PastLoan>? see, CancellationToken stop)
    {
        return All().Select(one => one with { Posting = View.Of(one.Posting) })
            .Where(one => one.Posting.On <= until && !one.Posting.Lines.IsEmpty);

        IEnumerable<PlacedPosting> All()
        {
            var portfolio = new PortfolioPostings(Loans.Calendar, from, until) { Capital = Capital.Accruals() };
            foreach (var loan in Loans.All(stop))
            {
                foreach (var posting in portfolio.Of(loan, Loans.WaysOf(loan.State.Key)))
                    yield return PlacedPosting.Of(posting);
                Others.Note(loan);
                see?.Invoke(loan);
            }
            foreach (var other in Others.Closed.Concat(Others.Open()))
            {
                if (Capital.IsOwn(other.Posting))
                    portfolio.Capital.NoteOwn(other.Posting);
                portfolio.Capital.NoteDeposits(other.Posting);
                yield return other;
            }
            foreach (var posting in portfolio.Valuations())
                yield return new(posting, $"4 {posting.Document}");
        }
    }

    /// <summary>The trial balance of a period.</summary>
    /// <inheritdoc cref="Postings"/>
    public List<AccountBalance> Balances(DateOnly from, DateOnly until, Action<PastLoan>? see, CancellationToken stop)
    {
        var sums = new Dictionary<(LedgerAccount Account, Currency), (Money Opening, Money Debit, Money Credit)>();
        foreach (var (posting, _) in Postings(from, until, see, stop))
            foreach (var (account, amount) in posting.Lines)
            {
                var (key, none) = ((account, amount.Currency), Money.Zero(amount.Currency));
                var sum = sums.TryGetValue(key, out var known) ? known : (Opening: none, Debit: none, Credit: none);
                sums[key] = posting.On < from ? sum with { Opening = sum.Opening + amount }
                    : amount.IsPositive ? sum with { Debit = sum.Debit + amount }
                    : sum with { Credit = sum.Credit - amount };
            }
        return
        [
            .. sums.Select(one => new AccountBalance(
                    one.Key.Account.Number, one.Key.Account.Name, one.Value.Opening, one.Value.Debit, one.Value.Credit,
                    one.Value.Opening + one.Value.Debit - one.Value.Credit))
                .OrderBy(one => one.Account).ThenBy(one => one.Opening.Currency.Code, StringComparer.Ordinal),
        ];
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
/// <param name="Opening">The balance before the period; a debit is above zero.</param>
/// <param name="Debit">Debits of the period.</param>
/// <param name="Credit">Credits of the period.</param>
/// <param name="Closing">The balance after the period; a debit is above zero.</param>
internal sealed record AccountBalance(
    int Account, string Name, Money Opening, Money Debit, Money Credit, Money Closing);
