using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>A loan by its key; null if there is none that you may see.</summary>
/// <param name="Key">Key of the loan.</param>
[Named("loan"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans)]
internal sealed record GetLoan(LoanKey Key) : Query<LoanView?>
{
    protected override Task<LoanView?> RunAsync(Call call) => call.FindLoanAsync(Key);
}
