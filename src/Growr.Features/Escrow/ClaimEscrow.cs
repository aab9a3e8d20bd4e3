using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Escrow;

/// <summary>
/// Prepares the PSBT that pays an escrow to the project, once the organization has signed the contract too. What is
/// more than the contract leaves to pay goes back to the investor. Call it again to raise the fee. It spends up to ten
/// confirmed deposits, and its fee can be up to a tenth of them. An excess below 546 sat does not go back.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="FeeRate">In sat/vB; by default the estimate of the Bitcoin node.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ClaimEscrow(IntentId IntentId, int? FeeRate = null) : Command<IntentView>
{
    protected override Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        return call.Get<EscrowExits>().PrepareAsync(call, IntentId, EscrowExit.Claim, FeeRate);
    }

    protected override Task<IntentView> RepeatAsync(Call call) => call.Get<IntentDesk>().CurrentAsync(call, IntentId);
}
