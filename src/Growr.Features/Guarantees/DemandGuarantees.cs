using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Proposes to ask the guarantors for their parts of what is late; another admin must confirm it. The loan must be 30
/// days late, and only those are asked who were told so at least 14 days ago.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record DemandGuarantees(LoanKey LoanKey, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(LoanKey, new(CorrectionKind.DemandGuarantees), Reason);
}
