using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Confirms a payout that another person has started: with the borrower's code for cash, with a proof for other rails.
/// Only an admin can confirm cash for a member without a phone.
/// </summary>
/// <param name="Key">Key of the payment.</param>
/// <param name="Code">The borrower's code, for cash.</param>
/// <param name="Proof">Reference of the payment at the provider or the bank, for all other rails. For cash of an
/// erased borrower, a second admin gives the number of its receipt.</param>
/// <param name="ValueDate">The day the money moved, from which it counts; by default the one given with the order, else
/// the business date. For payments confirmed by a proof. Not in the future, and not before the loan.</param>
/// <param name="TransferTotal">For one part of a transfer for several loans: the amount of the whole transfer. Its
/// parts share one proof, rail and day, and together cannot exceed this.</param>
/// <param name="ReusesReference">True if other money by bank rightly has this reference, such as a cheque number. The
/// same amount on the same day is still refused.</param>
/// <param name="BankAccount">For money by bank: the number of its account. It is needed if several are open.</param>
[Needs(Act.CollectCash), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmDisbursement(
    PaymentKey Key, string? Code = null, string? Proof = null, DateOnly? ValueDate = null, Money? TransferTotal = null,
    bool ReusesReference = false, int? BankAccount = null) : ApprovingCommand<PaymentView>
{
    protected override Task<PaymentView> RunAsync(Call call) =>
        new Confirmation(Key, Code, Proof, ValueDate, TransferTotal, ReusesReference, BankAccount: BankAccount)
            .SendAsync(call, way => way == PaymentDirection.Disbursement);
}
