using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>The webhooks of all organizations, as admins list and change them.</summary>
internal sealed class Webhooks(AccountsStore store, WebhookCourier courier, TimeProvider clock)
{
    /// <summary>Of one organization.</summary>
    public const int CountMax = 10;

    public WebhookPost Post => courier.Post;

    public Task<List<WebhookRow>> ListAsync(TenantId tenant) => store.DoAsync(db =>
        db.Webhooks.AsNoTracking().Where(row => row.TenantId == tenant.Value).ToListAsync());

    public Task<int> CountWaitingAsync(string id) =>
        store.DoAsync(db => db.WebhookMessages.CountAsync(row => row.WebhookId == id));

    /// <summary>The oldest messages that wait, behind an offset.</summary>
    public Task<List<WebhookMessageRow>> WaitingAsync(string id, long after, int countMax) => store.DoAsync(db =>
        db.WebhookMessages.AsNoTracking().Where(row => row.WebhookId == id && row.Offset > after)
            .OrderBy(row => row.Offset).Take(countMax).ToListAsync());

    /// <returns>The webhook, or an earlier one with its ID; null if the organization has too many.</returns>
    public async Task<WebhookRow?> AddAsync(WebhookRow webhook) => Woken(await store.DoAsync(async db =>
    {
        if (await db.Webhooks.FindAsync(webhook.Id) is { } earlier)
            return earlier;
        return await db.Webhooks.CountAsync(row => row.TenantId == webhook.TenantId) < CountMax
            ? db.Webhooks.Add(webhook).Entity
            : null;
    }));

    /// <summary>Makes all that waits due, and lets a webhook that has stopped go on.</summary>
    /// <returns>Null if there is none.</returns>
    public Task<WebhookRow?> RetryAsync(TenantId tenant, string id) => ChangeAsync(tenant, id, (db, webhook) =>
    {
        var now = clock.GetUtcNow();
        (webhook.IsStopped, webhook.FailingSince, webhook.PausedUntil) = (false, null, null);
        db.AtStoring(() => db.WebhookMessages.Where(row => row.WebhookId == id && row.DueAt > now)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.DueAt, now)));
    });

    /// <inheritdoc cref="RetryAsync" path="/returns"/>
    public Task<WebhookRow?> RotateAsync(TenantId tenant, string id, string command, DateTimeOffset formerEndsAt) =>
        ChangeAsync(tenant, id, (_, webhook) =>
        {
            if (webhook.SecretMadeBy(command) is null)
                (webhook.FormerSecretId, webhook.FormerSecretEndsAt, webhook.SecretId) =
                    (webhook.SecretId, formerEndsAt, WebhookRow.NewSecretId(command));
        });

    public Task DeleteAsync(TenantId tenant, string id) => ChangeAsync(tenant, id, (db, webhook) =>
    {
        db.AtStoring(() => db.WebhookMessages.Where(row => row.WebhookId == id).ExecuteDeleteAsync());
        db.Webhooks.Remove(webhook);
    });

    private async Task<WebhookRow?> ChangeAsync(TenantId tenant, string id, Action<AccountsDb, WebhookRow> change) =>
        Woken(await store.DoAsync(async db =>
        {
            if (await db.Webhooks.FindAsync(id) is not { } webhook || webhook.TenantId != tenant.Value)
                return null;
            webhook.Version++;
            change(db, webhook);
            return webhook;
        }));

    private WebhookRow? Woken(WebhookRow? webhook)
    {
        if (webhook is not null)
            courier.Wake(new(new(webhook.TenantId), webhook.Id));
        return webhook;
    }
}
