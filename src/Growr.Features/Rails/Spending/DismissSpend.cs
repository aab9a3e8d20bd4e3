using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Says that one of `unknownSpends` does not belong in the books, such as rent. Two admins must say so, because what it
/// has paid can be paid again afterwards. If it has paid a payout with the doubt PAID_AFTER_ALL, that payout is posted
/// as a SHORTAGE. True once it is dismissed.
/// </summary>
/// <param name="Provider">Name of the rail, such as BITCOIN.</param>
/// <param name="Proof">As `unknownSpends` lists it.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record DismissSpend(string Provider, string Proof) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var (rail, proof, isDismissed) = (call.SpendingRailOf(Provider), Input.Words(Proof), true);
        await call.Get<SpendReconciler>().InTurnAsync(rail, async () =>
        {
            if (await call.Get<SpendingStore>().SpendsAsync(rail, row => row.Proof == proof)
                is not [{ State: SpendState.Unknown or SpendState.Dismissed } spend])
                throw SpendingAccess.NoDecision;
            if (spend.State == SpendState.Unknown)
                isDismissed = await call.Get<Proposals>().SubmitAsync(call, new SpendDismissalProposal(rail, spend),
                    SpendDismissalProposal.SubjectOf(spend), proof) == ProposalOutcome.Done;
        }, call.Stop);
        call.Get<PayoutJob>().Wake(rail);
        return isDismissed;
    }
}
