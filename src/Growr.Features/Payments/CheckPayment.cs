using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>What the second person should know before money is sent for a payment that waits.</summary>
/// <param name="Key">Key of the payment.</param>
[Named("paymentCheck"), Needs(Act.MoveLoans)]
internal sealed record CheckPayment(PaymentKey Key) : Query<PaymentCheck>
{
    protected override async Task<PaymentCheck> RunAsync(Call call)
    {
        var (payment, loan) = await call.PaymentAsync(Key);
        var facts = payment.Facts;
        var phone = facts.Rail == PaymentRail.MobileMoney
            ? await call.Get<PayoutTargets>().PhoneOfAsync(call.Tenant, payment)
            : null;
        var isOwn = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan) is { } borrower
            && call.Get<PayoutTargets>().IsNumberOf(borrower, phone);
        var obstacle = await call.Get<PayoutObstacles>().OfPaymentAsync(payment, loan);
        var order = FirstAct.At(facts.By, payment.AddedAt);
        return new(
            phone ?? (facts.Target is { } box ? await call.Get<PayoutTargets>().OpenedAsync(call.Tenant, box) : null),
            phone is not null && !isOwn,
            await call.Get<Approvals>().RefusalAsync(call, order) is null,
            obstacle is null ? null : call.Caller.Language.Say(obstacle.ToPhrase()),
            await call.Get<RefundGuard>().CanBounceAsync(call, facts));
    }
}

/// <summary>Where the money of a payment goes, and what speaks against sending it.</summary>
/// <param name="Target">Phone number, account or address, as it will be paid; null if there is none.</param>
/// <param name="IsOtherPhone">True if the money goes to a phone number that is not the borrower's own.</param>
/// <param name="IsSecondPerson">False if the approval policy does not let you confirm this payment: `sendPayout`
/// refuses you then.</param>
/// <param name="Obstacle">Why the money must not be sent now, in words; null if nothing speaks against it.</param>
/// <param name="CanBounce">For a refund: true while a repayment of the loan can still bounce. Only an admin can then
/// confirm it.</param>
public sealed record PaymentCheck(
    string? Target, bool IsOtherPhone, bool IsSecondPerson, string? Obstacle, bool CanBounce)
{
    public override string ToString() => "check of a payment";
}
