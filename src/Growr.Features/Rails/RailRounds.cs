using System.Collections.Concurrent;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Providers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>
/// One round of mobile money for one organization: new events make their entities due, those that are due are looked
/// at, and the provider's list is read for payments whose callbacks were lost.
/// </summary>
internal sealed class RailRounds(
    GrowrNode node, AccountsStore store, RailAccounts accounts, RailReports reports, ArrivalErrands arrivals,
    PayoutErrands payouts, PromptErrands prompts, RailRefusals refusals, TextWriter log)
{
    public const string Follower = "rails";
    public static readonly TimeSpan AfterFault = TimeSpan.FromSeconds(10);

    private readonly JournalFollower _journal = new(node, store, Follower);
    private readonly ConcurrentDictionary<EntityId, bool> _hurried = [];
    private readonly ConcurrentDictionary<(TenantId, string), (DateTimeOffset Tried, DateTimeOffset Until)> _listed =
        [];

    private AccountsStore Store => store;

    /// <summary>Has the next round ask the provider about an entity.</summary>
    public Task HurryAsync(EntityId id)
    {
        _hurried[id] = true;
        return Store.DoAsync(db => MakeDueAsync(db, id));
    }

    public async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        var tenant = new TenantId(line);
        if (!node.Serves(tenant))
            return null;
        var hasMore = await _journal.NextAsync(tenant, events => Task.FromResult(ChangeFor(events)));
        var (rails, now) = (await accounts.OfAsync(tenant), node.Now);
        // What is new goes first, and questions about old arrivals last: a silent provider makes them many.
        var due = await Store.DoAsync(db => db.RailItems.AsNoTracking()
            .Where(row => row.TenantId == line && row.DueAt <= now)
            .OrderBy(row => row.Kind == EntityKinds.Arrivals && row.DueAt != AtOnce).ThenBy(row => row.DueAt)
            .Take(AtOnceMax).ToListAsync(stop));
        var notes = due is [] ? null : await refusals.OfAsync(tenant);
        await Task.WhenAll(due.Select(row =>
            LookAsync(new Errand(row, rails, notes!, now, _hurried.TryRemove(row.Entity(), out _)), stop)));
        foreach (var rail in rails.Where(rail => rail.IsWorking))
            await FetchAsync(rail, stop);
        return hasMore || due.Count > 0 ? TimeSpan.Zero
            : await Store.DoAsync(db => db.RailItems.Where(row => row.TenantId == line && row.DueAt != null)
                .OrderBy(row => row.DueAt).Select(row => row.DueAt).FirstOrDefaultAsync(stop)) is { } next
                ? Worker.Until(next, node.Now)
            : Timeout.InfiniteTimeSpan;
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
        return changed.Count == 0 ? null : async db =>
        {
            foreach (var id in changed)
                (await MakeDueAsync(db, id)).IsKnown = true;
        };
    }

    private async Task<RailItemRow> MakeDueAsync(AccountsDb db, EntityId id)
    {
        var row = await db.RailItems.FindAsync(id.Tenant.Value, id.Kind, id.Key)
            ?? db.RailItems.Add(RailItemRow.New(id, node.Now)).Entity;
        (row.DueAt, row.Version) = (AtOnce, row.Version + 1);
        return row;
    }

    private async Task LookAsync(Errand errand, CancellationToken stop)
    {
        try
        {
            await (errand.Id.Kind switch
            {
                EntityKinds.Arrivals => arrivals.RunAsync(errand, stop),
                EntityKinds.Payouts => payouts.RunAsync(errand, stop),
                _ => prompts.RunAsync(errand, stop),
            });
        }
        // One that cannot be looked at must not hold up the others.
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            (errand.DueAt, errand.NeedsPayer, errand.IsKnown) = (node.Now + AfterFault, true, true);
            errand.IsListed |= errand.Row.IsListed;
            await log.WriteLineAsync($"growr: {errand.Id} waits and is tried again ({fault.GetType().Name})");
        }
        await Store.DoAsync(async db =>
        {
            if (await db.RailItems.FindAsync(errand.Id.Tenant.Value, errand.Id.Kind, errand.Id.Key) is not { } row)
                return false;
            (row.TriedAt, row.IsListed) = (errand.TriedAt, errand.IsListed);
            // Otherwise somebody has made it due meanwhile.
            if (row.Version++ != errand.Row.Version)
                return true;
            (row.DueAt, row.Payer) = (errand.DueAt, errand.NeedsPayer ? row.Payer : null);
            if (!errand.IsKnown)
                db.RailItems.Remove(row);
            return true;
        });
    }

    private async Task FetchAsync(Rail rail, CancellationToken stop)
    {
        var (name, now) = ((rail.Tenant, rail.Kind.Name), node.Now);
        var (tried, until) = _listed.GetValueOrDefault(name);
        if (now < tried + FetchedEvery)
            return;
        _listed[name] = (now, until);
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
