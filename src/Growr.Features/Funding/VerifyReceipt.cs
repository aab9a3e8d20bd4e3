using System.Text.Json.Nodes;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;

namespace Growr.Features.Funding;

/// <summary>
/// Checks whether a receipt was signed by the organization that it names, and shows its content. A receipt cannot show
/// whether the money was paid back later. On the organization's node it is not valid once its entry was taken back.
/// After an organization has moved, a receipt is valid only on a node that has its entry.
/// </summary>
[Anyone]
internal sealed record VerifyReceipt(string Receipt) : Query<ReceiptCheck>
{
    protected override Task<ReceiptCheck> RunAsync(Call call) => CheckAsync(call.Node);

    /// <summary>By the DID in the receipt itself: an organization of this node, or one whose DID is its key.</summary>
    private async Task<ReceiptCheck> CheckAsync(GrowrNode node)
    {
        if (!Jws.TryParse(Receipt, CharsMax, out var jws, takesSandbox: true) || jws.Type != FundingReceipt.Type
            || jws.Payload.Text("originatorDid") is not { } did)
            return ReceiptCheck.No("This is not a receipt.");
        if (jws.IsSandbox)
            return ReceiptCheck.No("This receipt was signed by a sandbox, to try things out: no money came in.");
        var organization = node.Organizations.FirstOrDefault(lender =>
            node.Guard.Read<string>(lender.Id, () => [node.Verifiers.SignerOf(lender.Id).Did()]).Contains(did));
        VerificationKey? key = organization is not null ? node.Verifiers.SignerOf(organization.Id).Key
            : DidKey.TryParse(did, out var own) ? own : null;
        if (key is null)
            return ReceiptCheck.No("This node does not know the key of the organization that the receipt names.");
        if (jws.KeyId?.Split('#')[0] != did || !jws.IsSignedBy(key))
            return ReceiptCheck.No("The receipt was not signed by the organization that it names.");
        // Money that counts again after a reorganization has another entry, with another receipt.
        var entry = organization is not null && jws.Payload.Text("projectKey") is { } project && Ids.IsValid(project)
            ? (await node.Funding.Find(organization.Id, new(project)))?.Rows
                .FirstOrDefault(one => one.Row.Key.Value == jws.Payload.Text("fundingKey"))
            : null;
        // Only a move makes the entry necessary. Otherwise a lender could disown a receipt by going back to a backup.
        var isHeld = entry?.Receipt == Receipt;
        if (organization is null
            ? await node.Get<IMovedIssuers>().HasMovedAsync(did)
            : organization.Move is not null && !isHeld)
            return ReceiptCheck.No("The organization has moved, so only its present host can confirm this receipt.");
        if (organization?.MovedAt is not null && !isHeld)
            return ReceiptCheck.No("The organization has no entry for this receipt. A former host may have made it.");
        if (entry?.Status == FundingRowStatus.Reverted)
            return ReceiptCheck.No("The payment of this receipt was reversed, so it is no longer valid.");
        return new ReceiptCheck(true, null, organization?.Name, JsonNode.Parse(jws.Payload.GetRawText())!.AsObject());
    }

    // A receipt has some six hundred, with the longest proof.
    private const int CharsMax = 8 * 1024;
}
