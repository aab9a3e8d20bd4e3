using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to waive penalties, interest that is due, or principal; another admin must confirm it. Money that has paid
/// a waived charge goes to the rest of the debt.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Charge">What is waived.</param>
/// <param name="Amount">How much is waived, from the oldest instalment on.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="ValueDate">The day from which it counts; by default the business date of the confirmation. Not in the
/// future, and not before the loan.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record WaiveCharges(
    LoanKey Key, WaivedCharge Charge, Money Amount, string Reason, DateOnly? ValueDate = null) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) => call.ProposeAsync(
        Key, new(CorrectionKind.Waive) { Charge = Charge, Amount = Amount, ValueDate = ValueDate }, Reason);
}
