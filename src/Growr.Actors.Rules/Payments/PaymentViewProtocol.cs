using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Payments;

public static class PaymentQueries
{
    /// <summary>Answered with <see cref="PaymentView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetPayment(EntityId EntityId) : IEntityQuery;
}

/// <summary>A payment between an organization and a borrower.</summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Facts">What is known about it from the start.</param>
/// <param name="Status">Whether it counts.</param>
/// <param name="Stage">What the node is doing about it.</param>
/// <param name="CodeExpiresAt">When the borrower's code expires; null if there is no open code.</param>
/// <param name="WrongCodes">How many wrong codes were entered. After three the payment expires.</param>
/// <param name="ConfirmedBy">ID of the person who confirmed the payment; null before that.</param>
/// <param name="Method">How the payment was confirmed; null before that.</param>
/// <param name="Proof">Reference of the transfer at the bank, provider or network; null if there is none. Each can be
/// used once.</param>
/// <param name="Allocation">What the money was used for; null unless it is a repayment that counts.</param>
/// <param name="OutstandingAfter">What was still owed on the loan after this repayment; null for other payments, and
/// until it counts.</param>
/// <param name="AddedAt">When the payment was entered.</param>
/// <param name="Version">Version of the payment; it grows with each change.</param>
public sealed record PaymentView(
    PaymentKey Key, PaymentFacts Facts, PaymentStatus Status, PaymentStage Stage, DateTimeOffset? CodeExpiresAt,
    int WrongCodes, ActorId? ConfirmedBy, ConfirmationMethod? Method, string? Proof, RepaymentAllocation? Allocation,
    Money? OutstandingAfter, DateTimeOffset AddedAt, long Version) : IWire
{
    /// <summary>True while the node itself is sending it, so that nobody else must.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHandedOver { get; init; }

    /// <summary>True if it was reversed with `enteredWrongly`, by release 1.4.0 or later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EnteredWrongly { get; init; }
}
