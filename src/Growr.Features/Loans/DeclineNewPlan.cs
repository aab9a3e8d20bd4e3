using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Declines the new plan that waits as `planOffer`, as the borrower. The present plan stays.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Proposal">Number of the proposal that you have read; CONFLICT if another has replaced it.</param>
[Needs(Act.ApplyForLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record DeclineNewPlan(LoanKey Key, int? Proposal = null) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var loan = await call.LoanAsync(Key);
        return await call.ChangeAsync(
            new LoanCommands.DeclinePlan(call.IdOf(Key), call.Command, call.ActorAs(loan.UserDid))
            {
                Proposal = Proposal,
            });
    }
}
