using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Borrowers who wait for a credential, oldest first. Borrowers see only their own requests.</summary>
[Named("vcRequests"), Needs(Act.IssueCredentials), ForKeys(ApiRight.IssueCredentials)]
internal sealed record ListVCRequests : ListQuery<Page<CredentialWish>>
{
    protected override async Task<Page<CredentialWish>> RunAsync(Call call) =>
        this.PageOf(await call.WishesAsync(), "wish/", one => $"{one.At.UtcTicks:D20}/{one.Id}");
}
