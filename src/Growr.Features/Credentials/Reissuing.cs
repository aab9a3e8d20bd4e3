using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Credentials;

/// <summary>Issues an organization's credentials again for a holder's next key, and ends those of an old key.</summary>
internal static class Reissuing
{
    /// <summary>Tells which credentials of a record the organization can sign again: only those that it has issued.
    /// </summary>
    public static async Task<Func<HeldCredential, bool>> ReissuableAsync(
        this GrowrNode node, TenantId tenant, IEnumerable<HeldCredential> credentials)
    {
        var verifiers = node.Verifiers.For(tenant);
        await verifiers.LearnSignersAsync(credentials.Where(IsOwn));
        return held => IsOwn(held) && held.IsIssued(verifiers);

        bool IsOwn(HeldCredential held) =>
            held.Content.Status is not null && node.Identities.OrganizationOf(held.Content.Issuer, tenant) == tenant;
    }

    public static Task EndReplacedAsync(this Call call, HeldCredential held) =>
        call.Node.EndReplacedAsync(call.Tenant, call.User, held);

    public static async Task EndReplacedAsync(this GrowrNode node, TenantId tenant, ActorId holder, HeldCredential held)
    {
        var ended = await node.Issuing.EndReplacedAsync(
            tenant, new CommandId($"ended:{Short(held.Id)}"), holder, StatusAddress.PlaceOf(held.Content.Status!));
        // What was revoked meanwhile has ended, too.
        if (ended is Replies.Refused { Refusal: { Code: not Codes.IllegalState } why })
            throw new RefusedError(why);
    }

    public static async Task<HeldCredential?> ReissueAsync(this Call call, HeldCredential held, VerificationKey key)
    {
        // A rotation that was cut may have left it standing, and only its successor leads to it.
        await EndReplacedAsync(call, held);
        var id = Short($"{held.Id}\0{key.Thumbprint()}\0{call.Command}");
        var outcome = await call.Node.Issuing.IssueAsync(OrderOf(call.OwnRecordId(), held, key, id, call.User));
        return outcome switch
        {
            IssueOutcome.Issued issued when HeldCredential.TryRead(issued.Text, out var next) => next,
            // Revoked or expired: worth nothing under any key.
            IssueOutcome.Refused { Refusal.Code: Codes.IllegalState } => null,
            IssueOutcome.Refused no => throw new RefusedError(no.Refusal),
            _ => throw new InvalidOperationException("What was issued can be read."),
        };
    }

    public static IssueOrder OrderOf(
        EntityId record, HeldCredential held, VerificationKey key, string id, ActorId by) => new()
        {
            Tenant = record.Tenant,
            CommandId = new CommandId($"anew:{id}"),
            By = by,
            CredentialId = id,
            Category = held.Category,
            Claims = held.Content.CategoryClaims(),
            Person = new(record.Key),
            Holder = key,
            InPlaceOf = StatusAddress.PlaceOf(held.Content.Status!),
        };

    /// <summary>Ends the copies of a move that was never finished.</summary>
    public static async Task EndCopiesAsync(this Call call, string? wallet)
    {
        foreach (var copy in (await call.StandingAsync(wallet)).Where(one => one.Replaces is not null))
            await call.EndAsync(copy.Id, CredentialState.Superseded);
    }

    /// <summary>The organization's credentials for a did:key that are neither revoked nor replaced.</summary>
    public static async Task<List<IssuedCredential>> StandingAsync(this Call call, string? did)
    {
        List<IssuedCredential> all = [];
        for (var hasMore = DidKey.TryParse(did, out var key); hasMore;)
        {
            var page = await call.Node.Issuing.ListAsync(
                new(call.IssuerId(), all.LastOrDefault()?.Id, IdentityLimits.IssuedPageMax)
                {
                    Holders = [key.Thumbprint()],
                });
            all.AddRange(page.Items);
            hasMore = page.HasMore;
        }
        return all.FindAll(one => one.State is CredentialState.Valid or CredentialState.Suspended);
    }

    /// <summary>Marks a credential as revoked or replaced, unless it was revoked meanwhile.</summary>
    public static async Task EndAsync(this Call call, string id, CredentialState state)
    {
        var reply = await call.Node.Issuing.SetStateAsync(new(
            call.IssuerId(), new($"ended:{Short($"{id}\0{state}\0{call.User}")}"), call.User, id, state,
            state == CredentialState.Revoked ? StatusReason.HolderAsked : StatusReason.Superseded));
        if (reply is Replies.Refused { Refusal: { Code: not Codes.IllegalState } why })
            throw new RefusedError(why);
    }

    public static string Short(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 20));
}
