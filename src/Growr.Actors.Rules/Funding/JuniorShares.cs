using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>
/// What each junior claim is worth when profit and loss go by time. At the end of each day on which junior capital
/// comes or goes, the change of the <see cref="JuniorResult"/> is shared among those who were there before that day.
/// Lost and spent cash falls on the organization's own capital first, because contracts give investors no such cost.
/// </summary>
internal sealed class JuniorShares
{
    private readonly List<InvestorClaim> _claims;
    private readonly Money _none;
    private readonly Money[] _lostCash;
    private readonly bool _isCashOwed;
    private Money[] _worth = [];
    private Money? _lost;

    private JuniorShares(List<InvestorClaim> claims, Money none, bool isCashOwed)
    {
        _claims = claims.ConvertAll(claim => new InvestorClaim(claim.Source, claim.IntentId, none));
        _none = none;
        _isCashOwed = isCashOwed;
        _lostCash = [.. claims.Select(_ => none)];
    }

    /// <summary>Marks a new entry, if it is junior capital of a project that shares by time.</summary>
    public static FundingRow Mark(FundingRow row, LoanSums? loans) =>
        row with { SharesByTime = IsJunior(row) && loans is { SharesByTime: true } };

    /// <summary>The days that <see cref="LoanSums.Past"/> must have; none unless the project shares by time.</summary>
    public static List<DateOnly> DaysOf(FundingView account) =>
    [
        .. account.Rows.Select(one => one.Row).Where(row => IsJunior(row) && row.Reverts is null)
            .GroupBy(InvestorClaim.DayOf).OrderBy(day => day.Key)
            .SkipWhile(day => !day.Any(row => row.SharesByTime)).Select(day => day.Key),
    ];

    /// <param name="account">The project's.</param>
    /// <param name="claims">Its junior claims, with that of imported loans last.</param>
    /// <param name="whole">What they are worth together now.</param>
    /// <param name="lostCash">What lost and spent cash has taken off that.</param>
    /// <param name="loans">Its loans.</param>
    /// <returns>Each claim's worth, and the lost cash that it bears. Null for a project that neither shares by time
    /// nor has a contract to spare.</returns>
    public static (Money[] Worth, Money[] LostCash)? Of(
        FundingView account, List<InvestorClaim> claims, Money whole, Money lostCash, LoanSums? loans)
    {
        var sparesContract = lostCash.IsPositive && claims.Exists(claim => claim.IntentId is not null);
        if (loans is null || (loans.Past is null && !sparesContract)) return null;
        var days = claims.SelectMany((claim, at) => claim.Entries.Where(IsJunior).Select(row => (At: at, Row: row)))
            .OrderBy(one => one.Row.PaymentType).GroupBy(one => InvestorClaim.DayOf(one.Row)).OrderBy(day => day.Key);
        var imported = Money.Zero(whole.Currency);
        var shares = new JuniorShares(claims, Money.Zero(whole.Currency), account.MissingOrNone().IsOwedOn(loans.On));
        foreach (var day in days)
        {
            if (loans.Past is { } past && (shares._lost is not null || day.Any(one => one.Row.SharesByTime)))
            {
                // Only a refund that is not entered yet can lack its day. It takes the next one that is known.
                var (then, sums) = past.FirstOrDefault(one => one.On >= day.Key)?.Rewind(account)
                    ?? (account, loans with { Past = null });
                var result = JuniorResult.Of(then, sums);
                shares.Import(result.ImportedBack - imported);
                imported = result.ImportedBack;
                var withAllCash = then.Missing is null ? result : JuniorResult.Of(then with { Missing = null }, sums);
                shares.Revalue(result.Profit + shares.PaidIn, result.Lost, withAllCash.Profit - result.Profit);
            }
            foreach (var (at, row) in day)
                shares.Take(at, row);
            shares.RepayContracts();
        }
        if (shares._lost is null && !sparesContract) return null;
        shares.Import(claims[^1].Principal - shares._claims[^1].Principal);
        shares.Revalue(whole, loans.Lost - loans.DepositsUsed, lostCash);
        return (shares._worth, shares._lostCash);
    }

    private static bool IsJunior(FundingRow row) => row is { Tranche: Tranche.Junior, Kind: not FundingKind.Donation };

    private Money PaidIn => Sum(_claims.Select(claim => claim.Principal - claim.YieldPaid));

    private void Import(Money principal)
    {
        _claims[^1].Move(principal, default);
        Add(_claims.Count - 1, principal);
    }

    private void Take(int at, FundingRow row)
    {
        _claims[at].Take(row, default, _claims);
        Add(at, row.PaymentType == FundingDirection.Incoming ? row.Amount : -row.Amount);
    }

    private void Add(int at, Money amount)
    {
        if (_lost is null) return;
        var worth = _worth[at] + amount;
        _worth[at] = Money.Max(_none, worth);
        // An investor who was repaid from the organization's other money is not owed that again.
        if (_isCashOwed && worth.IsNegative && _claims[at].IntentId is not null)
            _lostCash[at] = Money.Max(_none, _lostCash[at] + worth);
    }

    private void Revalue(Money whole, Money lost, Money lostCash)
    {
        ShareResult(whole + lostCash - Sum(_lostCash), lost);
        var change = Sum(_worth) - Money.Max(whole, _none);
        // Own capital is the first to lose cash, and the last to get it back.
        foreach (var isOwn in (bool[])[change.IsPositive, !change.IsPositive])
            change -= Bear(change, isOwn);
        RepayContracts();
    }

    /// <summary>Own capital that has come since, and its profit, take over the lost cash that contracts bear.</summary>
    private void RepayContracts()
    {
        var owed = Sum(_lostCash.Where((_, at) => _claims[at].IntentId is not null));
        if (_isCashOwed && owed.IsPositive)
            Bear(-Bear(owed, isOwn: true), isOwn: false);
    }

    /// <returns>The part of a change of lost cash that own capital, or else the contracts, could take.</returns>
    private Money Bear(Money change, bool isOwn)
    {
        var limits = (change.IsPositive ? _worth : _lostCash)
            .Select((limit, at) => _claims[at].IntentId is null == isOwn ? limit : _none).ToList();
        var amount = Money.Min(Money.Max(change, -change), Sum(limits));
        var parts = FairShares.Of(amount, limits.ConvertAll(limit => (limit, _none)))
            .Select(part => change.IsPositive ? part : -part).ToList();
        foreach (var (at, part) in parts.Index())
        {
            _worth[at] -= part;
            _lostCash[at] += part;
        }
        return Sum(parts);
    }

    private void ShareResult(Money whole, Money lost)
    {
        whole = Money.Max(whole, _none);
        if (_lost is not { } before)
        {
            // Until the first result, the claims are shared as in a project that has none.
            _worth = [.. _claims.Select(claim => Money.Max(_none, claim.Principal))];
            Gain(FairShares.Of(Gained(), _claims.ConvertAll(claim => (claim.Given, claim.YieldPaid))));
        }
        else
        {
            // A recovery first goes to those who have lost capital.
            var lacks = _claims.Zip(_worth, (claim, worth) => Money.Max(_none, claim.Principal - worth)).ToList();
            Gain(Money.Min(Money.Min(Gained(), Sum(lacks)), Money.Max(_none, before - lost)), lacks);
            Gain(Gained(), Sum(_worth).IsPositive ? _worth : _claims.Select(claim => claim.Given));
        }
        // Nobody escapes a loss by having been paid before the others.
        if (whole < Sum(_worth))
            _worth = [.. FairShares.Of(whole, [.. _claims.Zip(_worth, (one, has) => (has + one.Ahead, one.Ahead))])];
        _lost = lost;

        Money Gained() => Money.Max(_none, whole - Sum(_worth));
    }

    private void Gain(Money amount, IEnumerable<Money> weights) =>
        Gain(FairShares.Of(amount, [.. weights.Select(weight => (weight, _none))]));

    private void Gain(ImmutableArray<Money> parts) => _worth = [.. _worth.Zip(parts, (worth, part) => worth + part)];

    private Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(_none, (sum, one) => sum + one);
}
