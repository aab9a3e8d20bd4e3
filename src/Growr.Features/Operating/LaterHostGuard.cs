using Growr.Actors.Payments;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Payments;

namespace Growr.Features.Operating;

/// <summary>
/// During a <see cref="LaterHostHold"/> no payout is ordered, and no code releases cash. Money that has left by bank
/// can still be recorded.
/// </summary>
internal sealed class LaterHostGuard(AccountsStore store) : IEntryGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) =>
        ReleasesMoney(entry) && await LaterHostHold.OfAsync(store, call.Tenant) is { } held ? new(held) : null;

    private static bool ReleasesMoney(HandEntry entry) => entry is HandEntry.Outgoing
        or HandEntry.PaymentConfirmation { Proof: null, Payment.Facts.Direction: not PaymentDirection.Repayment };
}
