using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Proposes a further guarantor for a running loan; another admin must confirm it. The member is then asked, and is
/// liable from their signature. No other share rises.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Phone">The guarantor's phone or card number.</param>
/// <param name="Amount">The most that the guarantor is to pay, up to the loan's amount.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="Replaces">Number of the guarantee that the signature releases. The amount can be at most its amount.
/// </param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ProposeGuarantor(
    LoanKey LoanKey, string Phone, Money Amount, string Reason, int? Replaces = null) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call) =>
        await new NameGuarantor(LoanKey, Phone, Amount, Replaces)
            .NameAsync(call, await call.ReasonAsync(LoanKey, Reason));
}
