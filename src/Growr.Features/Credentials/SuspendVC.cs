using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Suspends a credential. It does not count until it is resumed.</summary>
[Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record SuspendVC(string Id, StatusReason Reason) : Command<IssuedCredential>
{
    protected override Task<IssuedCredential> RunAsync(Call call) =>
        call.SetStateAsync(Id, CredentialState.Suspended, Reason);
}
