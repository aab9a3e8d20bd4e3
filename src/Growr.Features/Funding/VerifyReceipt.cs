using System.Text.Json.Nodes;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;

namespace Growr.Features.Funding;

/// <summary>
/// Checks whether a receipt was signed by the organization that it names, and shows its content. A receipt cannot show
/// whether the money was paid back later.
/// </summary>
[Anyone]
internal sealed record VerifyReceipt(string Receipt) : Query<ReceiptCheck>
{
    protected override Task<ReceiptCheck> RunAsync(Call call) => Task.FromResult(Check(call.Node));

    /// <summary>By the DID in the receipt itself: an organization of this node, or one whose DID is its key.</summary>
    private ReceiptCheck Check(GrowrNode node)
    {
        if (!Jws.TryParse(Receipt, CharsMax, out var jws, takesSandbox: true) || jws.Type != FundingReceipt.Type
            || jws.Payload.Text("originatorDid") is not { } did)
            return ReceiptCheck.No("This is not a receipt.");
        if (jws.IsSandbox)
            return ReceiptCheck.No("This receipt was signed by a sandbox, to try things out: no money came in.");
        var organization = node.Organizations.FirstOrDefault(one => node.Verifiers.SignerOf(one.Id).Did() == did);
        VerificationKey? key = organization is not null ? node.Verifiers.SignerOf(organization.Id).Key
            : DidKey.TryParse(did, out var own) ? own : null;
        if (key is null)
            return ReceiptCheck.No("This node does not know the key of the organization that the receipt names.");
        if (jws.KeyId?.Split('#')[0] != did || !jws.IsSignedBy(key))
            return ReceiptCheck.No("The receipt was not signed by the organization that it names.");
        return new ReceiptCheck(true, null, organization?.Name, JsonNode.Parse(jws.Payload.GetRawText())!.AsObject());
    }

    // A receipt has some six hundred, with the longest proof.
    private const int CharsMax = 8 * 1024;
}
