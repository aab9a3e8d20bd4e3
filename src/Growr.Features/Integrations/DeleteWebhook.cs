using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>Deletes a webhook with all messages that wait. Answers true also if it is gone already.</summary>
/// <param name="Id">ID of the webhook.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.KeptAnswer)]
internal sealed record DeleteWebhook(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        await call.Get<Webhooks>().DeleteAsync(call.OwnTenant, Input.Id(Id));
        return true;
    }
}
