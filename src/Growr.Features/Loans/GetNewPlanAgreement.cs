using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// The paper of the new plan that waits for the borrower's signature, as it is today. Without such a plan, the last one
/// that was signed, with both signatures; null if there is none.
/// </summary>
/// <param name="Key">Key of the loan.</param>
[Named("newPlanAgreement"), Needs(Act.ReadLoans)]
internal sealed record GetNewPlanAgreement(LoanKey Key) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(Key);
        if (call.NewPlanAgreementOf(loan) is { } offered)
            return DocumentView.Of(offered);
        return loan.PlanSignature is { } signed
            && call.Node.Documents.Find(call.Tenant, signed.ContractHash) is { } kept
            ? DocumentView.Of(kept)
            : null;
    }
}
