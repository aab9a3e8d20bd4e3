using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Features.Rails;

/// <summary>A payout by mobile money with its payment, as the admins who decide on it need it.</summary>
internal sealed record MobilePayout(PayoutView View, PaymentView Payment)
{
    /// <summary>The entry for its money, if that has left and no loan takes it.</summary>
    public CashFacts Shortage => new(CashEntryKind.Shortage, PaymentRail.MobileMoney, To: null,
        View.OtherAmount ?? View.Order.Amount, View.Proof ?? View.Key.Value, View.Order.On);

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<MobilePayout> ReadAsync(Call call, PaymentKey key) =>
        await call.Node.Entities.Query<PayoutView>(new GetPayout(Payout.IdOf(call.OwnTenant, key))) is { } view
        && await call.Node.Payments.Find(call.Tenant, key) is { } payment
            ? new(view, payment)
            : throw RefusedError.NotFound("No such payment.");

    /// <summary>Whether admins have recorded its money as another payment of its loan.</summary>
    public async Task<bool> IsRecordedAsync(Call call)
    {
        foreach (var key in await new PayoutAttempts(call.Node).OthersAsync(call.Tenant, Payment))
            if (await call.Node.Payments.Find(call.Tenant, key) is { Status: PaymentStatus.Confirmed } other
                && other.Method == ConfirmationMethod.Checker && other.AddedAt >= Payment.AddedAt
                && (View.Proof is null || Reference.IsSame(other.Proof!, View.Proof)))
                return true;
        return false;
    }

    /// <summary>Whether another payout of its loan waits for admins, who may be about to record its money.</summary>
    public async Task<bool> MayBeRecordedAsync(Call call)
    {
        foreach (var key in await new PayoutAttempts(call.Node).OthersAsync(call.Tenant, Payment))
            if (await call.Node.Payments.Find(call.Tenant, key) is { Status: PaymentStatus.Pending } other
                && other is { IsHandedOver: false, Facts.Direction: PaymentDirection.Disbursement })
                return true;
        return false;
    }
}
