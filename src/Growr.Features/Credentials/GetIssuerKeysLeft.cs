using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;

namespace Growr.Features.Credentials;

/// <summary>How often `rotateIssuerKey` can be used now. Your organization can have 100 keys in five years.</summary>
[Named("issuerKeysLeft"), Needs(Act.IssueCredentials)]
internal sealed record GetIssuerKeysLeft : Query<int>
{
    protected override async Task<int> RunAsync(Call call)
    {
        call.NeedsIssuer();
        var keys = await call.Node.Entities.Query<IssuerKeys>(new IssuerQueries.GetKeys(call.IssuerId()));
        return (keys ?? new([])).LeftAt(call.Now);
    }
}
