using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>
/// Projects keep their cash in the same bank account and the same bags, so money that is stolen or spent belongs to
/// none of them in particular. The <i>shortfall</i> is what is gone beyond the office's own money. Each day's rise is
/// shared by the cash that the projects had at the end of that day, and each fall by what they have borne. What a
/// project's own capital cannot bear moves to other projects, as soon as the organization's own cash is free there.
/// </summary>
public static class MissingCashShares
{
    // Sharing by today's cash would move an old theft to each new project. Within a project, own capital bears the loss
    // before junior contracts, or a lender could pay its costs with a partner's money.

    /// <param name="Account">The project's.</param>
    /// <param name="Payments">What its loans have brought, and below zero taken, by value date.</param>
    public sealed record Project(FundingView Account, IEnumerable<DatedAmount> Payments)
    {
        /// <summary>Null for a project that has had no investors.</summary>
        public InvestorStakes? Stakes { get; init; }
    }

    public static MissingCash MissingOrNone(this FundingView account) =>
        account.Missing ?? MissingCash.None(account.Currency);

    /// <summary>The capital that is not lent, less the missing cash that income does not cover.</summary>
    public static Money FreeToLend(this FundingView account) =>
        FreeToLend(account.Available, account.Income, account.Missing);

    internal static Money FreeToLend(Money capital, Money income, MissingCash? missing) =>
        AtLeastZero(Money.Min(capital, capital + income - (missing?.Total() ?? Money.Zero(capital.Currency))));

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
            if (!unshared.IsZero)
                unshared -= Bear(tallies, day, PartsOf(unshared, tallies));
            Repay(tallies, day);
            NoteUses(tallies, day);
        }
        DateOnly? owedFrom = projects.Exists(project => project.Stakes is not null) ? firstOpenOn : null;
        var overdrawn = Sum(tallies.Select(tally => AtLeastZero(-tally.CashToday)));
        var usedToday = UsedByOthers(overdrawn, tallies, tally => tally.CashToday);
        return [.. tallies.Zip(usedToday, (tally, used) => tally.Result(used, owedFrom))];
    }

    /// <summary>
    /// Says how much of each share has paid costs. A shortage stays with the projects that had the cash on its day, as
    /// far as they still bear anything.
    /// </summary>
    /// <param name="projects">As for <see cref="Of"/>.</param>
    /// <param name="shares">What that has returned.</param>
    /// <param name="shortages">The changes of the money that was stolen or lost, and not made good.</param>
    public static List<MissingCash> WithCosts(
        List<Project> projects, List<MissingCash> shares, IEnumerable<DatedAmount> shortages)
    {
        var untouched = projects.ConvertAll(one => one with { Account = one.Account with { Missing = null } });
        var byDay = Of(untouched, shortages, DateOnly.MinValue).ConvertAll(share => share.Lost());
        var stolen = Sum(byDay);
        var unexplained = shares.Zip(byDay, (share, shortage) => AtLeastZero(share.Lost() - shortage)).ToList();
        var placed = Sum(shares.Zip(unexplained, (share, rest) => share.Lost() - rest));
        var costs = unexplained.Zip(SplitUpTo(AtLeastZero(stolen - placed), unexplained), (rest, more) => rest - more);
        // Cash that other projects have used may stand in for any shortage.
        var withUsed = shares.Zip(costs, (share, own) => own + AtLeastZero(share.UsedByOthers - stolen));
        return [.. shares.Zip(withUsed, (share, all) => share with { Costs = all.IsPositive ? all : null })];
    }

    private static Money Bear(List<Tally> tallies, DateOnly day, IReadOnlyList<Money> parts)
    {
        foreach (var (tally, part) in tallies.Zip(parts))
            tally.Bear(day, part);
        return Sum(parts);
    }

    /// <summary>Moves what investors have covered to the organization's own cash in other projects.</summary>
    private static void Repay(List<Tally> tallies, DateOnly day)
    {
        var owed = tallies.ConvertAll(tally => tally.CoveredByInvestors);
        if (!owed.Exists(amount => amount.IsPositive))
            return;
        var taken = SplitUpTo(Sum(owed), tallies.ConvertAll(tally => tally.OwnPartOf(tally.Cash)));
        Bear(tallies, day, [.. taken.Zip(Split(Sum(taken), owed), (more, less) => more - less)]);
    }

    // A bounce or a late entry of capital can overdraw a past day too, but that is not a cost.
    private static void NoteUses(List<Tally> tallies, DateOnly day)
    {
        var overdrawn = Sum(tallies.Select(tally => AtLeastZero(Money.Min(-tally.Cash, tally.Borne))));
        foreach (var (tally, used) in tallies.Zip(UsedByOthers(overdrawn, tallies, one => one.Cash)))
            tally.NoteUsed(day, used);
    }

    private static List<Money> UsedByOthers(Money overdrawn, List<Tally> tallies, Func<Tally, Money> cashOf)
    {
        if (overdrawn.IsZero)
            return tallies.ConvertAll(_ => overdrawn);
        var own = SplitUpTo(overdrawn, tallies.ConvertAll(tally => tally.OwnPartOf(cashOf(tally))));
        var rest = SplitUpTo(overdrawn - Sum(own), [.. tallies.Zip(own, (tally, used) => cashOf(tally) - used)]);
        return [.. own.Zip(rest, (first, second) => first + second)];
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
        changes.ToLookup(change => OpenDay(change.On, firstOpenOn), change => change.Amount);

    private static DateOnly OpenDay(DateOnly day, DateOnly firstOpenOn) => day < firstOpenOn ? firstOpenOn : day;

    private static Money AtLeastZero(Money amount) => Money.Max(amount, Money.Zero(amount.Currency));

    private static Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate((sum, amount) => sum + amount);

    /// <summary>One project, followed from day to day.</summary>
    private sealed class Tally
    {
        private readonly FundingView _account;
        private readonly InvestorStakes? _stakes;
        private readonly ILookup<DateOnly, FundingRow> _entries;
        private readonly ILookup<DateOnly, Money> _payments;
        private readonly DateOnly _lastOfInvestorsOn;
        private readonly List<DatedAmount> _shares;
        private readonly List<DatedAmount> _uses;
        private Money _fromLoans, _own, _invested, _used;
        private bool _hadInvestors, _hadSenior, _hasInvestors;

        public Tally(Project project, DateOnly firstOpenOn)
        {
            _account = project.Account;
            _stakes = project.Stakes;
            _entries = _account.Rows.Where(InvestorClaim.Counts).Select(entry => entry.Row)
                .ToLookup(row => OpenDay(InvestorClaim.DayOf(row), firstOpenOn));
            _payments = ByOpenDay(project.Payments, firstOpenOn);
            _lastOfInvestorsOn = InvestorStakes.EntriesOf(_account).Select(InvestorClaim.DayOf).DefaultIfEmpty().Max();
            _fromLoans = _own = _invested = Capital = None;
            _shares = [.. _account.MissingOrNone().Changes.Where(change => change.On < firstOpenOn)];
            Borne = _shares.Aggregate(None, (sum, share) => sum + share.Amount);
            _uses = [.. (_account.Missing?.Uses ?? []).Where(use => use.On < firstOpenOn)];
            _used = _uses.Aggregate(None, (sum, use) => sum + use.Amount);
        }

        public Money Borne { get; private set; }

        public Money Capital { get; private set; }

        public Money Cash => Capital + _fromLoans - Borne;

        public Money CashToday => RepaymentPlan.BookedCashOf(_account) + _account.Reserved - Borne;

        public IEnumerable<DateOnly> Days => _entries.Select(day => day.Key).Concat(_payments.Select(day => day.Key));

        /// <summary>What the project has borne beyond its own capital, while it has investors.</summary>
        public Money CoveredByInvestors => _hasInvestors ? AtLeastZero(Borne - OwnCapital) : None;

        private Money OwnCapital => AtLeastZero(_own - _stakes!.OwnLoss);

        private Money None => Money.Zero(_account.Currency);

        /// <summary>
        /// The part of its cash that no investor has a claim on. Senior contracts promise their cover, and that their
        /// project bears only its share by cash.
        /// </summary>
        public Money OwnPartOf(Money cash) =>
            !_hasInvestors ? cash : _hadSenior ? None : Money.Min(OwnCapital - Borne, cash - _invested);

        public void GoTo(DateOnly day)
        {
            foreach (var row in _entries[day])
                Take(row);
            _fromLoans = Sum(_payments[day].Append(_fromLoans));
            _hasInvestors = _hadInvestors && _stakes is { } stakes && (stakes.AreOwed || day < _lastOfInvestorsOn);
        }

        public void Bear(DateOnly day, Money share)
        {
            _shares.Add(new(day, share));
            Borne += share;
        }

        /// <summary>Notes all of its cash that other projects are using at the end of a day.</summary>
        public void NoteUsed(DateOnly day, Money used)
        {
            if (_stakes is not null && used != _used)
                _uses.Add(new(day, used - _used));
            _used = used;
        }

        public MissingCash Result(Money usedByOthers, DateOnly? owedFrom)
        {
            var missing = new MissingCash([], usedByOthers).Plus(_shares).PlusUses(_uses);
            var isAnyMissing = !missing.Changes.IsEmpty || missing.Uses is not null || usedByOthers.IsPositive;
            return missing with { OwedFrom = _account.Missing?.OwedFrom ?? (isAnyMissing ? owedFrom : null) };
        }

        private void Take(FundingRow row)
        {
            var amount = row.PaymentType == FundingDirection.Incoming ? row.Amount : -row.Amount;
            Capital += amount;
            if (row.Kind != FundingKind.Principal || row.OfImportedLoans)
                return;
            if (row.IsOwn())
                _own += amount;
            else
                _invested += amount;
            _hadInvestors |= !row.IsOwn();
            _hadSenior |= row.Tranche == Tranche.Senior;
        }
    }
}
