using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Makes a suspended credential count again.</summary>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials), OnRepeat(Repeat.RunAgain)]
internal sealed record ResumeVC(string Id, StatusReason Reason) : Command<IssuedCredential>
{
    protected override Task<IssuedCredential> RunAsync(Call call) =>
        call.SetStateAsync(Id, CredentialState.Valid, Reason);
}
