using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Gives you a new key, for example because somebody else may know the old one. Credentials of your organization are
/// issued again for it.
/// </summary>
/// <param name="GivesUp">True to give up credentials of other issuers, which do not work with the new key.</param>
[Needs(Act.ReadCreditRecord)]
internal sealed record RotateHolderKey(bool GivesUp = false) : Command<RecordOverview>
{
    protected override async Task<RecordOverview> RunAsync(Call call)
    {
        // The new credentials come first, then the old ones end: at no moment is the borrower without.
        var (id, record) = await call.Get<Borrowers>().OwnAsync(call);
        var door = call.Get<AccountKeys>().Lookup("holder door", id.Key);
        if (record.Moves.Contains(call.Command))
            await RotateAsync();
        else
            (await call.Get<AttemptLimits>().CountAsync(door, LockPolicy.Reissue, RotateAsync)).OrThrow();
        using var opened = await call.Get<Borrowers>().OpenOwnAsync(call);
        foreach (var held in opened.Credentials.Where(held => IsOfOwnIssuer(call, held)))
            await EndReplacedAsync(call, held);
        return await call.OverviewAsync();

        async Task<Answer<bool>> RotateAsync()
        {
            (await call.Node.WalletMoves.RotateHolderAsync(
                id, call.Command, call.User, GivesUp, held => IsOfOwnIssuer(call, held),
                (held, key) => IssueAsync(call, held, key))).OrThrow();
            return true;
        }
    }

    // An organization signs again only what it has signed, and only for its own people, whose keys it knows.
    private static bool IsOfOwnIssuer(Call call, HeldCredential held) =>
        held.Content.Status is not null && call.Node.Identities.OrganizationOf(held.Content.Issuer) == call.Tenant
        && held.IsIssued(call.Node.Verifiers);

    private static async Task EndReplacedAsync(Call call, HeldCredential held)
    {
        var ended = await call.Node.Issuing.EndReplacedAsync(
            call.Tenant, new CommandId($"ended:{Short(held.Id)}"), call.User, (int)held.Content.Status!.Index);
        // What was revoked meanwhile has ended, too.
        if (ended is Replies.Refused { Refusal: { Code: not Codes.IllegalState } why })
            throw new RefusedError(why);
    }

    private static async Task<HeldCredential?> IssueAsync(Call call, HeldCredential held, VerificationKey key)
    {
        // A rotation that was cut may have left it standing, and only its successor leads to it.
        await EndReplacedAsync(call, held);
        var id = Short($"{held.Id}\0{key.Thumbprint()}");
        var outcome = await call.Node.Issuing.IssueAsync(new IssueOrder
        {
            Tenant = call.Tenant,
            CommandId = new CommandId($"anew:{id}"),
            By = call.User,
            CredentialId = id,
            Category = held.Category,
            Claims = held.Content.CategoryClaims(),
            Person = call.User,
            Holder = key,
            InPlaceOf = (int)held.Content.Status!.Index,
        });
        return outcome switch
        {
            IssueOutcome.Issued issued when HeldCredential.TryRead(issued.Text, out var next) => next,
            // Revoked or expired: worth nothing under any key.
            IssueOutcome.Refused { Refusal.Code: Codes.IllegalState } => null,
            IssueOutcome.Refused no => throw new RefusedError(no.Refusal),
            _ => throw new InvalidOperationException("What was issued can be read."),
        };
    }

    private static string Short(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 20));
}
