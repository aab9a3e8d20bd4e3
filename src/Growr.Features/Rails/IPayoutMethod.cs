using Growr.Actors.Rails;

namespace Growr.Features.Rails;

/// <summary>A way in which the node sends money. Each has its own entity, because their rules differ.</summary>
internal interface IPayoutMethod
{
    /// <summary>Whether this method answers for payments on a rail. Exactly one does, if only to refuse them.</summary>
    /// <param name="rail">Null for a key that no payment has, such as that of a refund to an investor.</param>
    bool Handles(PaymentRail? rail);

    /// <returns>Null if the node was not asked to send this.</returns>
    Task<SentMoney?> FindAsync(Call call, PaymentKey key);

    Task<SentMoney> SendAsync(Call call, SendPayout asked);

    /// <summary>Takes an admin's word on a payout: a receipt if the money has moved, and null if it has not.</summary>
    Task<SentMoney> SettleAsync(Call call, PaymentKey key, PayoutReceipt? receipt, string? reason);

    Task<SentMoney> DismissAsync(Call call, PaymentKey key, string? reason);
}

internal static class PayoutMethods
{
    public static async Task<IPayoutMethod> PayoutMethodAsync(this Call call, PaymentKey key)
    {
        var payment = await call.Node.Payments.Find(call.OwnTenant, key);
        return call.All<IPayoutMethod>().Single(method => method.Handles(payment?.Facts.Rail));
    }
}
