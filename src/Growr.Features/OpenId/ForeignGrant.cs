using Growr.Actors.Identity.OpenId;

namespace Growr.Features.OpenId;

/// <summary>What the code of an offer was exchanged for. The code is good once; this is good until the credential is there, however often its issuer has to be asked.</summary>
/// <param name="Issuer">The credential issuer's identifier, as it writes it.</param>
/// <param name="Places">Where it is asked.</param>
/// <param name="AccessToken">Opens the credential.</param>
/// <param name="CredentialIdentifier">Which one, where the issuer gave it a name; null where its configuration says it.</param>
internal sealed record ForeignGrant(
    string Issuer,
    ForeignIssuerPlaces Places,
    string AccessToken,
    string? CredentialIdentifier
)
{
    public override string ToString() => $"grant of {Issuer}";
}
