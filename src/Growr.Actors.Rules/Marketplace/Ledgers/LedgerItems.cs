using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>Matches an investor's lines with the lender's entries, so that each transfer is counted once.</summary>
internal static class LedgerItems
{
    /// <summary>Without a common reference, a line fits an entry of its amount that is at most this far off.</summary>
    public const int DaysApartMax = 14;

    /// <summary>A transfer abroad can take this long, with a weekend and a holiday.</summary>
    public const int BankDaysMax = 5;

    /// <param name="lines">Those that count, oldest first.</param>
    /// <param name="entries">All that the lender has stated.</param>
    public static IEnumerable<LedgerItem> Of(List<LedgerLine> lines, List<EntryHistory> entries)
    {
        var said = entries.ToDictionary(one => one.Entry.Key, _ => new List<LedgerLine>());
        var places = entries.SelectMany(one => one.Versions, (one, version) => (version.Key, Now: one.Entry.Key))
            .Distinct().ToDictionary();
        var open = new List<LedgerLine>();
        foreach (var line in lines.Where(line => line.Kind != LineKind.Valued))
            if (line.FundingKey is { } key && places.TryGetValue(key, out var place))
                said[place].Add(line);
            else if (line.Kind != LineKind.Disputed && line.Gross().IsPositive)
                open.Add(line);
        Match((line, one) => one.HasReference(line.Reference) && line.Gross() == one.Entry.Amount);
        open.RemoveAll(MatchWhole);
        Match((line, one) => line.Gross() == one.Entry.Amount && IsNear(line, one) && !IsMistyped(line, one));
        Match((line, one) => one.HasReference(line.Reference));
        var order = lines.Index().ToDictionary(one => one.Item.Id, one => one.Index);
        return entries.Select(one => ItemOf(one, [.. said[one.Entry.Key].OrderBy(line => order[line.Id])]))
            .Concat(open.Select(ItemOf)).OrderBy(item => (item.On, item.PaymentType));

        // An investor who notes payments has not made one that is gone and has no note, so it cannot have come back.
        bool IsMistyped(LedgerLine line, EntryHistory one) => line.Kind != LineKind.Paid
            && one is { IsPayment: true, IsGone: true }
            && lines.Exists(IsPaid) && !said[one.Entry.Key].Exists(IsPaid);

        static bool IsPaid(LedgerLine line) => line.Kind == LineKind.Paid;

        bool IsFreeFor(LedgerLine line, EntryHistory one) =>
            (line.Kind == LineKind.Paid ? one.IsPayment : !one.IsPayment || !one.Counts)
            && !said[one.Entry.Key].Exists(other => other.Kind == line.Kind);

        bool MatchWhole(LedgerLine line)
        {
            var parts = entries.Where(one => !one.IsGone && IsFreeFor(line, one) && one.HasReference(line.Reference))
                .Select(one => one.Entry).ToList();
            if (parts.Aggregate(line.Gross(), (rest, part) => rest - part.Amount) is not { IsZero: true })
                return false;
            foreach (var (key, share) in Divided(line, parts))
                said[key].Add(share);
            return true;
        }

        void Match(Func<LedgerLine, EntryHistory, bool> fits) => open.RemoveAll(line =>
        {
            var found = entries.Where(one => IsFreeFor(line, one) && fits(line, one))
                .OrderBy(one => (one.IsGone, Math.Abs(DaysAfter(line, one)))).FirstOrDefault();
            if (found is not null) said[found.Entry.Key].Add(line);
            return found is not null;
        });
    }

    /// <summary>A line about a whole transfer as one for each of its entries. Tax and charges lower the yield first.
    /// </summary>
    private static IEnumerable<(FundingKey Key, LedgerLine Share)> Divided(LedgerLine line, List<StatedEntry> parts)
    {
        var none = Money.Zero(line.Amount.Currency);
        var (taxLeft, chargesLeft) = (line.Tax ?? none, line.Charges ?? none);
        foreach (var part in parts.OrderByDescending(part => part.Kind == FundingKind.Yield))
        {
            var tax = Money.Min(taxLeft, part.Amount);
            var charges = Money.Min(chargesLeft, part.Amount - tax);
            (taxLeft, chargesLeft) = (taxLeft - tax, chargesLeft - charges);
            yield return (part.Key, line with
            {
                Amount = part.Amount - tax - charges,
                Tax = tax.IsZero ? null : tax,
                Charges = charges.IsZero ? null : charges,
            });
        }
    }

    // A payment arrives after it was sent, but the lender's day may be a day behind. Its return comes later still.
    private static bool IsNear(LedgerLine line, EntryHistory one) => (line.Kind, one.IsPayment) switch
    {
        (LineKind.Paid, _) => DaysAfter(line, one) is >= -1 and <= DaysApartMax,
        (_, true) => DaysAfter(line, one) <= 0,
        _ => Math.Abs(DaysAfter(line, one)) <= DaysApartMax,
    };

    private static int DaysAfter(LedgerLine line, EntryHistory one) =>
        one.Entry.ValueDate.DayNumber - line.On.DayNumber;

    private static LedgerItem ItemOf(LedgerLine line) => new()
    {
        State = line.Kind == LineKind.Paid ? ItemState.OnItsWay : ItemState.NotStated,
        PaymentType = line.Kind == LineKind.Paid ? FundingDirection.Incoming : FundingDirection.Outgoing,
        Amount = line.Gross(),
        On = line.On,
        Reference = line.Reference,
        Payment = line.Kind == LineKind.Paid ? line : null,
        Arrival = line.Kind == LineKind.Paid ? null : line,
    };

    private static LedgerItem ItemOf(EntryHistory one, List<LedgerLine> lines)
    {
        var last = lines.FindLast(line => line.Kind != LineKind.Paid);
        // A dispute has done its work once the lender takes the entry back.
        var isAnswered = last?.Kind == LineKind.Disputed && one.IsGone && last.Seen != one.Digest;
        var item = new LedgerItem
        {
            State = ItemState.Disputed,
            PaymentType = one.Entry.PaymentType,
            Kind = one.Entry.Kind,
            FundingKey = one.Entry.Key,
            Amount = one.Entry.Amount,
            On = one.Entry.ValueDate,
            Reference = one.Entry.Proof,
            Counts = one.Counts,
            IsReverted = one is { IsGone: true, IsMissing: false },
            Payment = lines.Find(line => line.Kind == LineKind.Paid),
            Arrival = lines.FindLast(line => line.Kind == LineKind.Received),
            Dispute = last?.Kind == LineKind.Disputed && !isAnswered ? last : null,
            Digest = one.Digest,
        };
        var isSeen = item.Arrival?.Seen == one.Digest;
        item = item with { HasOtherDay = !one.IsGone && DaysUnderWay(item, isSeen) is < -1 or > BankDaysMax };
        return item.Dispute is not null ? item : item with
        {
            State = one.IsPayment ? OfPayment(item, one, isSeen) : OfRefund(item, one, isSeen, isAnswered),
        };
    }

    // Null without a day of the investor's, and for a payment whose entry the investor has accepted.
    private static int? DaysUnderWay(LedgerItem item, bool isSeen) => item.PaymentType == FundingDirection.Incoming
        ? isSeen ? null : item.On.DayNumber - item.Payment?.On.DayNumber
        : item.Confirmed().IsPositive ? item.Arrival!.On.DayNumber - item.On.DayNumber : null;

    private static ItemState OfPayment(LedgerItem item, EntryHistory one, bool isSeen)
    {
        if (item.Confirmed().IsPositive)
            return !one.Counts && item.Confirmed() == item.Paid() ? ItemState.Confirmed : ItemState.Disputed;
        // The investor cannot agree that nothing was paid while their own line says otherwise.
        if (one.IsGone)
            return !isSeen ? ItemState.Changed : item.Payment is null ? ItemState.Void : ItemState.Disputed;
        if (!isSeen && (one.IsAltered || (one.HasOtherAmount && item.Payment?.Amount != item.Amount)))
            return ItemState.Changed;
        return item.Paid() != item.Amount || item.HasOtherDay ? ItemState.Disputed
            : one.Counts ? ItemState.Booked
            : ItemState.OwedBack;
    }

    private static ItemState OfRefund(LedgerItem item, EntryHistory one, bool isSeen, bool isAnswered)
    {
        if (one.IsGone)
            return item.Confirmed().IsZero && (isAnswered || item.Arrival is not null) ? ItemState.Void
                : isSeen ? ItemState.Disputed
                : ItemState.Changed;
        if (!isSeen && (one.IsAltered || (one.HasOtherAmount && item.Confirmed() != item.Amount)))
            return ItemState.Changed;
        return item.Arrival is null ? ItemState.Stated
            : item.Confirmed() == item.Amount && !item.HasOtherDay ? ItemState.Confirmed
            : ItemState.Disputed;
    }
}
