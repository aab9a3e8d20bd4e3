using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>
/// Starts your credit record, also after you have erased an earlier one. The node keeps it, or you keep it in a wallet
/// of your own, which must prove its key.
/// </summary>
/// <param name="Custodian">Who keeps the record; by default CUSTODIAL.</param>
/// <param name="Proof">Proof of your own wallet's key, as for a credential of your organization (OpenID4VCI, proof type
/// jwt).</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record CreateWallet(Custodian? Custodian = null, string? Proof = null) : Command<RecordOverview>
{
    protected override async Task<RecordOverview> RunAsync(Call call)
    {
        // Beginning and leaving are two commands to the record.
        var (id, leave) = (call.OwnRecordId(), new CommandId($"{call.Command}:own"));
        var record = await call.Node.Wallets.Find(id) is { IsErased: false } known
            ? known
            : await call.Node.Wallets.BeginAsync(id, call.Command, call.User);
        if (Custodian is null or Actors.Identity.Record.Custodian.Custodial || record.Moves.Contains(leave))
            return RecordOverview.Of(record);
        if (Proof is null)
            throw RefusedError.Invalid("proof", "A wallet of your own must prove its key. Send the proof, too.");
        var wallet = DidKey.Format(call.Get<OpenIdDesks>().Issuance.ProvenKey(call.Tenant, Proof));
        (await call.Node.WalletMoves.LeaveToWalletAsync(id, leave, call.User, wallet)).OrThrow();
        return await call.OverviewAsync();
    }

    protected override Task<RecordOverview> RepeatAsync(Call call) => call.OverviewAsync();
}
