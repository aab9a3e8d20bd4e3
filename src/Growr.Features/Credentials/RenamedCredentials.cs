using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Credentials;

/// <summary>
/// Issues credentials again that name a former address of their organization, or a key of a former host. Other
/// verifiers would find neither their key nor their status. The claims, the expiry date and a suspension stay.
/// </summary>
internal static class RenamedCredentials
{
    /// <summary>Call it before credentials leave the organization. A repeat finishes what was cut short.</summary>
    public static async Task ReissueAsync(GrowrNode node, EntityId record)
    {
        var tenant = record.Tenant;
        using var opened = node.Identities.WebNameOf(tenant) is null ? null : await node.Wallets.OpenAsync(record);
        var renamed = (opened?.Credentials ?? []).Where(held => held.Content.Status is { Uri: var uri }
            && (StatusAddress.Split(uri).FirstUri != node.StatusLists.UriOf(tenant)
                || node.Identities.IsExposed(tenant, held.Content.Issuer, held.Content.KeyId))).ToList();
        foreach (var held in renamed.Where(await node.ReissuableAsync(tenant, renamed)))
            await ReplaceAsync(node, record, held, VerificationKey.Of(opened!.Holder.PublicKey));
    }

    private static async Task ReplaceAsync(GrowrNode node, EntityId record, HeldCredential held, VerificationKey holder)
    {
        var tenant = record.Tenant;
        var id = Reissuing.Short($"{held.Id}\0{node.StatusLists.UriOf(tenant)}");
        var order = Reissuing.OrderOf(record, held, holder, id, ActorId.System);
        // A credential that has ended stays as it is. Its own organization still reads it.
        if (await node.Issuing.IssueAsync(order) is not IssueOutcome.Issued issued
            || !HeldCredential.TryRead(issued.Text, out var next)
            || await node.Wallets.StoreAsync(record, order.CommandId, order.By, next) is Replies.Refused) return;
        await node.EndReplacedAsync(tenant, new(record.Key), next);
        if (await node.Wallets.DropAsync(record, order.CommandId, order.By, old => old.Id == held.Id) is { } refusal)
            throw new RefusedError(refusal);
    }
}
