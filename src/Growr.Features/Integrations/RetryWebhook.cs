using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>Tries all messages that wait now, without their pauses. A webhook that has stopped goes on.</summary>
/// <param name="Id">ID of the webhook.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.OwnAnswer)]
internal sealed record RetryWebhook(string Id) : Command<Webhook>
{
    protected override async Task<Webhook> RunAsync(Call call) => await Webhook.OfAsync(
        call, await call.Get<Webhooks>().RetryAsync(call.OwnTenant, Input.Id(Id)) ?? throw Webhook.NotFound());

    protected override async Task<Webhook> RepeatAsync(Call call) =>
        await Webhook.OfAsync(call, await Webhook.RowAsync(call, Id));
}
