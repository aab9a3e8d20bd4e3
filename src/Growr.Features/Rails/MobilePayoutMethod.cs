using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>Sends payments through a provider of mobile money.</summary>
internal sealed class MobilePayoutMethod : IPayoutMethod
{
    // A payment in cash or by bank refuses to be handed to a provider, and gives the reason.
    public bool Handles(PaymentRail? rail) => rail is PaymentRail.MobileMoney or PaymentRail.Bank or PaymentRail.Cash;

    public Task<SentMoney?> FindAsync(Call call, PaymentKey key) => call.FindPayoutAsync(key);

    public async Task<SentMoney> SendAsync(Call call, SendPayout asked)
    {
        var ((payment, loan), id) = (await call.PaymentAsync(asked.Key), Payout.IdOf(call.Tenant, asked.Key));
        if (await call.Node.Entities.HasDone(id, call.Command) && await call.FindPayoutAsync(asked.Key) is { } known)
            return known;
        var approved = await call.Get<Approvals>()
            .RequireAsync(call, ApprovalRule.SendingPayout, FirstAct.At(payment.Facts.By, payment.AddedAt), loan.Key);
        if (await MobileMoneyGuard.PaidAfterAllAsync(call, loan.Key) is { } paid)
            throw paid;
        var rail = await call.PayingRailAsync(asked.Provider, OrderKind.Payout);
        if (payment.Facts.Rail == PaymentRail.MobileMoney && payment.Facts.Direction != PaymentDirection.Repayment)
        {
            if (rail.Provider.FaultOf(payment.Facts.Net(), OrderKind.Payout) is { } fault)
                throw new RefusedError(Codes.RailUnavailable, fault);
            if (await call.Get<PayoutTargets>().PhoneOfAsync(call.Tenant, payment) is null)
                throw new RefusedError(Codes.IllegalState, "This payment does not go to a phone number.");
            if (await call.Get<PayoutObstacles>().OfPaymentAsync(payment, loan) is { } obstacle)
                throw new RefusedError(obstacle);
        }
        var order = await new PayoutAttempts(call.Node).OrderAsync(rail, payment, await call.TodayAsync());
        order = order with { IsAlone = approved == Approved.Alone };
        (await call.Node.Entities.Send(new PayoutCommands.OrderPayout(id, call.Command, call.User, order))).OrThrow();
        return (await call.FindPayoutAsync(asked.Key))!;
    }

    public async Task<SentMoney> SettleAsync(Call call, PaymentKey key, PayoutReceipt? receipt, string? reason)
    {
        var verdict = new PayoutVerdict(key, (await MobilePayout.ReadAsync(call, key)).View.Doubt, receipt, reason);
        await call.Get<Proposals>().SubmitAsync(call, SettlementProposal.Kind, key.Value, verdict);
        await call.ShownAsync(key);
        return (await call.FindPayoutAsync(key))!;
    }

    public async Task<SentMoney> DismissAsync(Call call, PaymentKey key, string? reason)
    {
        var payout = (await MobilePayout.ReadAsync(call, key)).View;
        if (await call.FindPayoutAsync(key) is { Status: PayoutStatus.Failed, Doubt: null, Why: not null })
            await UnlistAsync(call, payout);
        else
            await call.Get<Proposals>().SubmitAsync(call, PayoutDismissalProposal.Kind, key.Value, new(key, reason));
        return (await call.FindPayoutAsync(key))!;
    }

    public static async Task UnlistAsync(Call call, PayoutView payout)
    {
        await call.Get<RailRefusals>().ForgetAsync(call.Tenant, payout.Order.Provider, payout.Key);
        call.Get<MobileMoney>().Wake(call.Tenant);
    }
}
