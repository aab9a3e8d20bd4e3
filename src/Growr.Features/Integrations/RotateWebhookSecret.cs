using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>
/// Gives a webhook a new secret. For 24 hours its messages are signed with the previous one too, so that the receiver
/// can change without losing any.
/// </summary>
/// <param name="Id">ID of the webhook.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record RotateWebhookSecret(string Id) : Command<WebhookSecret>
{
    protected override async Task<WebhookSecret> RunAsync(Call call)
    {
        var command = RotationId(call);
        var webhook = await call.Get<Webhooks>().RotateAsync(call.OwnTenant, Id, command, call.Now.AddHours(24));
        return await WebhookSecret.OfAsync(call, webhook ?? throw Webhook.NotFound(), command);
    }

    protected override async Task<WebhookSecret> RepeatAsync(Call call) =>
        await WebhookSecret.OfAsync(call, await Webhook.RowAsync(call, Id), RotationId(call));

    private string RotationId(Call call) => call.NewId($"secret of webhook {Input.Id(Id)}");
}
