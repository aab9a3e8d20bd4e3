using Growr.Actors.Tenancy;
using Growr.Features.Investing;

namespace Growr.Features.Escrow;

/// <summary>
/// Hands in a signed PSBT of an escrow, also the arbiter's. With enough signatures the node broadcasts it, and does
/// so again if the network drops it.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="Psbt">The signed PSBT, in Base64 or hex.</param>
[Needs(Act.HandleIntents), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record SignEscrow(IntentId IntentId, string Psbt) : Command<IntentView>
{
    protected override Task<IntentView> RunAsync(Call call) => call.Get<EscrowExits>().SignAsync(call, IntentId, Psbt);

    protected override Task<IntentView> RepeatAsync(Call call) => call.Get<IntentDesk>().CurrentAsync(call, IntentId);
}
