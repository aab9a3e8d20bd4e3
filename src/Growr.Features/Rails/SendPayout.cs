using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>
/// Lets the node send a payment by mobile money that another admin has entered with `addDisbursement` or `addReturn`.
/// From then on the provider's answer confirms or ends the payment. Both admins must be two persons:
/// see `confirmAdmin`.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Provider">One of `paymentWays`; by default the first that can do it.</param>
[Needs(Act.MoveLoans)]
internal sealed record SendPayout(PaymentKey Key, string? Provider = null) : Command<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call)
    {
        var ((payment, loan), id) = (await call.PaymentAsync(Key), Payout.IdOf(call.Tenant, Key));
        if (await call.Node.Entities.HasDone(id, call.Command) && await call.FindPayoutAsync(Key) is { } known)
            return known;
        if (payment.Facts.By != call.User
            && !await call.Get<AdminAccounts>().AreApartAsync(payment.Facts.By, call.User))
            throw new RefusedError(Codes.Forbidden, "One person may be behind your account and the one that entered "
                + "this payment. Ask a third admin or an operator to confirm the account that was invited or changed.");
        await call.RequireNotPaidAsync(loan.Key);
        var rail = await call.PayingRailAsync(Provider, OrderKind.Payout);
        if (payment.Facts.Rail == PaymentRail.MobileMoney && payment.Facts.Direction != PaymentDirection.Repayment)
        {
            if (rail.Provider.FaultOf(payment.Facts.Amount, OrderKind.Payout) is { } fault)
                throw new RefusedError(Codes.RailUnavailable, fault);
            if (await call.Get<PayoutErrands>().PhoneOfAsync(call.Tenant, payment) is null)
                throw new RefusedError(Codes.IllegalState, "This payment does not go to a phone number.");
            if (await call.Get<PayoutObstacles>().OfPaymentAsync(payment.Facts, loan) is { } obstacle)
                throw new RefusedError(obstacle);
        }
        var order = await new PayoutAttempts(call.Node).OrderAsync(rail, payment, await call.TodayAsync());
        (await call.Node.Entities.Send(new PayoutCommands.OrderPayout(id, call.Command, call.User, order))).OrThrow();
        return (await call.FindPayoutAsync(Key))!;
    }
}
