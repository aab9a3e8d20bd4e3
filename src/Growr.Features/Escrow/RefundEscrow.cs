using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Escrow;

/// <summary>
/// Prepares the PSBT that pays your escrow back to your address for repayments. Your signature is enough when a deposit
/// has 4,320 confirmations. Call it again to raise the fee.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="FeeRate">In sat/vB; by default the estimate of the Bitcoin node.</param>
/// <param name="IsEarly">True for a refund that does not wait, and needs two signatures.</param>
[Needs(Act.HandleIntents), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record RefundEscrow(IntentId IntentId, int? FeeRate = null, bool IsEarly = false) : Command<IntentView>
{
    protected override Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        return call.Get<EscrowExits>()
            .PrepareAsync(call, IntentId, IsEarly ? EscrowExit.EarlyRefund : EscrowExit.Refund, FeeRate);
    }

    protected override Task<IntentView> RepeatAsync(Call call) => call.Get<IntentDesk>().CurrentAsync(call, IntentId);
}
