using System.Collections.Immutable;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>
/// Issues your credentials again for the key of your own wallet. Store them, and then send `finishWalletMove`; until
/// then the node keeps your record. A new copy ends an earlier one.
/// </summary>
/// <param name="Proof">Proof of the wallet's key, as for a credential of your organization (OpenID4VCI, proof type
/// jwt).</param>
/// <param name="Pin">Your PIN.</param>
/// <param name="GivesUp">True to give up credentials of other issuers, which do not work with the new key.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.RunAgain)]
internal sealed record CopyRecordToWallet(string Proof, string Pin, bool GivesUp = false) : Command<CopiedRecord>
{
    // The wallet is linked only after the transfer completes, so a browser that fails to store its copy can try again
    // without an admin. From then on wallet.js checks requests for credentials itself, because a lender that
    // checked them would learn where the borrower applies.

    protected override async Task<CopiedRecord> RunAsync(Call call)
    {
        (await call.Get<Logins>().ProveAsync(call.User, Input.Pin(Pin))).OrThrow();
        await call.Get<CreditHistories>().UpdateAsync(call.OwnRecordId());
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        // The first try has used up the nonce of the proof.
        if (record.Copy?.MadeBy == call.Command && DidKey.TryParse(record.Copy.Did, out var proven))
            return await ReissueAsync(call, opened, proven);
        if (!GivesUp
            && WalletMoves.LossOf(opened, await call.Node.ReissuableAsync(id.Tenant, opened.Credentials)) is { } loss)
            throw new RefusedError(loss);
        var door = call.Get<AccountKeys>().Lookup("holder door", id.Key);
        return (await call.Get<AttemptLimits>().CountAsync<CopiedRecord>(
            door, LockPolicy.Reissue, async () => await CopyAsync(call, record, opened))).OrThrow();
    }

    private async Task<CopiedRecord> CopyAsync(Call call, CreditRecordView record, OpenRecord opened)
    {
        var key = call.Get<OpenIdDesks>().Real(call.Tenant).Issuance.ProvenKey(call.Tenant, Proof);
        var (id, did) = (call.OwnRecordId(), DidKey.Format(key));
        if (did == record.Did)
            throw RefusedError.Invalid("proof", "Your record already has this key. Use a new one.");
        if (await call.Node.Holders.ClaimAsync(id, call.User, did) is { } taken)
            throw new RefusedError(taken);
        // The record comes first: once it names this key, the earlier copy can no longer become the only one.
        (await call.Node.Wallets.Send(
            new CreditRecordCommands.NoteCopy(id, call.Command, call.User, did, record.Version))).OrThrow();
        await call.EndCopiesAsync(record.Copy?.Did);
        return await ReissueAsync(call, opened, key);
    }

    private static async Task<CopiedRecord> ReissueAsync(Call call, OpenRecord opened, VerificationKey key)
    {
        var copies = ImmutableArray.CreateBuilder<string>();
        foreach (var held in opened.Credentials.Where(await call.Node.ReissuableAsync(call.Tenant, opened.Credentials)))
            if (await call.ReissueAsync(held, key) is { } copy)
                copies.Add(copy.Text);
        return new(DidKey.Format(key), copies.ToImmutable());
    }
}

/// <summary>Your credentials, issued again for your own wallet.</summary>
/// <param name="Did">DID of the wallet's key.</param>
/// <param name="Credentials">The credentials as SD-JWT VCs, with all their claims.</param>
internal sealed record CopiedRecord(string Did, ImmutableArray<string> Credentials)
{
    public override string ToString() => $"copy of {Credentials.Length} credentials";
}
