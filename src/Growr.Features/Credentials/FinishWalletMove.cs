using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Confirms that your wallet has stored the answer of `copyRecordToWallet`. The node then destroys its own copy.
/// CONFLICT if your record has gained a credential meanwhile.
/// </summary>
/// <param name="Did">DID of the copy that you stored. CONFLICT if another wallet has made a later one.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record FinishWalletMove(string? Did = null) : Command<RecordOverview>
{
    protected override async Task<RecordOverview> RunAsync(Call call)
    {
        var moved = await call.ChangeRecordAsync(
            id => call.Node.WalletMoves.LeaveToCopyAsync(id, call.Command, call.User, Did));
        // An exported file may still hold the old key.
        foreach (var old in (await call.StandingAsync(moved.Did)).Select(copy => copy.Replaces).OfType<string>())
            await call.EndAsync(old, CredentialState.Superseded);
        return moved;
    }

    protected override Task<RecordOverview> RepeatAsync(Call call) => call.OverviewAsync();
}
