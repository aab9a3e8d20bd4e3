using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>
/// What each junior claim is worth when profit and loss go by time. Before each entry with a
/// <see cref="JuniorResult"/>, what has changed since the last one is shared among those who were there.
/// </summary>
internal sealed class JuniorShares
{
    private readonly List<InvestorClaim> _claims;
    private readonly Money _none;
    private Money[] _worth = [];
    private Money? _lost;

    private JuniorShares(List<InvestorClaim> claims, Money none) =>
        (_claims, _none) = (claims.ConvertAll(claim => new InvestorClaim(claim.Source, claim.IntentId, none)), none);

    /// <param name="claims">The junior claims of a project, with that of imported loans last.</param>
    /// <param name="whole">What they are worth together now.</param>
    /// <param name="lost">As in <see cref="JuniorResult"/>, now; null if it is not known.</param>
    /// <returns>Null for a project whose entries have no results.</returns>
    public static Money[]? Of(List<InvestorClaim> claims, Money whole, Money? lost)
    {
        var entries = claims.SelectMany((claim, at) => claim.Entries.Select(row => (At: at, Row: row)))
            .Where(one => one.Row.Kind != FundingKind.Donation)
            .OrderBy(one => (one.Row.JuniorResult?.Version ?? 0, one.Row.ValueDate, one.Row.PaymentType)).ToList();
        if (entries is not [.., { Row.JuniorResult: not null }]) return null;
        var (shares, imported) = (new JuniorShares(claims, Money.Zero(whole.Currency)), Money.Zero(whole.Currency));
        foreach (var (at, row) in entries)
        {
            if (row.JuniorResult is { } result)
            {
                shares.Import(result.ImportedBack - imported);
                imported = result.ImportedBack;
                shares.Revalue(result.Profit + shares.PaidIn, result.Lost);
            }
            shares.Take(at, row);
        }
        shares.Import(claims[^1].Principal - shares._claims[^1].Principal);
        shares.Revalue(whole, lost ?? shares._lost!.Value);
        return shares._worth;
    }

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
        if (_lost is not null) _worth[at] = Money.Max(_none, _worth[at] + amount);
    }

    private void Revalue(Money whole, Money lost)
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
