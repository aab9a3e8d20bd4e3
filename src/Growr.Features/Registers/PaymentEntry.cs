using System.Text.Json.Nodes;
using Growr.Actors.Payments;

namespace Growr.Features.Registers;

/// <summary>What lists, searches and sums need of a payment.</summary>
/// <param name="Key">Of the payment.</param>
/// <param name="LoanKey">The loan it is for.</param>
/// <param name="ProjectKey">The loan's project.</param>
/// <param name="Direction">To the borrower or from them.</param>
/// <param name="Rail">The way it travels.</param>
/// <param name="Status">Whether it counts.</param>
/// <param name="Amount">More than zero.</param>
/// <param name="On">Value date.</param>
/// <param name="By">Who made it, or took the cash.</param>
/// <param name="ConfirmedBy">Who confirmed it.</param>
/// <param name="Method">What made it count.</param>
/// <param name="Proof">The provider's transaction or the bank's reference.</param>
internal sealed record PaymentEntry(
    PaymentKey Key,
    LoanKey LoanKey,
    ProjectKey ProjectKey,
    PaymentDirection Direction,
    PaymentRail Rail,
    PaymentStatus Status,
    Money Amount,
    DateOnly On,
    ActorId By,
    ActorId? ConfirmedBy,
    ConfirmationMethod? Method,
    string? Proof
)
{
    /// <summary>Whether a second person must confirm it.</summary>
    public bool NeedsChecker { get; init; }

    /// <summary>The reference as searches compare it.</summary>
    public string? Sought { get; } = Proof is null ? null : Reference.Canonical(Proof);

    /// <summary>A row of the organization's payment book.</summary>
    public static PaymentEntry Of(JsonObject row) =>
        new(
            new PaymentKey(row.Text("key")),
            new LoanKey(row.Text("loanKey")),
            new ProjectKey(row.Text("projectKey")),
            row.Code<PaymentDirection>("direction"),
            row.Code<PaymentRail>("rail"),
            row.Code<PaymentStatus>("status"),
            row.Amount("amount", Currency.Parse(row.Text("currency"))),
            row.Day("valueDate"),
            new ActorId(row.Text("collectedBy")),
            row.TextOrNull("confirmedBy") is { } person ? new ActorId(person) : null,
            row["method"] is null ? null : row.Code<ConfirmationMethod>("method"),
            row.TextOrNull("proof")
        )
        {
            NeedsChecker = row["needsChecker"]!.GetValue<bool>(),
        };
}
