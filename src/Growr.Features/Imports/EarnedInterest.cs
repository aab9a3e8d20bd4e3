namespace Growr.Features.Imports;

/// <summary>
/// How much unpaid interest a loan can have earned by its schedule. Reports of lending programs add the interest of all
/// future instalments to it, which a loan with interest on the balance would then charge a second time.
/// </summary>
/// <param name="Least">What the row calls overdue.</param>
/// <param name="Likely">The same with the share of the running period.</param>
/// <param name="Most">The same with the whole running period.</param>
internal sealed record EarnedInterest(Money Least, Money Likely, Money Most)
{
    /// <summary>The part of the listed interest that is owed now; null if it fits the schedule in no way.</summary>
    /// <param name="listed">The interest that the row calls outstanding.</param>
    /// <param name="toCome">The interest that the imported loan will add by itself.</param>
    public Money? In(Money listed, Money toCome)
    {
        var (rest, slack) = (listed - toCome, toCome with { MinorUnits = toCome.MinorUnits / 25 });
        if (Math.Abs((listed - Likely).MinorUnits) <= Math.Abs((rest - Likely).MinorUnits))
            return toCome.IsZero || listed <= Most + slack ? listed : null;
        return rest >= Least - (Most - Likely) - slack && rest <= Most + slack
            ? Money.Max(Least, Money.Min(rest, Most))
            : null;
    }
}
