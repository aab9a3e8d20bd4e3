using Growr.Actors.Identity;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>Verifies a credential that was issued to your key, and adds it to your record.</summary>
/// <param name="Credential">The credential, as its issuer gave it.</param>
/// <param name="Offer">Instead of a credential: the link of an issuer outside this node (OpenID4VCI), which issues one
/// to your key.</param>
/// <param name="TransactionCode">The code that the issuer gave you for the offer, if there is one.</param>
[Needs(Act.ReadCreditRecord), OnRepeat(Repeat.RunAgain)]
internal sealed record GetVC(string? Credential = null, string? Offer = null, string? TransactionCode = null)
    : Command<CredentialView>
{
    protected override Task<CredentialView> RunAsync(Call call) => call.ElsewhereAsync(() => TakeAsync(call));

    private async Task<CredentialView> TakeAsync(Call call)
    {
        Input.Either(Credential, Offer);
        var (node, abroad, (id, record)) =
            (call.Node, call.Get<OpenIdDesks>().Abroad, await call.Get<Borrowers>().OwnAsync(call));
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        // An offer is good once: a repeat gets what came of it.
        if (record.Credentials.FirstOrDefault(one => one.StoredBy == call.Command) is { } before
            && opened.Credentials.FirstOrDefault(one => one.Id == before.Id) is { } known)
            return CredentialView.Of(known, call);
        // The issuer gives it once: somebody without room for it keeps the offer.
        if (Offer is not null && record.Credentials.Length >= IdentityLimits.RecordCredentialsMax)
            throw new RefusedError(CreditRecord.Full);
        var text = Credential
            ?? await abroad.TakeUpAsync(id, Offer!, TransactionCode, new Ed25519Signer(opened.Holder));
        if (!HeldCredential.TryRead(text, out var held))
            throw new RefusedError(Malformed);
        var verifiers = node.Verifiers.For(call.Tenant);
        await verifiers.LearnSignersAsync([held]);
        if (node.Wallets.FaultOf(opened, held, verifiers) is { } fault)
            throw new RefusedError(fault);
        var stored = await node.Wallets.StoreAsync(id, call.Command, call.User, held);
        // Nor does it wait for a record that was erased meanwhile.
        if (Offer is not null && stored is not Replies.Refused { Refusal.Code: not Codes.NotFound })
            abroad.Forget(id, Offer);
        stored.OrThrow();
        return CredentialView.Of(held, call, verifiers);
    }

    private static readonly Refusal Malformed =
        new(Codes.VcInvalid,
            "This is not a credential. Send it exactly as its issuer gave it.")
        { Reasons = ["Malformed"] };
}
