using System.Collections.Concurrent;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Notifications;

/// <summary>
/// The text messages about loans. In each run for an organization its new events and, once a day, its reminders become
/// messages that wait, and those that are due are sent. After a crash one may come twice, with the same key.
/// Where the gateway has no such key, one may be lost instead: a second receipt would look like a second payment.
/// </summary>
internal sealed class TextQueue(
    GrowrNode node, TextMessages messages, AccountKeys keys, UserAccounts users, AgentNews agents, IReminderHold hold,
    AccountsStore store, BorrowerNews news, GuarantorTexts guarantors, DeliverySettings delivery,
    ILogger<TextQueue> log)
    : DueQueue<TenantId, TextRow>("texts", AtOnceMax, store, node.Settings.Clock)
{
    public static readonly Mark<long> Cursor = Mark.Position("texts");

    private readonly JournalFollower _journal = new(node, store, Cursor);
    private readonly ConcurrentDictionary<TenantId, DateOnly> _reminded = [];

    public override bool SendsMessages => true;

    // A search wakes every organization that has a text waiting, and hundreds at once exhaust the database's pool.
    public override int KeysAtOnceMax => 16;

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Loans, EntityKinds.Expected, EntityKinds.Floats, Sheet.Kind];

    public override bool IsOn => AreSent;

    /// <summary>Whether this node sends more than codes.</summary>
    public bool AreSent => delivery.Sms?.SendsNews == true;

    public bool Reaches(User person) => AreSent && person.Phone is not null;

    /// <summary>
    /// Answers what somebody has just done, also at night, in words that stay true however long they wait. A message
    /// with the same ID is sent once.
    /// </summary>
    public Task AddAsync(User to, string id, MessageKind kind, string text) =>
        Reaches(to) ? AddAsync(to, RowOf(to, id, kind, text)) : Task.CompletedTask;

    /// <summary>The same for a message that can become untrue. It goes out at night only if it is awaited.</summary>
    public Task AddAsync(User to, string id, MessageKind kind, TextCause cause, bool isAwaited = false) =>
        Reaches(to) ? AddAsync(to, RowOf(to, id, kind, cause, isAwaited)) : Task.CompletedTask;

    protected override IEnumerable<TenantId> WokenBy(TenantId tenant, IEnumerable<TenantId> waiting) => [tenant];

    protected override async Task<bool> CollectAsync(TenantId tenant, CancellationToken stop)
    {
        var hasMore = await _journal.NextAsync(tenant, NewsAsync);
        if (node.FindOrganization(tenant) is { } organization)
            await RemindAsync(organization, stop);
        return hasMore;
    }

    protected override IOrderedQueryable<TextRow> Rows(AccountsDb db, TenantId tenant) =>
        db.Texts.Where(row => row.TenantId == tenant.Value).OrderBy(row => row.DueAt).ThenBy(row => row.Order);

    // One person's messages keep their order.
    protected override Task WorkAsync(TenantId tenant, List<TextRow> due, CancellationToken stop) =>
        Task.WhenAll(due.DistinctBy(row => row.UserId).Select(SendAsync));

    private async Task AddAsync(User to, TextRow row)
    {
        await Store.DoAsync(async db =>
        {
            if (await db.Texts.FindAsync(row.Id) is null
                && await db.SentMessages.FindAsync($"{to.Id}/{row.Id}") is null)
                db.Texts.Add(row);
            return true;
        });
        Wake(to.Tenant);
    }

    private async Task<Func<AccountsDb, Task>?> NewsAsync(IReadOnlyList<StoredEvent> events)
    {
        var rows = new List<TextRow>();
        foreach (var stored in events.Where(stored => Now < stored.Event.Meta.At + NewsFor))
        {
            var happened = stored.Event;
            if (BorrowerNews.IsTold(happened) && await news.OfAsync(stored) is { } own)
                Add(RowOf(own.To, own.Id, MessageKind.News, new BorrowerText(stored.Offset),
                    BorrowerNews.IsAwaited(happened)));
            // An agent hears of each entry as it was made, whatever has followed.
            if (AgentNews.IsTold(happened) && await agents.OfAsync(stored) is { } entry)
                Add(RowOf(entry.To, entry.Id, MessageKind.News, entry.Text));
            foreach (var (to, _, id) in GuarantorTexts.IsTold(happened) ? await guarantors.OfAsync(stored) : [])
                Add(RowOf(to, id, MessageKind.Guarantee, new GuarantorText(stored.Offset, id),
                    GuarantorTexts.IsAwaited(happened)));

            void Add(TextRow row)
            {
                row.Order = stored.Offset;
                rows.Add(row);
            }
        }
        return rows.Count == 0 ? null : async db =>
        {
            foreach (var row in rows)
                if (await db.Texts.FindAsync(row.Id) is null)
                    db.Texts.Add(row);
        };
    }

    private async Task RemindAsync(Organization organization, CancellationToken stop)
    {
        var (tenant, today) = (organization.Id, node.Dates.DayAt(organization));
        // Not before yesterday is closed: until then nobody is late by it.
        if (!IsTimeToRemind(organization) || await node.Dates.OfAsync(tenant) != today)
            return;
        // After a restore, a borrower may seem late because a repayment is lost.
        if (await RestoreChecklist.MarkOf(RestoreTask.Entries).ReadAsync(Store, tenant) is not null)
            return;
        var last = await RemindedOn.ReadAsync(Store, tenant);
        if (last is null || last < today)
        {
            var (since, rows) = (last ?? today.AddDays(-1), new List<TextRow>());
            var due = new LoanFilter { DueUntil = today.AddDays(Reminders.DaysBefore) };
            var held = await hold.LoansAsync(tenant, today);
            var heldSince = await Store.DoAsync(db => HeldSince.ReadBelowAsync(db, tenant));
            // All keys first: a payment moves its loan in this order.
            var loans = (await node.ListsAsync(tenant)).Loans(due, LoanOrder.NextDueOn).Select(loan => loan.Key);
            foreach (var loan in loans.ToHashSet())
            {
                stop.ThrowIfCancellationRequested();
                var lateSince = held.Contains(loan) ? today : heldSince.GetValueOrDefault(loan.Value, since);
                var reminder = new ReminderText(loan, since, today, lateSince);
                if (await news.ReminderAsync(tenant, reminder) is var (to, _))
                    rows.Add(RowOf(to, $"{loan}:{today:O}", MessageKind.Reminder, reminder, isAwaited: false));
            }
            await Store.DoAsync(async db =>
            {
                if (!await RemindedOn.MoveAsync(db, tenant, last, today))
                    return false;
                db.Texts.AddRange(rows);
                foreach (var loan in heldSince.Keys.Where(key => !held.Contains(new(key))))
                    await HeldSince.Below(loan).ClearAsync(db, tenant);
                foreach (var loan in held)
                    await HeldSince.Below(loan.Value).MoveAsync(db, tenant, null, since);
                return true;
            });
        }
        _reminded[tenant] = today;
    }

    private bool IsTimeToRemind(Organization organization) =>
        !organization.IsSandbox && _reminded.GetValueOrDefault(organization.Id) < node.Dates.DayAt(organization)
        && Reminders.NextDecent(Now, organization.TimeZone) <= Now;

    private string KeyOf(User to, string id) => keys.MadeBy("text", to.Id, new(id));

    private TextRow RowOf(User to, string id, MessageKind kind, TextCause cause, bool isAwaited)
    {
        var row = RowOf(to, id, kind, cause.ToJson(), cause.GetType().FullName);
        if (!isAwaited)
            row.DueAt = Reminders.NextDecent(Now, node.FindOrganization(to.Tenant)!.TimeZone);
        return row;
    }

    private TextRow RowOf(User to, string id, MessageKind kind, string text, string? causeType = null)
    {
        var (key, now) = (KeyOf(to, id), Now);
        return new()
        {
            Id = key,
            TenantId = to.Tenant.Value,
            UserId = to.Id.Value,
            Kind = kind,
            Text = keys.SealAlike(key, "text", text),
            CauseType = causeType,
            DueAt = now,
            // A reminder speaks of today.
            EndsAt = now + (kind != MessageKind.Reminder ? NewsFor : Reminders.Evening
                - Reminders.TimeAt(now, node.FindOrganization(to.Tenant)!.TimeZone)),
        };
    }

    private async Task SendAsync(TextRow row)
    {
        var now = Now;
        var isOptional = IsOptional(row);
        // At night only the answer to what somebody has just done goes out.
        var isAwaited = !isOptional && now < row.EndsAt - NewsFor + AwaitedFor;
        DateTimeOffset? again = null;
        if (now < row.EndsAt && await users.FindAsync(new ActorId(row.UserId)) is { Phone: not null } to
            && (to.WantsReminders || !isOptional) && node.FindOrganization(to.Tenant) is { } organization)
            again = !isAwaited && Reminders.NextDecent(now, organization.TimeZone) is var morning && morning > now
                ? morning
                : await WordsAsync(to, row) is not { } text ? null
                : isOptional && await messages.StopAtQuotaAsync(organization.Quota, to, row.Id, row.Kind) ? null
                : now + await TryAsync(to, row, text);
        await Store.ChangeAsync(db => again is { } due
            ? db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
                set.SetProperty(one => one.DueAt, due).SetProperty(one => one.Tries, row.Tries)
                    .SetProperty(one => one.EndsAt, row.EndsAt))
            : db.Texts.Where(one => one.Id == row.Id).ExecuteDeleteAsync());
    }

    /// <returns>Null if the message is no longer true.</returns>
    private async Task<string?> WordsAsync(User to, TextRow row)
    {
        var kept = keys.OpenAlike(row.Id, "text", row.Text);
        return row.CauseType is null ? kept
            : TextCause.Read(row.CauseType, kept) is { } cause ? await cause.WriteAsync(node, to)
            : null;
    }

    /// <summary>Whether a reply of STOP ends such messages.</summary>
    private static bool IsOptional(TextRow row) => row.Kind is MessageKind.Reminder or MessageKind.NewCredential;

    /// <returns>How long until the next try; null if there is none.</returns>
    private async Task<TimeSpan?> TryAsync(User to, TextRow row, string text)
    {
        // All reads come before the claim, because a fault after it can drop the message.
        if (await messages.IsSentAsync(to, row.Id))
            return null;
        // People cannot reply to an organization's own sender.
        var sender = IsOptional(row) ? null : await messages.SenderOfAsync(to);
        // First: with a disk that takes no change the message would go out again and again.
        var claimed = Now + Outbox.NowWithin + Outbox.ClaimedFor;
        // Without a key it counts as over, unless this try finds that it was not taken.
        var ends = messages.SendsRepeats ? Now : row.EndsAt;
        // A gateway that may have the message gets the same words again, because a repeat has the same key.
        await Store.ChangeAsync(db => db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
            set.SetProperty(one => one.DueAt, claimed).SetProperty(one => one.EndsAt, ends)
                .SetProperty(one => one.Text, keys.SealAlike(row.Id, "text", text))
                .SetProperty(one => one.CauseType, (string?)null)));
        try
        {
            var letter = new Letter("", text) { IsNews = true, From = SmsSettings.AsksForReply(text) ? null : sender };
            await messages.SendAsync(to, letter, row.Id, row.Kind);
            if (row.Kind == MessageKind.Guarantee)
                await guarantors.SentAsync(to, id => KeyOf(to, id) == row.Id);
            return null;
        }
        catch (UndeliveredException fault)
        {
            if (!fault.MayHaveArrived)
                await Store.ChangeAsync(db => db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
                    set.SetProperty(one => one.Text, row.Text).SetProperty(one => one.CauseType, row.CauseType)));
            var wait = fault.IsFinal || (fault.MayBeTaken && messages.SendsRepeats)
                ? null
                : RetryPlan.Pauses.After(++row.Tries, fault.NotBefore);
            log.LogUndelivered(row.UserId, fault, wait);
            return wait;
        }
    }

    // Each organization has a run when its day begins, which also finds events that nobody has announced.
    public override async Task<IEnumerable<TenantId>> FindAsync() =>
        (await Store.DoAsync(db => db.Texts.Select(row => row.TenantId).Distinct().ToListAsync()))
        .Select(id => new TenantId(id)).Concat(node.OrganizationsHere.Where(IsTimeToRemind).Select(one => one.Id));

    private static readonly Mark<DateOnly> RemindedOn = Mark.Day("reminders");

    // For each loan whose reminders of lateness wait, the day on which it was last reminded.
    private static readonly Mark<DateOnly> HeldSince = Mark.Day("held reminder ");

    private const int AtOnceMax = 8;

    private static readonly TimeSpan AwaitedFor = TimeSpan.FromMinutes(15);

    // Also keeps a node that is given a gateway from telling years of history.
    public static readonly TimeSpan NewsFor = TimeSpan.FromDays(1);
}
