using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;

namespace Growr.Node.Running;

/// <summary>Signs funding receipts with the organization's DID key.</summary>
public sealed class ReceiptSigner(ISigner signer, bool isSandbox = false) : IReceiptSigner
{
    public string Did => signer.Did();
    public string KeyId => signer.KeyId;
    public bool IsSandbox => isSandbox;
    public byte[] Sign(ReadOnlySpan<byte> message) => signer.Sign(message);
}
