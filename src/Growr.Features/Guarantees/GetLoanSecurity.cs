using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>The guarantees of a loan; null if there is no such loan that you may see.</summary>
/// <param name="LoanKey">Key of the loan.</param>
[Named("loanSecurity"), Needs(Act.ReadLoans), Essential]
internal sealed record GetLoanSecurity(LoanKey LoanKey) : Query<LoanSecurity?>
{
    protected override async Task<LoanSecurity?> RunAsync(Call call) =>
        await call.FindLoanAsync(LoanKey) is { } loan ? await LoanSecurity.OfAsync(call, loan) : null;
}
