using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Payments;

/// <summary>
/// Why `addDisbursement` would refuse an APPROVED loan for its borrower, guarantors or credentials; otherwise null.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
[Named("payoutObstacle"), Needs(Act.MoveLoans)]
internal sealed record GetPayoutObstacle(LoanKey LoanKey) : Query<Refusal?>
{
    /// <summary>For the inbox, which must not wait for issuers.</summary>
    internal bool SkipsCredentials { get; init; }

    protected override async Task<Refusal?> RunAsync(Call call) =>
        await call.LoanAsync(LoanKey) is { Status: LoanStatus.Approved } loan
            ? await call.Get<PayoutObstacles>().OfLoanAsync(SkipsCredentials ? loan with { ResultId = null } : loan)
            : null;
}
