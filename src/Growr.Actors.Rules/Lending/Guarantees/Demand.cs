using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What a guarantor was asked to pay.</summary>
/// <param name="On">The day of the demand.</param>
/// <param name="Total">The sum that her payments must reach.</param>
/// <param name="WrittenOffOn">The day of the write-off that had made everything due; null without one.</param>
internal sealed record Demand(DateOnly On, Money Total, DateOnly? WrittenOffOn)
{
    /// <summary>The loan's account and its guarantors' stakes when it was made.</summary>
    public (LoanAccount Account, IReadOnlyList<Stake> Stakes) Basis { get; init; }

    /// <summary>As it would have been made if the payout had been entered rightly.</summary>
    /// <param name="right">The account of that payout.</param>
    /// <param name="number">Of her guarantee.</param>
    /// <returns>Null if the loan was not late enough for a demand.</returns>
    public Demand? Recounted(LoanAccount right, int number)
    {
        var debt = GuaranteedDebt.Of(KeptDecisions.AsPaidOutWith(right, Basis.Account).AdvanceTo(On));
        var total = Basis.Stakes[number - 1].Paid + Liability.PartsOf(debt.Overdue, Basis.Stakes)[number - 1];
        return debt.DaysLate < Demanding.LateDaysMin ? null : this with { Total = total };
    }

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
