using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>
/// Revokes a credential for good, under every key that its holder has had. You can also revoke one that a newer
/// credential has replaced: loans for which it was shown are then not paid out.
/// </summary>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RevokeVC(string Id, StatusReason Reason) : Command<IssuedCredential>
{
    protected override Task<IssuedCredential> RunAsync(Call call) =>
        call.SetStateAsync(Id, CredentialState.Revoked, Reason);
}
