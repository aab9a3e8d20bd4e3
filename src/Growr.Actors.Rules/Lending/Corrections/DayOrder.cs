namespace Growr.Actors.Lending;

/// <summary>
/// Within a day, waivers count first, then payments, then a write-off, in whatever order they are entered. Nothing
/// moves before a new plan of that day, which was agreed for the debt as it stood.
/// </summary>
internal static class DayOrder
{
    /// <summary>The index of the fact before which a new one belongs; null if it comes last.</summary>
    public static int? PlaceOf(LoanAccount account, AccountFact fact)
    {
        var plan = account.Facts.FindLastIndex(known => known is AccountFact.Rescheduled && known.On == fact.On);
        var place = account.Facts.FindIndex(plan + 1, known => known.On == fact.On && Precedes(fact, known));
        return place < 0 ? null : place;
    }

    private static bool Precedes(AccountFact fact, AccountFact known) =>
        known is AccountFact.WrittenOff || (known is AccountFact.Repaid && fact is AccountFact.Waived);
}
