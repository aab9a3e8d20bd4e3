using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>The webhooks of your organization, oldest first.</summary>
[Named("webhooks"), Needs(Act.ManageOrganization, InSuspension = true)]
internal sealed record ListWebhooks : Query<IReadOnlyList<Webhook>>
{
    protected override async Task<IReadOnlyList<Webhook>> RunAsync(Call call) => await Task.WhenAll(
        (await call.Get<Webhooks>().ListAsync(call.OwnTenant)).OrderBy(row => row.CreatedAt)
        .Select(row => Webhook.OfAsync(call, row)));
}
