using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Rejects a proposed change, or withdraws a new plan that the borrower has not signed yet.</summary>
/// <param name="Key">Key of the loan.</param>
[Needs(Act.MoveLoans)]
internal sealed record RejectLoanChange(LoanKey Key) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.DecideAsync(Key, (id, _) => new LoanCommands.RejectProposal(id, call.Command, call.User));
}
