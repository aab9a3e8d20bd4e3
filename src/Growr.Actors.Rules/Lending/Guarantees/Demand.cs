using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What a guarantor was asked to pay.</summary>
/// <param name="On">The day of the demand.</param>
/// <param name="Total">The sum that her payments must reach.</param>
/// <param name="WrittenOffOn">The day of the write-off that had made everything due; null without one.</param>
internal sealed record Demand(DateOnly On, Money Total, DateOnly? WrittenOffOn)
{
    /// <summary>
    /// A demand ends with the arrears or the write-off that it was made for, and is back if the money for them bounces.
    /// </summary>
    public bool Stands(LoanAccount account, DateOnly? lateSince) =>
        lateSince < On && (WrittenOffOn is null || WrittenOffOn == account.WriteOff?.On);

    /// <summary>When she has had her days to pay. Those on which the loan's lateness is paused do not count.</summary>
    public DateOnly PayBy(LoanAccount account)
    {
        var day = On.AddDays(Demanding.PayWithinDays);
        while (Demanding.PayWithinDays - account.DaysLate(On, day) is > 0 and var missing)
            day = day.AddDays(missing);
        return day;
    }
}
