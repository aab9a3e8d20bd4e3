using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>Notes that an item has left a loan: one that is TO_HAND_BACK, or any before the approval.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the item.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record HandBackCollateral(LoanKey LoanKey, int Number) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) => call.DecideAsync(
        LoanKey, (id, _) => new CollateralCommands.HandBackCollateral(id, call.Command, call.User, Number));
}
