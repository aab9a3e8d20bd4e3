using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>Ends an API key of your organization at once and for good, whoever has made it.</summary>
/// <param name="Id">ID of the key.</param>
[Needs(Act.ManageOrganization), Essential, Undated, OnRepeat(Repeat.OwnAnswer)]
internal sealed record RevokeApiKey(ActorId Id) : Command<ApiKey>
{
    protected override async Task<ApiKey> RunAsync(Call call)
    {
        await call.Get<ApiKeys>().RevokeAsync(call.OwnTenant, Id.Value);
        return await call.Get<ApiKeys>().FindAsync(call.Tenant, Id.Value)
            ?? throw RefusedError.NotFound("No such API key.");
    }

    // A revoked key stays revoked.
    protected override Task<ApiKey> RepeatAsync(Call call) => RunAsync(call);
}
