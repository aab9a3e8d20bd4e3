using Growr.Actors.Identity.Trust;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>Issuers that your organization trusts besides itself.</summary>
[Needs(Act.ManageProjects)]
internal sealed record GetTrustedIssuers : Query<IReadOnlyList<Trusted>>
{
    protected override async Task<IReadOnlyList<Trusted>> RunAsync(Call call) =>
        (await call.Node.Issuers.TrustAsync(call.Tenant)).Issuers;
}
