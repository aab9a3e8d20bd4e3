using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Host.Documents;

namespace Growr.Host.UseCases.Loans;

/// <summary>
/// Signs the agreement with this hash as the borrower: with your PIN, or with a signature of your own wallet.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="ContractHash">`hash` of the document that was read: SHA-256 in lower-case hex.</param>
/// <param name="Pin">The PIN, 4 to 6 digits.</param>
/// <param name="Signature">Instead of the PIN: a detached JWS over the agreement (RFC 7515, appendix F), signed with
/// the did:key of your own wallet.</param>
[Needs(Act.ApplyForLoans)]
internal sealed record SignLoan(LoanKey Key, string ContractHash, string? Pin = null, string? Signature = null)
    : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self);
        var loan = await call.LoanAsync(Key);
        Input.Either(Pin, Signature);
        var agreement = await call.AgreementAsync(loan);
        if (loan.Signature is null && ContractHash != agreement.Hash)
            throw new RefusedError(
                Codes.Conflict, "This is not the current agreement of the loan. Read it again.", "contractHash");
        if (Signature is null)
            (await call.Accounts.Logins.ProveAsync(call.User, Input.Pin(Pin!))).OrThrow();
        else
            await CheckAsync(call, loan, agreement, Signature);
        if (loan.Status == LoanStatus.Approved && ContractHash == agreement.Hash)
            await KeepAsync(call, loan, agreement);
        var method = Signature is null ? SignatureMethod.Pin : SignatureMethod.Key;
        return await call.ChangeAsync(
            new LoanCommands.Sign(call.IdOf(Key), call.Command, call.ActorAs(loan.UserDid), ContractHash, method));
    }

    /// <summary>The caller's own wallet must have signed the agreement; in a repeat, the one that was kept.</summary>
    private static async Task CheckAsync(Call call, LoanView loan, SignableDocument agreement, string signature)
    {
        var kept = loan.Signature is { } before ? call.Node.Documents.Find(call.Tenant, before.ContractHash) : null;
        var record = await call.Node.Wallets.Find(WalletGateway.IdOf(call.Tenant, call.User));
        if (!DetachedJws.TryParse(signature, out var signed) || record?.IsOwnWallet(signed.Did) != true
            || !signed.IsSignedByItsKey(kept?.Content ?? agreement.Content))
            throw RefusedError.Invalid(
                "signature", "This is not a signature of the agreement by the key of your own wallet.");
    }

    /// <summary>
    /// Keeps the agreement with the lender's signature, the borrower's by the key that the agreement names, and that of
    /// the borrower's own wallet if there is one.
    /// </summary>
    private async Task KeepAsync(Call call, LoanView loan, SignableDocument agreement)
    {
        using var names = await call.OwnNamesAsync() ?? throw RefusedError.NotFound("No such loan.");
        using var borrower = names.KeysIn(loan.ProjectKey);
        call.Node.Documents.Keep(call.Tenant, agreement, () =>
        [
            DetachedJws.Sign(agreement.Content, call.Now, call.Node.Verifiers.SignerOf(call.Tenant)),
            DetachedJws.Sign(agreement.Content, call.Now, new Ed25519Signer(borrower)),
        ]);
        // The paper may be there from an earlier try of which the loan has not heard.
        if (Signature is not null && loan.Signature is null)
            call.Node.Documents.Add(call.Tenant, agreement.Hash, Signature);
    }
}
