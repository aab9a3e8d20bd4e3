using Growr.Actors.Lending;

namespace Growr.Node.Lists;

/// <summary>Keeps exposures as sums of the kind <see cref="SumKind.Exposure"/>, whose traits describe them.</summary>
public static class ExposureSums
{
    public static Exposure Read(RowSum sum)
    {
        var traits = sum.Key.Traits;
        var lateness = new Lateness(DateOnly.FromDayNumber((int)(traits >> DueShift)), Traits.At(traits, 2),
            Traits.At(traits, 3), (traits & Rescheduled) != 0);
        return new(DateOnly.FromDayNumber(sum.Key.Slot), (ExposureKind)Traits.At(traits, 1), lateness, sum[0])
        {
            IsImported = (traits & Imported) != 0,
        };
    }

    /// <summary>Whether the loans of a sum have <see cref="LoanEntry.IsMarkedLate"/>.</summary>
    internal static bool IsMarkedLate(RowSum sum) => (sum.Key.Traits & MarkedLate) != 0;

    internal static long TraitsOf(Exposure one, bool isMarkedLate)
    {
        var (dueOn, unpaid, periodDays, isRescheduled) = one.Lateness;
        var flags = (isRescheduled ? Rescheduled : 0) | (one.IsImported ? Imported : 0)
            | (isMarkedLate ? MarkedLate : 0);
        // Without a period the number of instalments is not used, and would only split the sums.
        return Traits.Of(flags, (int)one.Kind, periodDays == 0 ? 0 : Math.Min(unpaid, byte.MaxValue), periodDays)
            | (long)dueOn.DayNumber << DueShift;
    }

    private const int Rescheduled = 1, Imported = 2, MarkedLate = 4, DueShift = 32;
}
