using Growr.Actors.Accounting;

namespace Growr.Features.Accounting;

/// <summary>Adds postings up by account, for a period that begins on a day.</summary>
internal sealed class TrialBalance(DateOnly from)
{
    private readonly Dictionary<(LedgerAccount Account, Currency Currency), Sum> _sums = [];

    /// <param name="posting">Of any day up to the end of the period.</param>
    /// <param name="retainedUntil">Income and expenses up to this day count as retained earnings.</param>
    /// <param name="sign">With -1, it takes the posting out.</param>
    public void Add(Posting posting, DateOnly? retainedUntil, int sign = 1)
    {
        if (posting.On <= retainedUntil)
            posting = posting.Moved(account =>
                account.Number < LedgerAccount.Interest.Number ? account : LedgerAccount.Retained);
        foreach (var (account, amount) in posting.Lines)
            Add((account, amount.Currency), sign, posting.On < from ? new(1, Opening: amount.MinorUnits)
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
    public List<AccountBalance> Accounts() =>
    [
        .. _sums.Where(one => one.Value.Lines > 0).Select(one => one.Value.Of(one.Key.Account, one.Key.Currency))
            .OrderBy(one => one.Account).ThenBy(one => one.Opening.Currency.Code, StringComparer.Ordinal),
    ];

    private void Add((LedgerAccount, Currency) key, int sign, Sum more)
    {
        var sum = _sums.GetValueOrDefault(key);
        _sums[key] = checked(new(sum.Lines + sign * more.Lines, sum.Opening + sign * more.Opening,
            sum.Debit + sign * more.Debit, sum.Credit + sign * more.Credit));
    }

    /// <summary>The number of lines, and their amounts in minor units.</summary>
    private readonly record struct Sum(int Lines, long Opening = 0, long Debit = 0, long Credit = 0)
    {
        public AccountBalance Of(LedgerAccount account, Currency currency) => new(
            account.Number, account.Name, new(Opening, currency), new(Debit, currency), new(Credit, currency),
            new(checked(Opening + Debit - Credit), currency));
    }
}
