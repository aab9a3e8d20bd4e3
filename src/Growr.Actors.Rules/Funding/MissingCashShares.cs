using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>
/// Projects keep their cash in the same bank account and the same bags, so money that is stolen or spent belongs to
/// none of them in particular. The <i>shortfall</i> is what is gone beyond the office's own money. Each day's rise is
/// shared by the cash that the projects had at the end of that day, and each fall by what they have borne.
/// </summary>
public static class MissingCashShares
{
    // Sharing by today's cash would move an old theft to each new project. Within a project, own capital bears the loss
    // before junior contracts, or a lender could pay its costs with a partner's money.

    /// <param name="Account">The project's.</param>
    /// <param name="Payments">What its loans have brought, and below zero taken, by value date.</param>
    public sealed record Project(FundingView Account, IEnumerable<DatedAmount> Payments);

    public static MissingCash MissingOrNone(this FundingView account) =>
        account.Missing ?? MissingCash.None(account.Currency);

    /// <param name="projects">All of one currency; at least one.</param>
    /// <param name="shortfall">Its changes.</param>
    /// <param name="firstOpenOn">Earlier shares stay, and what has changed about their days counts on this one.</param>
    /// <returns>The missing cash of each project.</returns>
    public static List<MissingCash> Of(List<Project> projects, IEnumerable<DatedAmount> shortfall, DateOnly firstOpenOn)
    {
        var tallies = projects.ConvertAll(project => new Tally(project, firstOpenOn));
        var changes = ByOpenDay(shortfall, firstOpenOn);
        var unshared = -Sum(tallies.Select(tally => tally.Borne));
        var days = changes.Select(day => day.Key).Union(tallies.SelectMany(tally => tally.Days)).Union([firstOpenOn]);
        foreach (var day in days.Order())
        {
            tallies.ForEach(tally => tally.GoTo(day));
            unshared = Sum(changes[day].Append(unshared));
            if (unshared.IsZero)
                continue;
            var parts = PartsOf(unshared, tallies);
            foreach (var (tally, part) in tallies.Zip(parts))
                tally.Bear(day, part);
            unshared -= Sum(parts);
        }
        var overdrawn = Sum(tallies.Select(tally => AtLeastZero(-tally.CashToday)));
        var used = SplitUpTo(overdrawn, tallies.ConvertAll(tally => tally.CashToday));
        return [.. tallies.Zip(used, (tally, part) => new MissingCash([.. tally.Shares], part))];
    }

    // What exceeds all cash is shared by capital. Without capital, it waits for the first project that gets some.
    private static List<Money> PartsOf(Money change, List<Tally> tallies)
    {
        if (change.IsNegative)
            return [.. Split(-change, tallies.Select(tally => tally.Borne)).Select(part => -part)];
        var byCash = SplitUpTo(change, tallies.ConvertAll(tally => tally.Cash));
        var byCapital = Split(change - Sum(byCash), tallies.Select(tally => tally.Capital - tally.Borne));
        return [.. byCash.Zip(byCapital, (first, rest) => first + rest)];
    }

    private static ImmutableArray<Money> SplitUpTo(Money amount, List<Money> limits) =>
        Split(Money.Min(amount, Sum(limits.Select(AtLeastZero))), limits);

    private static ImmutableArray<Money> Split(Money amount, IEnumerable<Money> weights) =>
        FairShares.Of(amount, [.. weights.Select(weight => (weight, Money.Zero(amount.Currency)))]);

    private static ILookup<DateOnly, Money> ByOpenDay(IEnumerable<DatedAmount> changes, DateOnly firstOpenOn) =>
        changes.ToLookup(change => change.On < firstOpenOn ? firstOpenOn : change.On, change => change.Amount);

    private static Money AtLeastZero(Money amount) => Money.Max(amount, Money.Zero(amount.Currency));

    private static Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate((sum, amount) => sum + amount);

    /// <summary>One project, followed from day to day.</summary>
    private sealed class Tally
    {
        private readonly FundingView _account;
        private readonly ILookup<DateOnly, Money> _entries, _payments;
        private Money _fromLoans;

        public Tally(Project project, DateOnly firstOpenOn)
        {
            _account = project.Account;
            var entries =
                from row in _account.Rows.Where(InvestorClaim.Counts).Select(entry => entry.Row)
                let amount = row.PaymentType == FundingDirection.Incoming ? row.Amount : -row.Amount
                select new DatedAmount(InvestorClaim.DayOf(row), amount);
            _entries = ByOpenDay(entries, firstOpenOn);
            _payments = ByOpenDay(project.Payments, firstOpenOn);
            _fromLoans = Capital = Money.Zero(_account.Currency);
            Shares = [.. _account.MissingOrNone().Changes.Where(change => change.On < firstOpenOn)];
            Borne = Shares.Aggregate(Money.Zero(_account.Currency), (sum, share) => sum + share.Amount);
        }

        public List<DatedAmount> Shares { get; }

        public Money Borne { get; private set; }

        public Money Capital { get; private set; }

        public Money Cash => Capital + _fromLoans - Borne;

        public Money CashToday => RepaymentPlan.BookedCashOf(_account) + _account.Reserved - Borne;

        public IEnumerable<DateOnly> Days => _entries.Concat(_payments).Select(day => day.Key);

        public void GoTo(DateOnly day)
        {
            Capital = Sum(_entries[day].Append(Capital));
            _fromLoans = Sum(_payments[day].Append(_fromLoans));
        }

        public void Bear(DateOnly day, Money share)
        {
            if (!share.IsZero)
                Shares.Add(new(day, share));
            Borne += share;
        }
    }
}
