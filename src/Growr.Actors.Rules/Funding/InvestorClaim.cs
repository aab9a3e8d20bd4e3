using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>What a source owes to an intent, or for all money that came without one, followed from day to day.</summary>
internal sealed class InvestorClaim(FundingSource? source, string? intentId, Money none)
{
    private readonly List<FundingRow> _entries = [];
    private Rational _moneyDays;
    private DateOnly _since;

    /// <summary>Null for the principal of imported loans, which is the organization's own.</summary>
    public FundingSource? Source => source;

    /// <summary>Null for what came without one.</summary>
    public string? IntentId => intentId;

    public Tranche Tranche => source?.Tranche ?? Tranche.Junior;

    /// <summary>Paid in and not given back; below zero when more went back.</summary>
    public Money Principal { get; private set; } = none;

    /// <summary>Principal that went back and counts towards this claim's part when there is too little for
    /// all.</summary>
    public Money Ahead { get; private set; } = none;

    /// <summary>The most that was in place at one time.</summary>
    public Money Given { get; private set; } = none;

    public Money YieldPaid { get; private set; } = none;

    /// <summary>By day. A refund that was shared among several claims has this one's part and its tax.</summary>
    public IEnumerable<FundingRow> Entries => _entries.Where(row => row.Amount.IsPositive);

    /// <returns>Source by source, money without an intent first; that of imported loans last.</returns>
    public static List<InvestorClaim> Of(FundingView account, DateOnly asOf)
    {
        var none = Money.Zero(account.Currency);
        var rows = account.Rows.Where(Counts).Select(one => one.Row).Where(row => DayOf(row) <= asOf).ToList();
        var (bySource, byDay) = (rows.Where(row => !row.OfImportedLoans).ToLookup(row => row.FundingId),
            rows.ToLookup(DayOf));
        var sources = account.Sources.Select(one => bySource[one.Source.Id].Select(row => row.IntentId).Distinct()
            .Order(StringComparer.Ordinal).Select(intent => new InvestorClaim(one.Source, intent, none)).ToList())
                .ToList();
        var imported = new InvestorClaim(null, null, none);
        imported.Move(account.ImportedBack ?? none, default);
        List<InvestorClaim> claims = [.. sources.SelectMany(some => some), imported];
        var byName = claims.ToDictionary(claim => (claim.Source?.Id, claim.IntentId));
        foreach (var on in byDay.Select(day => day.Key).Append(asOf).Distinct().Order())
        {
            TakeDay([.. byDay[on].Select(row => (ClaimOf(row), row))], on, claims);
            foreach (var some in sources)
                if (some is [{ IntentId: null } shared, ..]) shared.PassOn(some[1..], on);
        }
        return claims;

        InvestorClaim ClaimOf(FundingRow row) => row.OfImportedLoans ? imported : byName[(row.FundingId, row.IntentId)];
    }

    /// <summary>
    /// Takes a day's rows in the order of their entry. But a refund cannot precede the capital that it repays, so that
    /// capital comes first if it was entered late or corrected.
    /// </summary>
    private static void TakeDay(List<(InvestorClaim Claim, FundingRow Row)> rows, DateOnly on, List<InvestorClaim> all)
    {
        while (rows is [var (claim, first), ..])
        {
            var isEarly = IsCapital(first, FundingDirection.Outgoing) && first.Amount > claim.Principal;
            var next = isEarly ? Math.Max(0, rows.FindIndex(one => one.Claim == claim && IsCapital(one.Row))) : 0;
            claim.Take(rows[next].Row, on, all);
            rows.RemoveAt(next);
        }
    }

    private static bool IsCapital(FundingRow row, FundingDirection direction = FundingDirection.Incoming) =>
        row.Kind == FundingKind.Principal && row.PaymentType == direction;

    /// <summary>The day from which a row counts.</summary>
    public static DateOnly DayOf(FundingRow row) => row.AssignedOn ?? row.ValueDate;

    /// <summary>Promised to senior capital up to a day, ACT/360 on what was outstanding, less what was paid of it.</summary>
    public Money YieldOn(DateOnly day) => source is { Tranche: Tranche.Senior }
        ? EarnedUntil(day, source.InterestRate) - YieldPaid
        : -YieldPaid;

    public Money EarnedUntil(DateOnly day, RateE4 yearlyRate) =>
        (MoneyDaysUntil(day) * yearlyRate.Fraction / DaysOfYear).RoundTo(Principal.Currency, RoundingMode.HalfEven);

    /// <summary>What takes a row back is no movement of its own: the row says that it does not count. Money on its way back is owed no more.</summary>
    public static bool Counts(FundingRowView row) =>
        row is { Row.Reverts: null, Status: FundingRowStatus.Confirmed } or { Row.PaymentType: FundingDirection.Outgoing, Status: FundingRowStatus.Detected };

    /// <summary>The share that all of a tranche have got back puts nobody ahead of money that comes later.</summary>
    private static void DrawLevel(List<InvestorClaim> all, Tranche tranche)
    {
        Predicate<InvestorClaim> isOwed = claim => claim.Tranche == tranche && claim.Principal.IsPositive;
        if (all.Exists(claim => isOwed(claim) && claim.Ahead.IsZero)
            || all.FindAll(isOwed) is not [_, ..] claims) return;
        var share = claims.Min(claim => claim.Ahead.Exact() / (claim.Principal + claim.Ahead).Exact());
        foreach (var claim in claims)
            claim.Ahead -= ((claim.Principal + claim.Ahead).Exact() * share)
                .RoundTo(claim.Ahead.Currency, RoundingMode.Down);
    }

    public void Take(FundingRow row, DateOnly on, List<InvestorClaim> all)
    {
        if (IsCapital(row)) DrawLevel(all, Tranche);
        var amount = row.PaymentType == FundingDirection.Incoming ? row.Amount : -row.Amount;
        if (row.Kind == FundingKind.Principal) Move(amount, on);
        if (row.Kind == FundingKind.Yield) YieldPaid -= amount;
        _entries.Add(row);
    }

    /// <summary>What went back without an intent, beyond what came without one, went to all intents that were owed something on its day. Who invests later has no part in it.</summary>
    private void PassOn(List<InvestorClaim> intents, DateOnly on)
    {
        var none = Money.Zero(Principal.Currency);
        if (Principal.IsNegative)
        {
            var inPlace = intents.ConvertAll(claim => Money.Max(claim.Principal, none));
            var parts = Shares.Split(Money.Min(-Principal, inPlace.Aggregate(none, (sum, one) => sum + one)), inPlace.ConvertAll(one => one.MinorUnits));
            foreach (var (claim, part) in intents.Zip(parts))
            {
                claim.Move(-part, on);
                Move(part, on);
                PassEntries(claim, FundingKind.Principal, part);
            }
        }
        if (YieldOn(on) is { IsNegative: true } lack)
        {
            foreach (var (claim, part) in intents.Zip(Shares.Split(-lack, intents.ConvertAll(claim => Math.Max(claim.YieldOn(on).MinorUnits, 0)))))
            {
                claim.YieldPaid += part;
                YieldPaid -= part;
                PassEntries(claim, FundingKind.Yield, part);
            }
        }
    }

    private void PassEntries(InvestorClaim to, FundingKind kind, Money amount)
    {
        for (var at = _entries.Count - 1; at >= 0 && amount.IsPositive; at--)
        {
            if (_entries[at] is not { PaymentType: FundingDirection.Outgoing } row || row.Kind != kind) continue;
            var part = Money.Min(amount, row.Amount);
            var tax = row.WithheldTax is { } whole && part.IsPositive
                ? (whole.Exact() * part.Exact() / row.Amount.Exact()).RoundTo(whole.Currency, RoundingMode.Down)
                : row.WithheldTax;
            to._entries.Add(row with { Amount = part, IntentId = to.IntentId, WithheldTax = tax });
            _entries[at] = row with { Amount = row.Amount - part, WithheldTax = row.WithheldTax - tax };
            amount -= part;
        }
    }

    public void Move(Money amount, DateOnly on)
    {
        (_moneyDays, _since, Principal) = (MoneyDaysUntil(on), on, Principal + amount);
        var none = Money.Zero(amount.Currency);
        (Ahead, Given) = (Principal.IsPositive ? Money.Max(none, Ahead - amount) : none, Money.Max(Given, Principal));
    }

    // A refund that is dated before its capital must not take away the yield of other days.
    private Rational MoneyDaysUntil(DateOnly day) =>
        Principal.IsPositive ? _moneyDays + Principal.Exact() * (day.DayNumber - _since.DayNumber) : _moneyDays;

    private const int DaysOfYear = 360;
}
