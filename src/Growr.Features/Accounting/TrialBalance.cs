using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>Adds postings up by branch and account, for a period that begins on a day.</summary>
internal sealed class TrialBalance(DateOnly from)
{
    private readonly Dictionary<(int Branch, LedgerAccount Account, Currency Currency), Sum> _sums = [];

    /// <param name="posting">Of any day up to the end of the period.</param>
    /// <param name="retainedUntil">Income and expenses up to this day count as retained earnings.</param>
    /// <param name="sign">With -1, it takes the posting out.</param>
    public void Add(Posting posting, DateOnly? retainedUntil, int sign = 1)
    {
        if (posting.On <= retainedUntil)
            posting = posting.Moved(account =>
                account.Number < LedgerAccount.Interest.Number ? account : LedgerAccount.Retained);
        foreach (var (account, amount) in posting.Lines)
            Add((posting.Branch, account, amount.Currency), sign,
                posting.On < from ? new(1, Opening: amount.MinorUnits)
                : amount.IsPositive ? new(1, Debit: amount.MinorUnits)
                : new(1, Credit: -amount.MinorUnits));
    }

    /// <summary>Adds the sums of other postings, or with the sign -1 takes them out.</summary>
    public void Add(TrialBalance other, int sign)
    {
        foreach (var (key, sum) in other._sums)
            Add(key, sign, sum);
    }

    /// <summary>The accounts that have postings, by number and currency.</summary>
    /// <param name="branch">Null for all branches together.</param>
    public List<AccountBalance> Accounts(int? branch) =>
    [
        .. _sums.Where(one => one.Value.Lines > 0 && one.Key.Branch == (branch ?? one.Key.Branch))
            .AggregateBy(one => (one.Key.Account, one.Key.Currency), default(Sum), (sum, one) => sum.Plus(one.Value, 1))
            .Select(one => one.Value.Of(one.Key.Account, one.Key.Currency))
            .OrderBy(one => one.Account).ThenBy(one => one.Opening.Currency.Code, StringComparer.Ordinal),
    ];

    private void Add((int, LedgerAccount, Currency) key, int sign, Sum more) =>
        _sums[key] = _sums.GetValueOrDefault(key).Plus(more, sign);

    /// <summary>The number of lines, and their amounts in minor units.</summary>
    private readonly record struct Sum(int Lines, long Opening = 0, long Debit = 0, long Credit = 0)
    {
        public Sum Plus(Sum more, int sign) => checked(new(Lines + sign * more.Lines, Opening + sign * more.Opening,
            Debit + sign * more.Debit, Credit + sign * more.Credit));

        public AccountBalance Of(LedgerAccount account, Currency currency) => new(
            account.Number, account.Name, new(Opening, currency), new(Debit, currency), new(Credit, currency),
            new(checked(Opening + Debit - Credit), currency));
    }
}
