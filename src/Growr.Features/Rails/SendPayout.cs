using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Spending;

namespace Growr.Features.Rails;

/// <summary>
/// Lets the node send a payment that another admin has entered with `addDisbursement`, `addReturn` or `orderRefund`, by
/// mobile money or from the wallet of its rail. From then on the provider or the network confirms or ends it. Both
/// admins must be two persons: see `confirmAdmin`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Provider">One of `paymentWays`; by default the first that can do it.</param>
/// <param name="Token">From a wallet: one of the tokens in `payoutRails`; by default the first.</param>
/// <param name="FeeRate">For a PSBT, in sat/vB; by default the chain node's estimate.</param>
[Needs(Act.MoveLoans)]
internal sealed record SendPayout(PaymentKey Key, string? Provider = null, string? Token = null, int? FeeRate = null)
    : ApprovingCommand<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call)
    {
        if (await call.FindWalletPayoutAsync(Key) is { } ordered)
            return await new WalletSending(call, this).OfKnownAsync(ordered);
        var ((payment, loan), id) = (await call.PaymentAsync(Key), Payout.IdOf(call.Tenant, Key));
        if (SpendingAccess.IsFromWallet(payment.Facts.Rail))
            return await new WalletSending(call, this).OfPaymentAsync(payment, loan);
        if (await call.Node.Entities.HasDone(id, call.Command) && await call.FindPayoutAsync(Key) is { } known)
            return known;
        var approved = await call.Get<Approvals>()
            .RequireAsync(call, ApprovalRule.SendingPayout, payment.Facts.By, loan.Key);
        if (await MobileMoneyGuard.PaidAfterAllAsync(call, loan.Key) is { } paid)
            throw paid;
        var rail = await call.PayingRailAsync(Provider, OrderKind.Payout);
        if (payment.Facts.Rail == PaymentRail.MobileMoney && payment.Facts.Direction != PaymentDirection.Repayment)
        {
            if (rail.Provider.FaultOf(payment.Facts.Amount, OrderKind.Payout) is { } fault)
                throw new RefusedError(Codes.RailUnavailable, fault);
            if (await call.Get<PayoutTargets>().PhoneOfAsync(call.Tenant, payment) is null)
                throw new RefusedError(Codes.IllegalState, "This payment does not go to a phone number.");
            if (await call.Get<PayoutObstacles>().OfPaymentAsync(payment.Facts, loan) is { } obstacle)
                throw new RefusedError(obstacle);
        }
        var order = await new PayoutAttempts(call.Node).OrderAsync(rail, payment, await call.TodayAsync());
        order = order with { IsAlone = approved == Approved.Alone };
        (await call.Node.Entities.Send(new PayoutCommands.OrderPayout(id, call.Command, call.User, order))).OrThrow();
        return (await call.FindPayoutAsync(Key))!;
    }
}
