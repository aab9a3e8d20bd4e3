using Growr.Actors.Payments;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Confirms a repayment that waits. Cash needs the borrower's code, entered by the borrower or by the person who took
/// the cash. A second admin gives the proof of any other: a transfer of an unusual amount, held money that `moveToLoan`
/// has moved, or a payment by BITCOIN, LIGHTNING or ROOTSTOCK.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Code">The borrower's code, for cash.</param>
/// <param name="Proof">Reference of the payment at the provider or the bank, for all other rails. For cash of an
/// erased borrower, a second admin gives the number of its receipt.</param>
[ForRepaying, Essential, Undated, WithoutReceipt]
internal sealed record ConfirmRepayment(PaymentKey Key, string? Code = null, string? Proof = null)
    : ApprovingCommand<PaymentView>
{
    protected override Task<PaymentView> RunAsync(Call call) =>
        new Confirmation(Key, Code, Proof, ValueDate: null).SendAsync(call, way => way == PaymentDirection.Repayment);
}
