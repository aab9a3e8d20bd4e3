using System.Globalization;
using Growr.Actors.Tenancy;

namespace Growr.Features.Integrations;

/// <summary>The messages of a webhook that were not delivered yet, oldest first.</summary>
/// <param name="Id">ID of the webhook.</param>
[Named("webhookMessages"), Needs(Act.ManageOrganization)]
internal sealed record ListWebhookMessages(string Id) : ListQuery<Page<WebhookMessage>>
{
    protected override async Task<Page<WebhookMessage>> RunAsync(Call call)
    {
        var (webhook, first) = (await Webhook.RowAsync(call, Input.Id(Id)), this.Size());
        if (!long.TryParse(After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after))
            throw Paging.NoCursor;
        var rows = await call.Get<Webhooks>().WaitingAsync(webhook.Id, after, first + 1);
        return this.PageOf(
            rows.Take(first).Select(row => new Edge<WebhookMessage>($"{row.Offset}", new(
                row.MessageId, row.Type, new(row.LoanKey), row.Body, row.Tries, row.LastStatus, row.DueAt))),
            rows.Count > first);
    }
}

/// <summary>A message that waits for its delivery.</summary>
/// <param name="Id">Its header webhook-id, the same for each try.</param>
/// <param name="Type">What happened, such as loan.approved.</param>
/// <param name="LoanKey">Key of the loan or application that it is about.</param>
/// <param name="Body">What is sent, a JSON object as text.</param>
/// <param name="Tries">How often it was sent in vain.</param>
/// <param name="LastStatus">HTTP status of the last try; null if there was no answer, or no try.</param>
/// <param name="NextTryAt">When it is sent next, once all earlier messages about its loan are delivered.</param>
internal sealed record WebhookMessage(
    [property: Id] string Id, string Type, LoanKey LoanKey, string Body, int Tries, int? LastStatus,
    DateTimeOffset NextTryAt);
