using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Proposes to waive unpaid penalties, or interest that is due; another admin must confirm it.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Charge">What is waived.</param>
/// <param name="Amount">How much is waived, from the oldest instalment on.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans)]
internal sealed record WaiveCharges(LoanKey Key, WaivedCharge Charge, Money Amount, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.Waive) { Charge = Charge, Amount = Amount }, Reason);
}
