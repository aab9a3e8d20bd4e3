using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Proposes to free a guarantor of a loan that is paid out; another admin must confirm it. No other share rises, and
/// what the guarantor has paid is still owed to them.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the guarantee.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="WriteOff">How much of a refund that the guarantor owes back (`owedBack`) is written off.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ReleaseGuarantor(LoanKey LoanKey, int Number, string Reason, Money? WriteOff = null)
    : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) => call.ProposeAsync(
        LoanKey, new(CorrectionKind.ReleaseGuarantor) { Guarantee = Number, Amount = WriteOff }, Reason);
}
