using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Lets an item leave a loan: one that is TO_HAND_BACK, or any before the approval. While a repayment of the loan can
/// bounce, the item stays TO_HAND_BACK until this is approved under `proposals`.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Number">Number of the item.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record HandBackCollateral(LoanKey LoanKey, int Number) : ApprovingCommand<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        await call.LoanAsync(LoanKey);
        await call.Get<Proposals>().SubmitAsync(
            call, HandBackProposal.Kind, $"{LoanKey}:{Number}", new LoanItem(LoanKey, Number));
        return await call.ShownAsync(LoanKey);
    }
}
