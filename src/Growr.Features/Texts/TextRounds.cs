using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Accounts.Delivery;
using Growr.Host.Node;
using Growr.Host.Rails;
using Growr.Host.UseCases.Loans;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Texts;

/// <summary>
/// The text messages about loans. In each round of an organization its new events and, once a day, its reminders become
/// messages that wait, and those that are due are sent. After a crash one may come twice, with the same key.
/// </summary>
internal sealed class TextRounds : IAsyncDisposable
{
    public const string Follower = "texts";

    private readonly LendingDesk _desk;
    private readonly BorrowerNews _news;
    private readonly JournalFollower _journal;
    private readonly TextWriter _log;
    private readonly ConcurrentDictionary<TenantId, DateOnly> _reminded = [];

    public TextRounds(LendingDesk desk, RailAccounts rails, TextWriter log)
    {
        (_desk, _news, _journal, _log) = (desk, new(desk, rails), new(desk.Node, desk.Accounts.Store, Follower), log);
        Rounds = new(desk.Node, "Text messages of", RunAsync, FindHereAsync)
        {
            Kinds = [EntityKinds.Loans, EntityKinds.Expected],
            IsForEveryOrganization = true,
        };
    }

    public Rounds Rounds { get; }

    /// <summary>Whether this node sends more than codes.</summary>
    public bool AreSent => _desk.Node.Settings.Delivery.Sms?.SendsNews == true;

    private AccountsStore Store => _desk.Accounts.Store;

    public void Start()
    {
        if (AreSent)
            Rounds.Start();
    }

    public void Wake(TenantId tenant) => Rounds.Wake(tenant.Value, tenant);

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

    public ValueTask DisposeAsync() => Rounds.DisposeAsync();

    private async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        var tenant = new TenantId(line);
        if (!_desk.Node.Serves(tenant) || _desk.Node.FindOrganization(tenant) is not { } organization)
            return null;
        var hasMore = await _journal.NextAsync(tenant, NewsAsync);
        await RemindAsync(organization, stop);
        var next = await Store.DoAsync(db => db.Texts.AsNoTracking().Where(row => row.TenantId == line)
            .OrderBy(row => row.DueAt).ThenBy(row => row.Order).Take(AtOnceMax).ToListAsync(stop));
        var due = next.FindAll(row => row.DueAt <= _desk.Now);
        // One person's messages keep their order.
        await Task.WhenAll(due.DistinctBy(row => row.UserId).Select(row => SendAsync(organization, row)));
        return hasMore || due.Count > 0 ? TimeSpan.Zero : next is [var first, ..] ? Rounds.Until(first.DueAt, _desk.Now)
            : null;
    }

    private async Task<Func<AccountsDb, Task>?> NewsAsync(IReadOnlyList<StoredEvent> events)
    {
        var rows = new List<TextRow>();
        foreach (var stored in events)
            if (BorrowerNews.IsTold(stored.Event) && _desk.Now < stored.Event.Meta.At + NewsFor
                && await _news.OfAsync(stored) is var (to, text, id))
            {
                rows.Add(RowOf(to, id, MessageKind.News, text));
                rows[^1].Order = stored.Offset;
                if (!BorrowerNews.IsAwaited(stored.Event))
                    rows[^1].DueAt = Reminders.NextDecent(_desk.Now, _desk.Node.FindOrganization(to.Tenant)!.TimeZone);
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
        var (tenant, today) = (organization.Id, _desk.Node.Dates.DayAt(organization));
        // Not before yesterday is closed: until then nobody is late by it.
        if (!IsTimeToRemind(organization) || await _desk.Node.Dates.OfAsync(tenant) != today)
            return;
        var last = await Store.DoAsync(db => FollowerRow.ReadAsync(db, tenant, RemindedOn));
        if (last < today.DayNumber)
        {
            var (since, rows) =
                (last == 0 ? today.AddDays(-1) : DateOnly.FromDayNumber((int)last), new List<TextRow>());
            foreach (var loan in (await _desk.Registers.Of(tenant).LoansAsync()).Values.ToList())
            {
                stop.ThrowIfCancellationRequested();
                if (loan.NextDueOn <= today.AddDays(Reminders.DaysBefore)
                    && await _news.ReminderAsync(tenant, loan.Key, since, today) is var (to, text))
                    rows.Add(RowOf(to, $"{loan.Key}:{today:O}", MessageKind.Reminder, text));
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
        !organization.IsSandbox && _reminded.GetValueOrDefault(organization.Id) < _desk.Node.Dates.DayAt(organization)
        && Reminders.NextDecent(_desk.Now, organization.TimeZone) <= _desk.Now;

    private TextRow RowOf(User to, string id, MessageKind kind, string text)
    {
        var (key, now) = (_desk.Accounts.Keys.MadeBy("text", to.Id, new(id)), _desk.Now);
        return new()
        {
            Id = key,
            TenantId = to.Tenant.Value,
            UserId = to.Id.Value,
            Kind = kind,
            Text = _desk.Accounts.Keys.SealAlike(key, "text", text),
            DueAt = now,
            // A reminder speaks of today.
            EndsAt = now + (kind != MessageKind.Reminder ? NewsFor : Reminders.Evening
                - Reminders.TimeAt(now, _desk.Node.FindOrganization(to.Tenant)!.TimeZone)),
        };
    }

    private async Task SendAsync(Organization organization, TextRow row)
    {
        var (now, isOptional) = (_desk.Now, row.Kind is MessageKind.Reminder or MessageKind.NewCredential);
        // At night only the answer to what somebody has just done goes out.
        var isAwaited = !isOptional && now < row.EndsAt - NewsFor + AwaitedFor;
        DateTimeOffset? again = null;
        if (now < row.EndsAt && await _desk.Accounts.Users.FindAsync(new ActorId(row.UserId)) is { Phone: not null } to
            && (to.WantsReminders || !isOptional))
            again = !isAwaited && Reminders.NextDecent(now, organization.TimeZone) is var morning && morning > now
                ? morning
                : now + await TryAsync(to, row);
        await Store.ChangeAsync(db => again is { } due
            ? db.Texts.Where(one => one.Id == row.Id).ExecuteUpdateAsync(set =>
                set.SetProperty(one => one.DueAt, due).SetProperty(one => one.Tries, row.Tries))
            : db.Texts.Where(one => one.Id == row.Id).ExecuteDeleteAsync());
    }

    /// <returns>How long until the next try; null if there is none.</returns>
    private async Task<TimeSpan?> TryAsync(User to, TextRow row)
    {
        // First: with a disk that takes no change the message would go out again and again.
        var claimed = _desk.Now + Outbox.NowWithin + Outbox.ClaimedFor;
        await Store.ChangeAsync(db => db.Texts.Where(one => one.Id == row.Id)
            .ExecuteUpdateAsync(set => set.SetProperty(one => one.DueAt, claimed)));
        try
        {
            await _desk.Accounts.SendAsync(
                to, new Letter("", _desk.Accounts.Keys.OpenAlike(row.Id, "text", row.Text)), row.Id, row.Kind);
            return null;
        }
        catch (UndeliveredException fault)
        {
            var wait = fault.IsFinal ? null : RetryPlan.After(++row.Tries, fault.NotBefore);
            await _log.WriteLineAsync($"growr: the message to user {row.UserId} was not delivered, {fault.Message}; "
                + (wait is { } again ? $"trying again in {again.TotalMinutes:0} min" : "given up"));
            return wait;
        }
    }

    // Each organization has a round when its day begins, which also finds events that nobody has announced.
    private async Task<RoundsActor.Wake[]> FindHereAsync() =>
    [
        .. (await Store.DoAsync(db => db.Texts.Select(row => row.TenantId).Distinct().ToListAsync()))
            .Union(_desk.Node.OrganizationsHere.Where(IsTimeToRemind).Select(one => one.Id.Value))
            .Select(id => new RoundsActor.Wake(id, new(id))),
    ];

    private const string RemindedOn = "reminders";
    private const int AtOnceMax = 8;

    private static readonly TimeSpan AwaitedFor = TimeSpan.FromMinutes(15);

    // Also keeps a node that is given a gateway from telling years of history.
    private static readonly TimeSpan NewsFor = TimeSpan.FromDays(1);
}
