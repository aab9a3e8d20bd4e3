using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>What use cases about payments share: whose they are, their codes, and their confirmation.</summary>
internal static class PaymentAccess
{
    /// <summary>No amount is so small that one person suffices.</summary>
    public const bool NeedsChecker = true;

    /// <summary>A payment with its loan, if the caller's right reaches that; otherwise null.</summary>
    public static async Task<(PaymentView Payment, LoanView Loan)?> FindPaymentAsync(this Call call, PaymentKey key) =>
        call.Node.Has(call.Tenant) && await call.Node.Payments.Find(call.Tenant, key) is { } payment
        && await call.FindLoanAsync(payment.Facts.LoanKey) is { } loan
            ? (payment, loan)
            : null;

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<(PaymentView Payment, LoanView Loan)> PaymentAsync(this Call call, PaymentKey key) =>
        await call.FindPaymentAsync(key) ?? throw RefusedError.NotFound("No such payment.");

    public static EntityId IdOf(this Call call, PaymentKey key) => PaymentGateway.IdOf(call.OwnTenant, key);

    /// <summary>Whether a repayment needs nothing more from people, but has not reached its loan.</summary>
    public static bool AwaitsDate(this PaymentView payment) =>
        payment is { Facts.Direction: PaymentDirection.Repayment, Stage: PaymentStage.LoanEntry };

    /// <summary>The key of the payment that a command makes.</summary>
    public static PaymentKey NewPayment(this Call call) => new(call.NewKey("payment"));

    /// <summary>The payments of a loan, as the book has them.</summary>
    public static IEnumerable<PaymentEntry> PaymentsOf(this Call call, LoanKey loan) =>
        call.Books.Read("payments").Rows(BookKeys.PaymentsOf(loan)).Select(row => PaymentEntry.Of(row.Value));

    /// <summary>The payment as it is now; the next list shows it, too.</summary>
    public static async Task<PaymentView> ShownAsync(this Call call, PaymentKey key)
    {
        var payment = (await call.Node.Payments.Find(call.Tenant, key))!;
        call.Books.Promise(call.IdOf(key), payment.Version);
        return payment;
    }

    /// <summary>The payment once it was asked for; its code goes to its borrower alone.</summary>
    public static async Task<PaymentView> WaitingAsync(this Call call, LoanView loan, PaymentKey key, CodeSent sent)
    {
        sent.Reply.OrThrow();
        var payment = await call.ShownAsync(key);
        if (payment is not { Status: PaymentStatus.Pending, CodeExpiresAt: { } expiresAt, Facts: var facts })
            return payment;
        var purpose = facts.Direction == PaymentDirection.Repayment ? CodePurpose.MoneyPaid : CodePurpose.MoneyReceived;
        await BorrowerCodes.GiveAsync(call, loan, new WaitingCode(purpose, loan.Key, key.Value, sent.Code!, expiresAt)
        {
            Amount = facts.Net(),
            Guarantee = facts.Guarantee,
        });
        return payment;
    }

    /// <summary>Ends a payment that waits, and its code.</summary>
    public static async Task<PaymentView> FailAsync(this Call call, PaymentKey key, string reason)
    {
        var fail = new PaymentCommands.FailPayment(call.IdOf(key), call.Command, call.User, reason);
        (await call.Node.Payments.Send(fail)).OrThrow();
        call.Get<PendingCodes>().Forget(key.Value);
        return await call.ShownAsync(key);
    }

    /// <summary>What counts the codes for cash on a loan that nobody has confirmed.</summary>
    public static string CashDoorOf(this Call call, LoanKey loan) =>
        call.Get<AccountKeys>().Lookup("cash codes", loan.Value);

    /// <summary>Frees the reference of an entry that was typed wrongly and taken back, for the right one.</summary>
    /// <param name="call">Of who took the entry back.</param>
    /// <param name="rail">By which the money came.</param>
    /// <param name="proof">The reference; null where there was none.</param>
    /// <param name="holder">The entry. What another one has claimed since stays with that one.</param>
    public static async Task ReleaseProofAsync(this Call call, string rail, string? proof, string holder)
    {
        if (proof is not null)
            (await call.Node.Entities.Send(new ProofCommands.ReleaseProof(
                ProofIds.Of(call.OwnTenant, rail, proof), new(call.NewId("release")), call.User, holder))).OrThrow();
    }
}
