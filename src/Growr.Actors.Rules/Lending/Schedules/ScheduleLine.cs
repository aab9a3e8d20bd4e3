using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>An instalment of a loan, and what was paid of it.</summary>
/// <param name="N">Number of the instalment, from 1.</param>
/// <param name="Due">The day by which it must be paid.</param>
/// <param name="Principal">Principal in this instalment.</param>
/// <param name="Interest">Interest in this instalment.</param>
/// <param name="Fee">Disbursement fee in this instalment.</param>
/// <param name="Penalty">Late fees and penalty interest of this instalment.</param>
/// <param name="PaidPrincipal">Principal that was paid.</param>
/// <param name="PaidInterest">Interest that was paid.</param>
/// <param name="PaidFee">Disbursement fee that was paid.</param>
/// <param name="PaidPenalty">Late fees and penalty interest that were paid.</param>
/// <param name="SettledOn">Day on which it was fully paid; null before that.</param>
public sealed record ScheduleLine(
    int N,
    DateOnly Due,
    Money Principal,
    Money Interest,
    Money Fee,
    Money Penalty,
    Money PaidPrincipal,
    Money PaidInterest,
    Money PaidFee,
    Money PaidPenalty,
    DateOnly? SettledOn = null
)
{
    /// <summary>
    /// The day off from which the due date was moved; null if it was not moved. Interest is charged until this day.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? MovedFrom { get; init; }

    /// <summary>
    /// How many days late it is, or was when it was paid. Pauses and the days that the terms tolerate do not count.
    /// </summary>
    public int DaysPastDue { get; init; }

    /// <summary>True if a new plan has taken over what was unpaid of it. Its amounts are then those that were paid.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReplaced { get; init; }

    public Money Total() => Principal + Interest + Fee + Penalty;

    public Money Unpaid() => Total() - PaidPrincipal - PaidInterest - PaidFee - PaidPenalty;
}
