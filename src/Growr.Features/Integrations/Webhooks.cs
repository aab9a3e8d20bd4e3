using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Outbound;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>The webhooks of all organizations: their tables, and the sending of their messages.</summary>
internal sealed class Webhooks : Worker
{
    /// <summary>Of one organization.</summary>
    public const int CountMax = 10;

    private readonly GrowrNode _node;
    private readonly AccountsStore _store;
    private readonly WebhookCourier _courier;
    private readonly WebhookMetrics _metrics;

    // With connections of its own, so that slow receivers do not hold up issuers and wallets.
    private readonly OutsideWeb _web;

    public Webhooks(GrowrNode node, AccountsStore store, AccountKeys keys, WebhookMetrics metrics)
        : base(node, "Webhook")
    {
        (_node, _store, _metrics) = (node, store, metrics);
        // Each webhook limits itself. A limit for a server would let one hold up others at the same provider.
        _web = new OutsideWeb(node.Settings.AsksLoopback, atOnceMax: int.MaxValue);
        Post = new WebhookPost(_web, keys, node.Settings.Clock);
        _courier = new WebhookCourier(node, store, keys, Post);
    }

    public WebhookPost Post { get; }

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Loans, EntityKinds.Payments];

    public Task<List<WebhookRow>> ListAsync(TenantId tenant) => _store.DoAsync(db =>
        db.Webhooks.AsNoTracking().Where(row => row.TenantId == tenant.Value).ToListAsync());

    public Task<int> CountWaitingAsync(string id) =>
        _store.DoAsync(db => db.WebhookMessages.CountAsync(row => row.WebhookId == id));

    /// <summary>The oldest messages that wait, behind an offset.</summary>
    public Task<List<WebhookMessageRow>> WaitingAsync(string id, long after, int countMax) => _store.DoAsync(db =>
        db.WebhookMessages.AsNoTracking().Where(row => row.WebhookId == id && row.Offset > after)
            .OrderBy(row => row.Offset).Take(countMax).ToListAsync());

    /// <returns>The webhook, or an earlier one with its ID; null if the organization has too many.</returns>
    public async Task<WebhookRow?> AddAsync(WebhookRow webhook) => Woken(await _store.DoAsync(async db =>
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
        var now = _node.Settings.Clock.GetUtcNow();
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

    public override void Dispose()
    {
        base.Dispose();
        _web.Dispose();
    }

    protected override Task<TimeSpan?> RunAsync(string line, CancellationToken stop) => _courier.RunAsync(line, stop);

    private async Task<WebhookRow?> ChangeAsync(TenantId tenant, string id, Action<AccountsDb, WebhookRow> change) =>
        Woken(await _store.DoAsync(async db =>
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
            Wake(webhook.Id, new TenantId(webhook.TenantId));
        return webhook;
    }

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        var here = (await _store.DoAsync(db =>
                db.Webhooks.Select(row => new { row.Id, row.TenantId, row.IsStopped }).ToListAsync()))
            .FindAll(row => _courier.IsHere(new(row.TenantId)));
        _metrics.Stopped = here.Count(row => row.IsStopped);
        return [.. here.Where(row => !row.IsStopped).Select(row => new WorkerActor.Wake(row.Id, new(row.TenantId)))];
    }
}
