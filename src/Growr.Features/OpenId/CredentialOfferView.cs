namespace Growr.Features.OpenId;

/// <summary>A credential that is offered to a wallet.</summary>
/// <param name="Link">Link that opens the wallet. Show it as a link or a QR code.</param>
/// <param name="TransactionCode">Code for the borrower, who must not get it the same way as the link. Null if the node
/// has sent it by text message.</param>
/// <param name="ExpiresAt">When the offer expires.</param>
internal sealed record CredentialOfferView(string Link, string? TransactionCode, DateTimeOffset ExpiresAt)
{
    public override string ToString() => "credential offer";
}
