using Growr.Actors.Tenancy;
using Growr.Features.OpenId;

namespace Growr.Features.Integrations;

/// <summary>
/// Sends one signed message of the type webhook.test now, and answers what came of it. It is not tried again.
/// </summary>
/// <param name="Id">ID of the webhook.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record TestWebhook(string Id) : Command<WebhookTest>
{
    protected override async Task<WebhookTest> RunAsync(Call call)
    {
        var webhook = await Webhook.RowAsync(call, Input.Id(Id));
        var body = WebhookEvents.BodyOf(
            WebhookEvents.TestType, call.Now, call.Tenant, call.Node.IsSandbox(call.Tenant), []);
        var answer = await call.Get<OpenIdDesks>().Elsewhere.RunAsync(
            EntityId.Of(call.Tenant, "webhooks", call.User.Value),
            () => call.Get<Webhooks>().Post.SendAsync(webhook, call.NewId("webhook test"), body, call.Stop));
        return new(answer.IsTaken, answer.Status, ProblemOf(answer) is { } why ? call.Caller.Language.Say(why) : null);
    }

    private static string? ProblemOf(WebhookAnswer answer) => answer.Status switch
    {
        _ when answer.IsTaken => null,
        null => $"There was no answer within {WebhookPost.AnswerWithin.TotalSeconds} seconds. Check that the name "
            + "leads to a public address, and that the receiver runs and has a valid certificate.",
        >= 300 and < 400 => "The receiver answered with a redirect, which is not followed. Use its final address.",
        _ => $"The receiver answered {answer.Status}. It must answer with a status from 200 to 299.",
    };
}

/// <summary>What came of a test message.</summary>
/// <param name="IsDelivered">True if the receiver took it.</param>
/// <param name="Status">HTTP status of the answer; null if there was none.</param>
/// <param name="Problem">What went wrong, and what to do; null if it was delivered.</param>
internal sealed record WebhookTest(bool IsDelivered, int? Status, string? Problem);
