using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>One round of an organization's watched money: events make sightings due, and these are looked at.</summary>
internal sealed class SightingRounds(
    GrowrNode node, Wallets wallets, AccountsStore store, SightingErrands errands,
    IEnumerable<ISightingListener> listeners, TextWriter log)
{
    public const string Follower = "wallets";

    private readonly JournalFollower _journal = new(node, store, Follower);

    public async Task<TimeSpan?> RunAsync(TenantId tenant, CancellationToken stop)
    {
        var hasMore = await _journal.NextAsync(tenant, async events =>
        {
            foreach (var stored in events)
                if (await ReversedReferenceAsync(stored) is { } reference)
                    await Task.WhenAll(listeners.Select(one => one.HearOfReversalAsync(tenant, reference)));
            return ChangeFor(events);
        });
        var (now, offered) = (node.Now, wallets.Offered.Select(kind => kind.Name).ToList());
        // What is taken back goes first, because it makes room for what replaces it.
        var next = await store.DoAsync(db => db.SightingsOf(tenant).AsNoTracking()
            .Where(row => row.DueAt != null && offered.Contains(row.Provider))
            .OrderBy(row => row.DueAt).ThenBy(row => row.State == SightState.Confirmed).ThenBy(row => row.At)
            .Take(AtOnceMax).ToListAsync(stop));
        foreach (var row in next.Where(row => row.DueAt <= now))
            await LookAsync(row, stop);
        return hasMore ? TimeSpan.Zero
            : next is [{ DueAt: { } due }, ..] ? Worker.Until(due, now)
            : Timeout.InfiniteTimeSpan;
    }

    /// <summary>Does what is open for an arrival now, so that a caller sees its receipt and its list.</summary>
    public async Task LookAsync(EntityId id)
    {
        if (await store.DoAsync(db => MakeDueAsync(db, id)) is { } row)
            await LookAsync(row, node.Stopping);
    }

    private async Task LookAsync(SightingRow read, CancellationToken stop)
    {
        var (arrival, purpose) = ((ArrivalView?)null, (PlacePurpose?)null);
        try
        {
            (arrival, purpose) = await errands.RunAsync(read, stop);
        }
        // It is shown as delayed, and holds up no other.
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            if (!read.IsDelayed)
                await log.WriteLineAsync($"growr: {read.Entity()} waits and is tried again ({fault.GetType().Name})");
        }
        await store.DoAsync(async db =>
        {
            var row = (await db.Sightings.FindAsync(read.TenantId, read.Key))!;
            (row.IsDelayed, row.IsListed) = (arrival is null, arrival is not { Doubt: null, Wish: null });
            if (arrival is not null)
                (row.ProjectKey, row.LoanKey, row.IntentId) =
                    (purpose?.ProjectKey.Value, purpose?.LoanKey?.Value, purpose?.IntentId?.Value);
            // If it has changed meanwhile, this look may be the older one.
            row.DueAt = row.Version++ != read.Version ? DateTimeOffset.UnixEpoch
                : arrival is null or { Doubt: ArrivalDoubt.NoRate } ? node.Now + RailRounds.AfterFault
                : null;
            return row.LookedAt = node.Now;
        });
    }

    private async ValueTask<string?> ReversedReferenceAsync(StoredEvent stored) => stored.Event switch
    {
        PaymentEvents.PaymentReversed e when Arrival.Behind(stored.Entity) is null =>
            (await node.Payments.Find(stored.Entity.Tenant, e.PaymentKey))?.Proof,
        FundingEvents.FundingReverted e when Arrival.Behind(stored.Entity.Tenant, e.Row.Reverts!.Value) is null =>
            (await node.Funding.Find(stored.Entity.Tenant, e.ProjectKey))?.Rows
                .FirstOrDefault(one => one.Row.Key == e.Row.Reverts)?.Row.Proof,
        _ => null,
    };

    private static Func<AccountsDb, Task>? ChangeFor(IReadOnlyList<StoredEvent> events)
    {
        var changed = events.Select(stored => stored.Event switch
        {
            IArrivalEvent => stored.Entity,
            PaymentEvents.PaymentReversed => Arrival.Behind(stored.Entity),
            FundingEvents.FundingReceived e => Arrival.Behind(stored.Entity.Tenant, e.Row.Key),
            FundingEvents.FundingRejected e => Arrival.Behind(stored.Entity.Tenant, e.FundingKey),
            FundingEvents.FundingReverted e => Arrival.Behind(stored.Entity.Tenant, e.Row.Reverts!.Value),
            _ => null,
        }).OfType<EntityId>().Distinct().ToList();
        return changed is [] ? null : async db =>
        {
            foreach (var id in changed)
                await MakeDueAsync(db, id);
        };
    }

    private static async Task<SightingRow?> MakeDueAsync(AccountsDb db, EntityId id)
    {
        var row = await db.Sightings.FindAsync(id.Tenant.Value, id.Key);
        row?.MakeDue();
        return row;
    }

    private const int AtOnceMax = 16;
}
