using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// The receipt of a payment that counts or was taken back; null if there is none that you may see. Guarantors get
/// those of their own payments, without the borrower's balance and member number.
/// </summary>
/// <param name="Key">Key of the payment.</param>
[Named("paymentReceipt"), Needs(Act.ReadLoans)]
internal sealed record GetPaymentReceipt(PaymentKey Key) : Query<PaymentReceipt?>
{
    protected override async Task<PaymentReceipt?> RunAsync(Call call)
    {
        if (await call.FindPaymentAsync(Key) is var (payment, loan))
            return await ReceiptAsync(call, payment, loan);
        if (!call.Node.Has(call.Tenant)
            || await call.Node.Payments.Find(call.Tenant, Key) is not { Facts.Guarantee: { } number } own)
            return null;
        var guaranteed = (await call.FindAnyLoanAsync(own.Facts.LoanKey))!;
        if ((await call.Get<Guarantors>().PersonAsync(guaranteed, number))?.Id != call.User)
            return null;
        var receipt = await ReceiptAsync(call, own with { Allocation = null, OutstandingAfter = null }, guaranteed);
        return receipt is null ? null : receipt with { MemberNumber = null, IsForGuarantor = true };
    }

    private async Task<PaymentReceipt?> ReceiptAsync(Call call, PaymentView payment, LoanView loan)
    {
        if (payment.Status is not (PaymentStatus.Confirmed or PaymentStatus.Reversed))
            return null;
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, loan);
        return new(
            payment, payment.Proof ?? string.Concat(Key.Value.Take(8)), borrower?.Name,
            (await call.Node.Projects.Find(call.Tenant, loan.ProjectKey))!.Offer.Name,
            await call.Get<UserAccounts>().FindAsync(payment.Facts.By) is { Name: not "" } staff ? staff.Name : null,
            await call.Get<BorrowerTexts>().NumberAsync(loan), borrower is null ? null : ShortNumber.Of(borrower))
        {
            Guarantor = payment.Facts.Guarantee is { } number
                ? (await call.Get<Guarantors>().PersonAsync(loan, number))?.Name
                : null,
        };
    }
}

/// <summary>What the receipt of a payment shows.</summary>
/// <param name="Payment">The payment as it is now.</param>
/// <param name="Number">The reference of the transfer; for cash, the first 8 characters of the payment's key.</param>
/// <param name="Borrower">Name of the borrower; null once their record has been erased.</param>
/// <param name="Project">Name of the loan's project.</param>
/// <param name="EnteredBy">Name of the person who entered it; null for a program, and after an erasure.</param>
/// <param name="LoanNumber">The loan's number before its import, or else the beginning of its key.</param>
/// <param name="MemberNumber">The borrower's member number, or else the beginning of their ID; null after an
/// erasure.</param>
internal sealed record PaymentReceipt(
    PaymentView Payment, string Number, string? Borrower, string Project, string? EnteredBy, string LoanNumber,
    string? MemberNumber)
{
    /// <summary>Name of the guarantor who has paid or got it; null for the borrower, and after an erasure.</summary>
    public string? Guarantor { get; init; }

    /// <summary>True if you are that guarantor, and so cannot open the loan.</summary>
    public bool IsForGuarantor { get; init; }

    public override string ToString() => $"receipt of {Payment.Key}";
}
