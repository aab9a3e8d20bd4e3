using Growr.Actors.Payments;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>
/// One round for one webhook: new events of the journal become messages, and those that are due are sent. Messages are
/// stored together with the offset they came from, and deleted after their delivery, so none is lost; after a crash one
/// may come twice.
/// </summary>
internal sealed class WebhookCourier(GrowrNode node, AccountsStore store, AccountKeys keys, WebhookPost post)
{
    /// <summary>Without any delivery; a receiver may be away for a long weekend.</summary>
    public static readonly TimeSpan StoppedAfter = TimeSpan.FromDays(5);

    private DateTimeOffset Now => node.Settings.Clock.GetUtcNow();

    /// <returns>How long until the next round, unless something happens; null if the webhook needs no more.</returns>
    public async Task<TimeSpan?> RunAsync(string id, CancellationToken stop)
    {
        var webhook = await store.DoAsync(db =>
            db.Webhooks.AsNoTracking().SingleOrDefaultAsync(row => row.Id == id, stop));
        if (webhook is not { IsStopped: false } || !IsHere(new TenantId(webhook.TenantId)))
            return null;
        if (webhook.PausedUntil is { } pausedUntil && pausedUntil > Now)
            return Until(pausedUntil);
        var hasMore = await CollectAsync(webhook);
        var next = await store.DoAsync(db => db.WebhookMessages.AsNoTracking()
            .Where(row => row.WebhookId == id && !db.Set<WebhookMessageRow>().Any(older =>
                older.WebhookId == id && older.LoanKey == row.LoanKey && older.Offset < row.Offset))
            .OrderBy(row => row.DueAt).ThenBy(row => row.Offset).Take(AtOnceMax).ToListAsync(stop));
        var due = next.FindAll(message => message.DueAt <= Now);
        if (due.Count == 0)
            return hasMore ? TimeSpan.Zero : next.Count == 0 ? Timeout.InfiniteTimeSpan : Until(next[0].DueAt);
        var answers = await Task.WhenAll(due.Select(one => post.SendAsync(webhook, one.MessageId, one.Body, stop)));
        await NoteAsync(id, due, answers);
        return TimeSpan.Zero;
    }

    /// <summary>In a cluster an organization's home sends; nobody does while it is suspended.</summary>
    public bool IsHere(TenantId tenant) => node.Serves(tenant) && !node.IsSuspended(tenant);

    /// <returns>Whether the journal may have more.</returns>
    private async Task<bool> CollectAsync(WebhookRow webhook)
    {
        var (tenant, topics) = (new TenantId(webhook.TenantId), NameList.Read<WebhookTopic>(webhook.Topics));
        // The rest waits in the journal.
        var waiting = await store.DoAsync(db =>
            db.WebhookMessages.CountAsync(row => row.WebhookId == webhook.Id));
        if (waiting >= WaitingMax || node.Journal.Read(tenant, webhook.Offset, EventsPerRead) is not [_, ..] events)
            return false;
        var messages = new List<WebhookMessageRow>();
        foreach (var stored in events)
            if (WebhookEvents.Kinds.TryGetValue(stored.Event.GetType(), out var kind) && topics.Contains(kind.Topic))
                messages.Add(await MessageOfAsync(webhook, stored, kind.Type));
        await store.DoAsync(async db =>
        {
            // A former home in a cluster may have been quicker.
            if (await db.Webhooks.FindAsync(webhook.Id) is not { } row || row.Offset != webhook.Offset)
                return false;
            (row.Offset, row.Version) = (events[^1].Offset, row.Version + 1);
            db.WebhookMessages.AddRange(messages);
            return true;
        });
        return events.Count == EventsPerRead;
    }

    private async Task<WebhookMessageRow> MessageOfAsync(WebhookRow webhook, StoredEvent stored, string type)
    {
        var (tenant, at) = (stored.Entity.Tenant, stored.Event.Meta.At);
        var payment = stored.Event switch
        {
            PaymentEvents.PaymentAdded added => added.Facts,
            PaymentEvents.PaymentConfirmed confirmed => confirmed.Facts,
            IPaymentEvent other => (await node.Payments.Find(tenant, other.PaymentKey))!.Facts,
            _ => null,
        };
        return new WebhookMessageRow
        {
            WebhookId = webhook.Id,
            Offset = stored.Offset,
            TenantId = tenant.Value,
            LoanKey = payment?.LoanKey.Value ?? stored.Entity.Key,
            // With its time: after a restore another event may get the same number.
            MessageId = keys.MadeBy(
                "webhook message", new(webhook.Id), new($"{stored.Entity}:{stored.Seq}:{at.UtcTicks}")),
            Type = type,
            Body = WebhookEvents.BodyOf(
                type, at, tenant, node.IsSandbox(tenant), WebhookEvents.DataOf(stored, payment)),
            DueAt = Now,
        };
    }

    private Task<bool> NoteAsync(string id, List<WebhookMessageRow> sent, WebhookAnswer[] answers) =>
        store.DoAsync(async db =>
        {
            if (await db.Webhooks.FindAsync(id) is not { } webhook)
                return false;
            var (offsets, now) = (sent.ConvertAll(message => message.Offset), Now);
            var rows = db.WebhookMessages.Where(row => row.WebhookId == id && offsets.Contains(row.Offset));
            foreach (var row in await rows.ToListAsync())
            {
                var answer = answers[offsets.IndexOf(row.Offset)];
                if (answer.IsTaken)
                    db.WebhookMessages.Remove(row);
                else
                    (row.LastStatus, row.DueAt) = (answer.Status, now + answer.PauseAfter(++row.Tries));
            }
            if (answers.Any(answer => answer.IsTaken))
                (webhook.LastDeliveredAt, webhook.FailingSince) = (now, null);
            else
                webhook.FailingSince ??= now;
            // Otherwise the messages of all other loans would follow at once.
            if (answers.All(answer => answer.IsOverloaded))
                webhook.PausedUntil = now + answers.Max(answer => answer.PauseAfter(tries: 1));
            webhook.IsStopped |= answers.Any(answer => answer.IsGone) || now - webhook.FailingSince >= StoppedAfter;
            webhook.Version++;
            return true;
        });

    private TimeSpan Until(DateTimeOffset due) => Worker.Until(due, Now);

    private const int AtOnceMax = 8;
    private const int EventsPerRead = 500;
    private const int WaitingMax = 5_000;
}
