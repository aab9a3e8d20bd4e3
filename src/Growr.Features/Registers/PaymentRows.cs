using System.Text.Json.Nodes;
using Growr.Actors.Payments;

namespace Growr.Features.Registers;

internal static class PaymentRows
{
    extension(PaymentEntry)
    {
        /// <summary>A row of the organization's payment book.</summary>
        public static PaymentEntry Of(JsonObject row) => new(
            new(row.Text("key")), new(row.Text("loanKey")), new(row.Text("projectKey")),
            row.Code<PaymentDirection>("direction"), row.Code<PaymentRail>("rail"), row.Code<PaymentStatus>("status"),
            row.Amount("amount", Currency.Parse(row.Text("currency"))), row.Day("valueDate"),
            new(row.Text("collectedBy")), row.TextOrNull("confirmedBy") is { } person ? new ActorId(person) : null,
            row["method"] is null ? null : row.Code<ConfirmationMethod>("method"), row.TextOrNull("proof"))
        {
            NeedsChecker = row["needsChecker"]!.GetValue<bool>(),
            BankAccount = row["bankAccount"]?.GetValue<int>(),
        };
    }
}
