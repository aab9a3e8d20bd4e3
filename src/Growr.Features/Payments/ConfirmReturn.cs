using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>
/// Confirms money that another person gives back to the borrower. FORBIDDEN for agents and borrowers while a repayment
/// of the loan can bounce.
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
/// <param name="MayUseOfficeCash">For cash: true takes it from the cash box of the office if you hold less than that.
/// Otherwise it is taken from your own.</param>
/// <param name="BankAccount">For money by bank: the number of its account. It is needed if several are open.</param>
[Needs(Act.CollectCash), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmReturn(
    PaymentKey Key, string? Code = null, string? Proof = null, DateOnly? ValueDate = null, Money? TransferTotal = null,
    bool ReusesReference = false, bool MayUseOfficeCash = true, int? BankAccount = null)
    : ApprovingCommand<PaymentView>
{
    protected override Task<PaymentView> RunAsync(Call call) =>
        new Confirmation(Key, Code, Proof, ValueDate, TransferTotal, ReusesReference, MayUseOfficeCash, BankAccount)
            .SendAsync(call, way => way is not (PaymentDirection.Disbursement or PaymentDirection.Repayment));
}
