using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Accounts;
using Growr.Node.Documents;

namespace Growr.Features.Loans;

/// <summary>How a borrower signs a paper of a loan.</summary>
internal static class BorrowerSigning
{
    public static RefusedError NotCurrent =>
        new(Codes.Conflict, "This is not the current agreement of the loan. Read it again.", "contractHash");

    /// <summary>The caller must know the PIN, or their own wallet must have signed the paper.</summary>
    public static async Task<SignatureMethod> ProveAsync(Call call, byte[] paper, string? pin, string? signature)
    {
        if (signature is null)
        {
            (await call.Get<Logins>().ProveAsync(call.User, Input.Pin(pin!))).OrThrow();
            return SignatureMethod.Pin;
        }
        var record = await call.Node.Wallets.Find(WalletGateway.IdOf(call.Tenant, call.User));
        return DetachedJws.TryParse(signature, out var signed) && record?.IsOwnWallet(signed.Did) == true
            && signed.IsSignedByItsKey(paper)
            ? SignatureMethod.Key
            : throw RefusedError.Invalid(
                "signature", "This is not a signature of the agreement by the key of your own wallet.");
    }

    /// <summary>
    /// Keeps the paper with the lender's signature, the borrower's by the key that the paper names, and that of the
    /// borrower's own wallet if there is one.
    /// </summary>
    public static async Task KeepAsync(Call call, LoanView loan, SignableDocument paper, string? signature)
    {
        using var names = await call.OwnNamesAsync() ?? throw RefusedError.NotFound("No such loan.");
        using var borrower = names.KeysIn(loan.ProjectKey);
        call.Node.Documents.Keep(call.Tenant, paper, () =>
        [
            DetachedJws.Sign(paper.Content, call.Now, call.Node.Verifiers.SignerOf(call.Tenant)),
            DetachedJws.Sign(paper.Content, call.Now, new Ed25519Signer(borrower)),
        ]);
        // The paper may be there from an earlier try of which the loan has not heard.
        if (signature is not null)
            call.Node.Documents.Add(call.Tenant, paper.Hash, signature);
    }
}
