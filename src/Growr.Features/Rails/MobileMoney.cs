using System.Collections.Concurrent;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails;

/// <summary>
/// The queue of mobile money for each organization: new events make their entities due, those that are due are looked
/// at, and the provider's list is read for payments whose callbacks were lost.
/// </summary>
internal sealed class MobileMoney(
    GrowrNode node, AccountsStore store, RailAccounts accounts, RailReports reports, ArrivalProcessor arrivals,
    PayoutProcessor payouts, PromptProcessor prompts, RailRefusals refusals, ProviderBalances balances,
    ILogger<MobileMoney> log)
    : DueQueue<TenantId, RailItemRow>("mobile-money", AtOnceMax, store, node.Settings.Clock)
{
    public static readonly Mark<long> Cursor = Mark.Position("rails");
    public static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(10);

    private readonly JournalFollower _journal = new(node, store, Cursor);
    private readonly ConcurrentDictionary<EntityId, bool> _hurried = [];
    private readonly ConcurrentDictionary<TenantId, DateTimeOffset> _servedSince = [];
    private readonly ConcurrentDictionary<(TenantId, string), (DateTimeOffset Tried, DateTimeOffset Until)> _listed =
        [];

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Arrivals, EntityKinds.Expected, EntityKinds.Payouts, EntityKinds.Payments];

    /// <summary>Has the provider asked about an arrival, a prompt or a payout now.</summary>
    public async Task HurryAsync(EntityId id)
    {
        _hurried[id] = true;
        await Store.DoAsync(db => MakeDueAsync(db, id));
        Wake(id.Tenant);
    }

    /// <summary>What the office's list of one kind shows, as of the last look at each.</summary>
    public Task<List<RailItemRow>> ListedAsync(TenantId tenant, string kind) => Store.DoAsync(db =>
        db.RailItems.AsNoTracking().Where(row => row.TenantId == tenant.Value && row.IsListed && row.Kind == kind)
            .ToListAsync());

    public override async Task<IEnumerable<TenantId>> FindAsync() =>
        await Store.DoAsync(db => db.Rails.Select(row => new TenantId(row.TenantId)).ToListAsync());

    public override async Task<Next> RunAsync(TenantId tenant, CancellationToken stop)
    {
        if (!_servedSince.TryGetValue(tenant, out var since) || since > Now)
            await EndPausesAsync(tenant);
        var next = await base.RunAsync(tenant, stop);
        foreach (var rail in (await accounts.OfAsync(tenant)).Where(rail => rail.IsWorking))
            await FetchAsync(rail, stop);
        return next;
    }

    protected override void Forget(TenantId tenant) => _servedSince.TryRemove(tenant, out _);

    protected override Task<bool> CollectAsync(TenantId tenant, CancellationToken stop) =>
        _journal.NextAsync(tenant, events => Task.FromResult(ChangeFor(events)));

    // What is new goes first, and questions about old arrivals last: a silent provider makes them many.
    protected override IOrderedQueryable<RailItemRow> Rows(AccountsDb db, TenantId tenant) =>
        db.RailItems.Where(row => row.TenantId == tenant.Value)
            .OrderBy(row => row.Kind == EntityKinds.Arrivals && row.DueAt != AtOnce).ThenBy(row => row.DueAt);

    protected override async Task WorkAsync(TenantId tenant, List<RailItemRow> due, CancellationToken stop)
    {
        var (rails, notes, now) = (await accounts.OfAsync(tenant), await refusals.OfAsync(tenant), Now);
        await Task.WhenAll(due.Select(row => LookAsync(AttemptAt(row), stop)));

        RailAttempt AttemptAt(RailItemRow row) =>
            new(row, rails, notes, now, _hurried.TryRemove(row.Entity(), out _)) { ServedSince = _servedSince[tenant] };
    }

    // The stored pauses come from a process that has ended, or from a clock that has been set back since.
    private async Task EndPausesAsync(TenantId tenant)
    {
        var now = Now;
        await Store.DoAsync(async db =>
        {
            var paused = db.RailItems.Where(row => row.TenantId == tenant.Value && row.IsListed && row.DueAt > now);
            foreach (var row in await paused.ToListAsync())
                (row.DueAt, row.Version) = (now, row.Version + 1);
            return true;
        });
        _servedSince[tenant] = now;
    }

    private Func<AccountsDb, Task>? ChangeFor(IReadOnlyList<StoredEvent> events)
    {
        var changed = events.Select(stored => stored.Event switch
        {
            ExpectedEvents.Announced { Facts.WantsPrompt: false } => null,
            IArrivalEvent or IExpectedEvent or IPayoutEvent => stored.Entity,
            PaymentEvents.PaymentReversed => Arrival.Behind(stored.Entity),
            _ => null,
        }).OfType<EntityId>().Distinct().ToList();
        var divided = events.SelectMany(ArrivalsOfPart).Distinct().ToList();
        return changed.Count + divided.Count == 0 ? null : async db =>
        {
            foreach (var id in divided)
                if (await db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key) is { IsKnown: true })
                    await MakeDueAsync(db, id);
            foreach (var id in changed)
                (await MakeDueAsync(db, id)).IsKnown = true;
        };
    }

    private static IEnumerable<EntityId> ArrivalsOfPart(StoredEvent stored) =>
        DividedArrivals.OfPart(stored, MoneyProviders.All.Select(kind => kind.Name));

    private async Task<RailItemRow> MakeDueAsync(AccountsDb db, EntityId id)
    {
        var row = await db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key)
            ?? db.RailItems.Add(RailItemRow.New(id, Now)).Entity;
        (row.DueAt, row.Version) = (AtOnce, row.Version + 1);
        return row;
    }

    private async Task LookAsync(RailAttempt attempt, CancellationToken stop)
    {
        try
        {
            await (attempt.Id.Kind switch
            {
                EntityKinds.Arrivals => arrivals.RunAsync(attempt, stop),
                EntityKinds.Payouts => payouts.RunAsync(attempt, stop),
                _ => prompts.RunAsync(attempt, stop),
            });
        }
        // One that cannot be looked at must not hold up the others.
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            (attempt.DueAt, attempt.NeedsPayer, attempt.IsKnown) = (Now + RetryAfter, true, true);
            attempt.IsListed |= attempt.Row.IsListed;
            log.LogWarning(fault, "{Entity} waits and is tried again", attempt.Id);
        }
        await StoreNextAsync(attempt.Row, (db, row) =>
        {
            (row.DueAt, row.Payer) = (attempt.DueAt, attempt.NeedsPayer ? row.Payer : null);
            if (!attempt.IsKnown)
                db.RailItems.Remove(row);
        }, anyway: row =>
        {
            (row.TriedAt, row.IsListed) = (attempt.TriedAt, attempt.IsListed);
            if (attempt.Moved is { } moved)
                (row.Provider, row.Moved, row.UnderWay) = moved;
        });
    }

    private async Task FetchAsync(Rail rail, CancellationToken stop)
    {
        var (name, now) = ((rail.Tenant, rail.Kind.Name), Now);
        var (tried, until) = _listed.GetValueOrDefault(name);
        if (now < tried + FetchedEvery)
            return;
        _listed[name] = (now, until);
        await balances.ReadAsync(rail, stop);
        var from = new[] { rail.Row.ConnectedAt, now - ListedFor, until == default ? until : until - Overlap }.Max();
        if (await rail.Provider.ListAsync(from, now, stop) is not { } payments)
        {
            await refusals.NoteAsync(rail, RefusalNote.Pull, RefusalCause.NoList);
            return;
        }
        await refusals.ClearAsync(rail, RefusalNote.Pull);
        foreach (var paid in payments)
        {
            var id = Arrival.IdOf(rail.Tenant, rail.Kind.Name, paid.Proof);
            if (await Store.DoAsync(db => db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key).AsTask())
                    is not { IsKnown: true, IsListed: false }
                && await reports.ReportAsync(rail, paid, isProven: true) is Replies.Refused)
                return;
        }
        _listed[name] = (now, now);
    }

    private static readonly DateTimeOffset AtOnce = DateTimeOffset.UnixEpoch;
    private const int AtOnceMax = 16;
    private static readonly TimeSpan FetchedEvery = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Overlap = TimeSpan.FromHours(1);

    // As far back as M-Pesa lists.
    private static readonly TimeSpan ListedFor = TimeSpan.FromHours(47);
}
