using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>The result of asking for a reversal.</summary>
/// <param name="Payment">The payment as it is now.</param>
/// <param name="WaitsForSecondPerson">True if another admin must ask for the reversal, too.</param>
internal sealed record ReversalView(PaymentView Payment, bool WaitsForSecondPerson);
