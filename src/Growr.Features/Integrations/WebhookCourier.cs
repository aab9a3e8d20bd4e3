using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Outbound;
using Growr.Node.Telemetry;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>
/// The queue of each webhook: new events of the journal become messages, and those that are due are sent. Messages are
/// stored together with the offset they came from, and deleted after their delivery, so none is lost; after a crash one
/// may come twice.
/// </summary>
internal sealed class WebhookCourier(
    GrowrNode node, AccountsStore store, AccountKeys keys, IMeterFactory meters, IFundInvestments investments)
    : DueQueue<WebhookKey, WebhookMessageRow>("webhooks", AtOnceMax, store, node.Settings.Clock), IDisposable
{
    /// <summary>Without any delivery; a receiver may be away for a long weekend.</summary>
    public static readonly TimeSpan StoppedAfter = TimeSpan.FromDays(5);

    // It has connections of its own, so that slow receivers do not hold up issuers and wallets. Each webhook limits
    // itself: a limit for a server would let one hold up others at the same provider.
    private readonly OutsideWeb _web = new(node.Settings, atOnceMax: int.MaxValue);

    private readonly StrongBox<int> _stopped = new StrongBox<int>().WithGauge(
        meters.Create("Growr.Webhooks"), "growr.webhooks.stopped", box => box.Value,
        "Webhooks that send nothing until an admin retries them.");

    // The events of investments are stored under no organization, so they wake the webhooks of all funds.
    private readonly ConcurrentDictionary<WebhookKey, bool> _ofFunds = [];

    public WebhookPost Post => field ??= new(_web, keys, node.Settings.Clock);

    public override bool SendsMessages => true;

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Loans, EntityKinds.Payments, RemoteIntent.Kind, ToldWarnings.Kind];

    public override async Task<IEnumerable<WebhookKey>> FindAsync()
    {
        var byStopped = (await Store.DoAsync(db => db.Webhooks.AsNoTracking().ToListAsync()))
            .ToLookup(row => row.IsStopped, row => new WebhookKey(new(row.TenantId), row.Id));
        _stopped.Value = byStopped[true].Count(key => node.Serves(key.Tenant) && !node.IsSuspended(key.Tenant));
        return byStopped[false];
    }

    public override async Task<Next> RunAsync(WebhookKey key, CancellationToken stop) =>
        node.IsSuspended(key.Tenant) || await ReadAsync(key) is not { } webhook ? Next.Done
        : webhook.PausedUntil is { } until && until > Now ? Next.At(until)
        : await base.RunAsync(key, stop);

    public void Dispose() => _web.Dispose();

    protected override IEnumerable<WebhookKey> WokenBy(TenantId tenant, IEnumerable<WebhookKey> waiting) =>
        tenant == MembershipRules.Node ? _ofFunds.Keys : waiting;

    // The messages of one loan keep their order.
    protected override IOrderedQueryable<WebhookMessageRow> Rows(AccountsDb db, WebhookKey key) => db.WebhookMessages
        .Where(row => row.WebhookId == key.Id && !db.Set<WebhookMessageRow>().Any(older =>
            older.WebhookId == key.Id && older.LoanKey == row.LoanKey && older.Offset < row.Offset))
        .OrderBy(row => row.DueAt).ThenBy(row => row.Offset);

    protected override async Task WorkAsync(WebhookKey key, List<WebhookMessageRow> due, CancellationToken stop)
    {
        if (await ReadAsync(key) is { } webhook)
            await NoteAsync(key.Id, due,
                await Task.WhenAll(due.Select(one => Post.SendAsync(webhook, one.MessageId, one.Body, stop))));
    }

    protected override async Task<bool> CollectAsync(WebhookKey key, CancellationToken stop)
    {
        if (await ReadAsync(key) is not { } webhook)
            return false;
        var (tenant, topics) = (new TenantId(webhook.TenantId), NameList.Read<WebhookTopic>(webhook.Topics));
        var isFund = node.FindOrganization(tenant) is { IsFund: true };
        if (isFund)
            _ofFunds[key] = true;
        // The rest waits in the journal.
        var waiting = await Store.DoAsync(db =>
            db.WebhookMessages.CountAsync(row => row.WebhookId == webhook.Id));
        if (waiting >= WaitingMax
            || node.Journal.Read(isFund ? MembershipRules.Node : tenant, webhook.Offset, EventsPerRead)
                is not [_, ..] events)
            return false;
        var messages = new List<WebhookMessageRow>();
        foreach (var stored in events)
            if (WebhookEvents.Kinds.TryGetValue(stored.Event.GetType(), out var kind) && topics.Contains(kind.Topic)
                && (!isFund || await investments.BelongsAsync(stored.Entity, tenant)))
                messages.Add(await MessageOfAsync(webhook, stored, kind.Type));
        await Store.DoAsync(async db =>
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
        var (tenant, at) = (new TenantId(webhook.TenantId), stored.Event.Meta.At);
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
        Store.DoAsync(async db =>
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

    private Task<WebhookRow?> ReadAsync(WebhookKey key) => Store.DoAsync(db =>
        db.Webhooks.AsNoTracking().SingleOrDefaultAsync(row => row.Id == key.Id && !row.IsStopped));

    private const int AtOnceMax = 8;
    private const int EventsPerRead = 500;
    private const int WaitingMax = 5_000;
}

internal sealed record WebhookKey(TenantId Tenant, string Id) : ITenantKey;
