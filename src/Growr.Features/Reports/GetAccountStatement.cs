using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Reports;

/// <summary>
/// A statement of account of a loan to read or print: each movement, where the money went, and what is left to pay.
/// It is in the language of the request.
/// </summary>
/// <param name="Key">Key of the loan.</param>
[Named("accountStatement"), Needs(Act.ReadLoans), Costly]
internal sealed record GetAccountStatement(LoanKey Key) : Query<DocumentView>
{
    protected override async Task<DocumentView> RunAsync(Call call) =>
        DocumentView.Of(await AccountStatements.OfAsync(call, await call.LoanAsync(Key)));
}
