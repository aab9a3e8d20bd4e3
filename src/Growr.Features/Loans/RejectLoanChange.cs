using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Rejects a proposed change, or withdraws a new plan that the borrower has not signed yet.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Proposal">Number of the proposal that you have read; CONFLICT if another has replaced it.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record RejectLoanChange(LoanKey Key, int? Proposal = null) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.DecideAsync(Key, (id, _) =>
            new LoanCommands.RejectProposal(id, call.Command, call.User) { Proposal = Proposal });
}
