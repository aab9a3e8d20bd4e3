using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Proposes to free an item of a loan that is paid out, or to note its sale; another admin must confirm it.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the item.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="PaymentKey">For a sale: the repayment as which all its proceeds were entered.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ReleaseCollateral(LoanKey LoanKey, int Number, string Reason, PaymentKey? PaymentKey = null)
    : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) => call.ProposeAsync(
        LoanKey, new(CorrectionKind.ReleaseCollateral) { Collateral = Number, Payment = PaymentKey }, Reason);
}
