using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.OpenId;

namespace Growr.Features.Credentials;

/// <summary>
/// Frees a borrower's account from a lost wallet, or from a lender that no longer keeps their record. Your
/// organization's credentials for that key are revoked, and the node keeps the record again. Loans and history stay.
/// </summary>
/// <param name="BorrowerId">ID of the borrower.</param>
[Needs(Act.IssueCredentials), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ResetWallet(ActorId BorrowerId) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        call.NeedsIssuer();
        var (id, record) = await call.Get<Borrowers>().OfAsync(call, BorrowerId);
        // A repeat that comes late must not reset the next wallet.
        if (record.Moves.Contains(call.Command))
            return true;
        if (record is { Custodian: Custodian.Custodial, Wallet: null, Copy: null })
            throw new RefusedError(Codes.IllegalState, "This borrower has no wallet and no record at another lender.");
        call.Get<OpenIdDesks>().ForgetPerson(call.Tenant, BorrowerId);
        // Revoking these copies would also revoke their originals, which the node still keeps.
        await call.EndCopiesAsync(record.Copy?.Did);
        // The record changes last, because a retry finds the lost keys only there.
        foreach (var did in (string?[])[record.Wallet, record.Custodian == Custodian.Self ? record.Did : null])
            foreach (var lost in await call.StandingAsync(did))
                await call.EndAsync(lost.Id, CredentialState.Revoked);
        (await call.Node.WalletMoves.ResetAsync(id, call.Command, call.User, record)).OrThrow();
        return true;
    }
}
