using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// The agreement that the borrower of a loan signs. Once signed, it stays as it was and has both signatures. Null for
/// imported loans, which were signed elsewhere.
/// </summary>
/// <param name="Key">Key of the loan.</param>
[Named("loanAgreement"), Needs(Act.ReadLoans)]
internal sealed record GetLoanAgreement(LoanKey Key) : Query<DocumentView?>
{
    protected override async Task<DocumentView?> RunAsync(Call call)
    {
        var loan = await call.LoanAsync(Key);
        if (loan.Opening is not null)
            return null;
        return loan.Signature is { } signed && call.Node.Documents.Find(call.Tenant, signed.ContractHash) is { } kept
            ? DocumentView.Of(kept)
            : DocumentView.Of(await call.AgreementAsync(loan));
    }
}
