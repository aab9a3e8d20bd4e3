using System.Collections.Concurrent;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Texts;

/// <summary>
/// The text messages about loans. In each round of an organization its new events and, once a day, its reminders become
/// messages that wait, and those that are due are sent. After a crash one may come twice, with the same key.
/// Where the gateway has no such key, one may be lost instead: a second receipt would look like a second payment.
/// </summary>
internal sealed class TextRounds(
    GrowrNode node, TextMessages messages, AccountKeys keys, UserAccounts users,
    AccountsStore store, BorrowerNews news, DeliverySettings delivery, TextWriter log)
    : Worker(node, "Text messages of")
{
    public const string Follower = "texts";

    private readonly GrowrNode _node = node;
    private readonly JournalFollower _journal = new(node, store, Follower);
    private readonly ConcurrentDictionary<TenantId, DateOnly> _reminded = [];

    public override IReadOnlyCollection<string> Kinds { get; } = [EntityKinds.Loans, EntityKinds.Expected];

    public override bool IsForEveryOrganization => true;

    /// <summary>Whether this node sends more than codes.</summary>
    public bool AreSent => delivery.Sms?.SendsNews == true;

    private AccountsStore Store { get; } = store;

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        AreSent ? base.StartedAsync(cancellationToken) : Task.CompletedTask;

    public void Wake(TenantId tenant) => Wake(tenant.Value, tenant);

    /// <summary>Has a message sent that no event leads to; one with the same ID is sent once.</summary>
    public async Task AddAsync(User to, string id, MessageKind kind, string text)
    {
        if (!AreSent || to.Phone is null)
            return;
        var row = RowOf(to, id, kind, text);
        await Store.DoAsync(async db =>
        {
            if (await db.Texts.FindAsync(row.Id) is null
                && await db.SentMessages.FindAsync($"{to.Id}/{row.Id}") is null)
                db.Texts.Add(row);
            return true;
        });
        Wake(to.Tenant);
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        var tenant = new TenantId(line);
        if (!_node.Serves(tenant) || _node.FindOrganization(tenant) is not { } organization)
            return null;
        var hasMore = await _journal.NextAsync(tenant, NewsAsync);
        await RemindAsync(organization, stop);
        var next = await Store.DoAsync(db => db.Texts.AsNoTracking().Where(row => row.TenantId == line)
            .OrderBy(row => row.DueAt).ThenBy(row => row.Order).Take(AtOnceMax).ToListAsync(stop));
        var due = next.FindAll(row => row.DueAt <= _node.Now);
        // One person's messages keep their order.
        await Task.WhenAll(due.DistinctBy(row => row.UserId).Select(row => SendAsync(organization, row)));
        return hasMore || due.Count > 0 ? TimeSpan.Zero : next is [var first, ..] ? Until(first.DueAt, _node.Now)
            : null;
    }

    private async Task<Func<AccountsDb, Task>?> NewsAsync(IReadOnlyList<StoredEvent> events)
    {
        var rows = new List<TextRow>();
        foreach (var stored in events)
            if (BorrowerNews.IsTold(stored.Event) && _node.Now < stored.Event.Meta.At + NewsFor
                && await news.OfAsync(stored) is var (to, text, id))
            {
                rows.Add(RowOf(to, id, MessageKind.News, text));
                rows[^1].Order = stored.Offset;
                if (!BorrowerNews.IsAwaited(stored.Event))
                    rows[^1].DueAt = Reminders.NextDecent(_node.Now, _node.FindOrganization(to.Tenant)!.TimeZone);
            }
        var told = rows.ConvertAll(row => row.UserId);
        return rows.Count == 0 ? null : async db =>
        {
            // A reminder that still waits may no longer be true.
            db.AtStoring(() => db.Texts.Where(row => row.Kind == MessageKind.Reminder && told.Contains(row.UserId))
                .ExecuteDeleteAsync());
            foreach (var row in rows)
                if (await db.Texts.FindAsync(row.Id) is null)
                    db.Texts.Add(row);
        };
    }

    private async Task RemindAsync(Organization organization, CancellationToken stop)
    {
        var (tenant, today) = (organization.Id, _node.Dates.DayAt(organization));
        // Not before yesterday is closed: until then nobody is late by it.
        if (!IsTimeToRemind(organization) || await _node.Dates.OfAsync(tenant) != today)
            return;
        var last = await Store.DoAsync(db => FollowerRow.ReadAsync(db, tenant, RemindedOn));
        if (last < today.DayNumber)
        {
            var (since, rows) =
                (last == 0 ? today.AddDays(-1) : DateOnly.FromDayNumber((int)last), new List<TextRow>());
            var due = new LoanFilter { DueUntil = today.AddDays(Reminders.DaysBefore) };
            // All keys first: a payment moves its loan in this order.
            var loans = (await _node.ListsAsync(tenant)).Loans(due, LoanOrder.NextDueOn).Select(loan => loan.Key);
            foreach (var loan in loans.ToHashSet())
            {
                stop.ThrowIfCancellationRequested();
                if (await news.ReminderAsync(tenant, loan, since, today) is var (to, text))
                    rows.Add(RowOf(to, $"{loan}:{today:O}", MessageKind.Reminder, text));
            }
            await Store.DoAsync(async db =>
            {
                if (await FollowerRow.MoveAsync(db, tenant, RemindedOn, last, today.DayNumber))
                    db.Texts.AddRange(rows);
                return true;
            });
        }
        _reminded[tenant] = today;
    }

    private bool IsTimeToRemind(Organization organization) =>
        !organization.IsSandbox && _reminded.GetValueOrDefault(organization.Id) < _node.Dates.DayAt(organization)
        && Reminders.NextDecent(_node.Now, organization.TimeZone) <= _node.Now;

    private TextRow RowOf(User to, string id, MessageKind kind, string text)
    {
        var (key, now) = (keys.MadeBy("text", to.Id, new(id)), _node.Now);
        return new()
        {
            Id = key,
            TenantId = to.Tenant.Value,
            UserId = to.Id.Value,
            Kind = kind,
            Text = keys.SealAlike(key, "text", text),
            DueAt = now,
            // A reminder speaks of today.
            EndsAt = now + (kind != MessageKind.Reminder ? NewsFor : Reminders.Evening
                - Reminders.TimeAt(now, _node.FindOrganization(to.Tenant)!.TimeZone)),
        };
    }

    private async Task SendAsync(Organization organization, TextRow row)
    {
        var (now, isOptional) = (_node.Now, row.Kind is MessageKind.Reminder or MessageKind.NewCredential);
        // At night only the answer to what somebody has just done goes out.
        var isAwaited = !isOptional && now < row.EndsAt - NewsFor + AwaitedFor;
        DateTimeOffset? again = null;
        if (now < row.EndsAt && await users.FindAsync(new ActorId(row.UserId)) is { Phone: not null } to
            && (to.WantsReminders || !isOptional))
            again = !isAwaited && Reminders.NextDecent(now, organization.TimeZone) is var morning && morning > now
                ? morning
                : now + await TryAsync(to, row);
        await Store.ChangeAsync(db => again is { } due
            ? db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
                set.SetProperty(one => one.DueAt, due).SetProperty(one => one.Tries, row.Tries)
                    .SetProperty(one => one.EndsAt, row.EndsAt))
            : db.Texts.Where(one => one.Id == row.Id).ExecuteDeleteAsync());
    }

    /// <returns>How long until the next try; null if there is none.</returns>
    private async Task<TimeSpan?> TryAsync(User to, TextRow row)
    {
        // First: with a disk that takes no change the message would go out again and again.
        var claimed = _node.Now + Outbox.NowWithin + Outbox.ClaimedFor;
        // Without a key it counts as over, unless this try finds that it was not taken.
        var ends = messages.SendsRepeats ? _node.Now : row.EndsAt;
        await Store.ChangeAsync(db => db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
            set.SetProperty(one => one.DueAt, claimed).SetProperty(one => one.EndsAt, ends)));
        try
        {
            await messages.SendAsync(
                to, new Letter("", keys.OpenAlike(row.Id, "text", row.Text)) { IsNews = true }, row.Id, row.Kind);
            return null;
        }
        catch (UndeliveredException fault)
        {
            var wait = fault.IsFinal || (fault.MayBeTaken && messages.SendsRepeats)
                ? null
                : RetryPlan.After(++row.Tries, fault.NotBefore);
            await log.WriteLineAsync($"growr: the message to user {row.UserId} was not delivered, {fault.Message}; "
                + (wait is { } again ? $"trying again in {again.TotalMinutes:0} min" : "given up"));
            return wait;
        }
    }

    // Each organization has a round when its day begins, which also finds events that nobody has announced.
    public override async Task<WorkerActor.Wake[]> FindAsync() =>
    [
        .. (await Store.DoAsync(db => db.Texts.Select(row => row.TenantId).Distinct().ToListAsync()))
            .Union(_node.OrganizationsHere.Where(IsTimeToRemind).Select(one => one.Id.Value))
            .Select(id => new WorkerActor.Wake(id, new TenantId(id))),
    ];

    private const string RemindedOn = "reminders";
    private const int AtOnceMax = 8;

    private static readonly TimeSpan AwaitedFor = TimeSpan.FromMinutes(15);

    // Also keeps a node that is given a gateway from telling years of history.
    private static readonly TimeSpan NewsFor = TimeSpan.FromDays(1);
}
