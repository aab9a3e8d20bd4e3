using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Integrations;

namespace Growr.Host.UseCases.Integrations;

/// <summary>Ends an API key of your organization at once and for good, whoever has made it.</summary>
/// <param name="Id">ID of the key.</param>
[Needs(Act.ManageOrganization)]
internal sealed record RevokeApiKey(ActorId Id) : Command<ApiKey>
{
    protected override async Task<ApiKey> RunAsync(Call call)
    {
        await call.Desks.ApiKeys.RevokeAsync(call.OwnTenant, Id.Value);
        return await call.Desks.ApiKeys.FindAsync(call.Tenant, Id.Value)
            ?? throw RefusedError.NotFound("No such API key.");
    }
}
