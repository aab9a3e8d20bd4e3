using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Loans;

/// <summary>Confirms the change that another admin has proposed. The loan shows it as `proposal`.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Proposal">Number of the proposal that you have read.</param>
[Needs(Act.MoveLoans)]
internal sealed record ConfirmLoanChange(LoanKey Key, int Proposal) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.DecideAsync(Key, (id, today) =>
            new LoanCommands.ConfirmProposal(id, call.Command, call.User, today) { Proposal = Proposal });
}
