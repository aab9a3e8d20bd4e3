using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>The API keys of your organization, oldest first, also those that no longer work.</summary>
[Named("apiKeys"), Needs(Act.ManageOrganization, InSuspension = true)]
internal sealed record ListApiKeys : ListQuery<Page<ApiKey>>
{
    protected override async Task<Page<ApiKey>> RunAsync(Call call) => this.PageOf(
        await call.Get<ApiKeys>().ListAsync(call.OwnTenant), "key/", key => $"{key.CreatedAt.UtcTicks:D20}/{key.Id}");
}
