using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Credentials;

/// <summary>
/// Issues credentials into records that the node keeps. What a new one says anew ends once it is there: its holder is never without, and cannot go on showing
/// what has changed since.
/// </summary>
internal static class RecordIssuance
{
    /// <exception cref="RefusedError">Nothing was issued, or it is not in the record yet; the same again goes on.</exception>
    public static async Task<IssuedCredential> IssueAsync(GrowrNode node, EntityId record, IssueOrder order)
    {
        var outcome = await node.Issuing.IssueAsync(order);
        if (outcome is IssueOutcome.Refused no) throw new RefusedError(no.Refusal);
        var issued = (IssueOutcome.Issued)outcome;
        // A repeat that comes late: something newer stands in its place, or its issuer has taken it back.
        if (issued.Credential.State is CredentialState.Superseded or CredentialState.Revoked) return issued.Credential;
        if (!HeldCredential.TryRead(issued.Text, out var held)) throw new InvalidOperationException($"{issued.Credential.Id} cannot be read.");
        (await node.Wallets.StoreAsync(record, order.CommandId, order.By, held)).OrThrow();
        await EndFormerAsync(node, record, order);
        return issued.Credential;
    }

    /// <summary>Ends what a credential says anew, now that its holder has it, and takes that out of her record.</summary>
    /// <exception cref="RefusedError">Not all of it has ended yet; the same again goes on.</exception>
    public static async Task EndFormerAsync(GrowrNode node, EntityId record, IssueOrder order)
    {
        var ended = ((IssuerReplies.Ended)(await node.Issuing.EndFormerAsync(order)).OrThrow()).StatusIndexes;
        if (!ended.IsEmpty && await node.Wallets.DropAsync(record, new CommandId($"{order.CommandId}:over"), order.By, IsOver) is { } why) throw new RefusedError(why);

        bool IsOver(HeldCredential one) =>
            node.Identities.OrganizationOf(one.Content.Issuer, order.Tenant) == order.Tenant
            && one.Content.Status is { } status && ended.Contains(StatusAddress.PlaceOf(status));
    }
}
