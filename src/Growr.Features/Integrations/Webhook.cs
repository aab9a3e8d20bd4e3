using System.Collections.Immutable;

namespace Growr.Features.Integrations;

/// <summary>A place to which the node sends signed messages about an organization's changes.</summary>
/// <param name="Id">ID of the webhook.</param>
/// <param name="Url">Where messages are sent.</param>
/// <param name="Topics">What it hears of.</param>
/// <param name="CreatedBy">ID of the admin who made it.</param>
/// <param name="CreatedAt">When it was made. It hears of changes from then on.</param>
/// <param name="IsStopped">True once the receiver has answered 410 or taken nothing for five days, after a restore, and
/// once the admin who made it was removed or blocked. `retryWebhook` goes on where it stopped.</param>
/// <param name="LastDeliveredAt">When the receiver last took a message; null if it never did.</param>
/// <param name="FailingSince">The first failed try since then; null if there was none.</param>
/// <param name="Waiting">Number of messages that were made and not delivered yet.</param>
internal sealed record Webhook(
    [property: Id] string Id, string Url, ImmutableArray<WebhookTopic> Topics, ActorId CreatedBy,
    DateTimeOffset CreatedAt, bool IsStopped, DateTimeOffset? LastDeliveredAt, DateTimeOffset? FailingSince,
    int Waiting)
{
    public static RefusedError NotFound() => RefusedError.NotFound("No such webhook.");

    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<WebhookRow> RowAsync(Call call, string id) =>
        (await call.Get<Webhooks>().ListAsync(call.OwnTenant)).Find(row => row.Id == id) ?? throw NotFound();

    public static async Task<Webhook> OfAsync(Call call, WebhookRow row) => new(
        row.Id, call.Get<Webhooks>().Post.UrlOf(row), NameList.Read<WebhookTopic>(row.Topics), new(row.CreatedBy),
        row.CreatedAt, row.IsStopped, row.LastDeliveredAt, row.FailingSince,
        await call.Get<Webhooks>().CountWaitingAsync(row.Id));

    public override string ToString() => Id;
}

/// <summary>A webhook with a new secret.</summary>
/// <param name="Id">ID of the webhook.</param>
/// <param name="Secret">With which the receiver checks signatures. Keep it secret; no query shows it again.</param>
/// <param name="Webhook">The webhook.</param>
internal sealed record WebhookSecret([property: Id] string Id, string Secret, Webhook Webhook)
{
    /// <exception cref="RefusedError">CONFLICT if the command's secret has been replaced twice since.</exception>
    public static async Task<WebhookSecret> OfAsync(Call call, WebhookRow row, string command) => new(
        row.Id, call.Get<Webhooks>().Post.SecretOf(row.SecretMadeBy(command) ?? throw RefusedError.CommandReused),
        await Webhook.OfAsync(call, row));

    public override string ToString() => Id;
}
