using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Host.UseCases.Loans;

namespace Growr.Host.UseCases.Payments;

/// <summary>
/// Why money must not go to a borrower now; null if it may. Days can pass between the order and the sending, so each
/// step asks.
/// </summary>
internal static class PayoutObstacles
{
    public static readonly Refusal FirstIsGone = new(Codes.IllegalState,
        "The admin who ordered this payment has left or is blocked. Stop the payment, and order it again.");

    /// <summary>The borrower must still have what the loan was approved for, and the phone it is to go to.</summary>
    public static async Task<Refusal?> OfLoanAsync(LendingDesk desk, LoanView loan) =>
        await OfBorrowerAsync(desk, loan) ?? (loan.ResultId is { } result
            ? await desk.Node.Presentations.LostSince(PresentationGateway.IdOf(loan.OrganizationId, result))
            : null);

    /// <summary>What is the borrower's own goes back whatever has become of their credentials.</summary>
    public static async Task<Refusal?> OfPaymentAsync(
        LendingDesk desk, PaymentFacts payment, LoanView loan) => payment switch
        {
            { Direction: PaymentDirection.Repayment } => null,
            _ when await desk.Accounts.Users.IsGoneAsync(payment.By) => FirstIsGone,
            { Direction: PaymentDirection.Disbursement } => await OfLoanAsync(desk, loan),
            { Rail: PaymentRail.Cash } => null,
            _ => await OfBorrowerAsync(desk, loan),
        };

    private static async Task<Refusal?> OfBorrowerAsync(LendingDesk desk, LoanView loan) =>
        await desk.BorrowerOfAsync(loan.OrganizationId, loan) is { Status: UserStatus.Blocked }
            ? new Refusal(Codes.IllegalState, "The borrower is blocked, so no money is sent to them. Unblock the "
                + "borrower first, if that is safe.")
            : await PayoutTargets.GivenUpAsync(desk, loan.OrganizationId, loan);
}
