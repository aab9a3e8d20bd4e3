using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// How late a loan is when its risk is judged. Unlike <see cref="Arrears"/>, which decide what the borrower is charged,
/// it counts calendar days: pauses and days of tolerance count, and so does a replaced plan until the new one is kept.
/// Public books depend on it, so old events must keep giving the same result.
/// </summary>
/// <param name="DueOn">The due date of the oldest unpaid instalment, which can be in the future.</param>
/// <param name="Unpaid">The number of unpaid instalments, due or not.</param>
/// <param name="PeriodDays">The days between instalments; 0 if they are a month or more apart.</param>
/// <param name="IsRescheduledNotCured">Whether the loan has a new plan that has not been kept yet.</param>
public readonly partial record struct Lateness(DateOnly DueOn, int Unpaid, int PeriodDays, bool IsRescheduledNotCured);

/// <summary>The top-up out of which a repayment was kept back.</summary>
/// <param name="LoanKey">The new loan.</param>
/// <param name="Payout">Its payout.</param>
/// <param name="Refinanced">The risk that it was last told of; null for none.</param>
public sealed record TopUpLink(LoanKey LoanKey, PaymentKey Payout, Lateness? Refinanced)
{
    /// <summary>The day from which the settlement counts for the debt; null for the day of the payout.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? QuotedOn { get; init; }

    /// <summary>The top-up is told its <see cref="CapitalisedArrears"/>. Release 1.4.0 took them as income.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TellsArrears { get; init; }
}

/// <summary>
/// What a top-up has settled of a late loan beyond the money that was lent. No cash came for it, so it becomes income
/// only as the top-up's principal is repaid.
/// </summary>
/// <param name="Interest">Interest, also that which had become principal, and fees that were due with it.</param>
/// <param name="Penalty">Late fees and penalty interest.</param>
/// <param name="Fee">The fee that was part of the principal. The ledger took it as income at that loan's payout.
/// </param>
public sealed partial record CapitalisedArrears(Money Interest, Money Penalty, Money Fee);
