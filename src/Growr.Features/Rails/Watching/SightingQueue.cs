using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Watching;

/// <summary>Books what wallets have seen. It speaks to no rail, so a silent rail delays no booking.</summary>
internal sealed class SightingQueue(
    GrowrNode node, Wallets wallets, AccountsStore store, SightingProcessor processor,
    IEnumerable<ISightingListener> listeners, ILogger<SightingQueue> log)
    : DueQueue<TenantId, SightingRow>("wallet-bookings", AtOnceMax, store, node.Settings.Clock)
{
    public static readonly Mark<long> Cursor = Mark.Position("wallets");

    private readonly JournalFollower _journal = new(node, store, Cursor);

    public override bool IsOn => wallets.Offered is not [];

    public override IReadOnlyCollection<string> Kinds { get; } =
        [EntityKinds.Arrivals, EntityKinds.Payments, EntityKinds.Funding];

    protected override Task<bool> CollectAsync(TenantId tenant, CancellationToken stop) =>
        _journal.NextAsync(tenant, async events =>
        {
            foreach (var stored in events)
                if (await ReversedReferenceAsync(stored) is { } reference)
                    await Task.WhenAll(listeners.Select(one => one.HearOfReversalAsync(tenant, reference)));
            return ChangeFor(events);
        });

    // What is taken back goes first, because it makes room for what replaces it.
    protected override IOrderedQueryable<SightingRow> Rows(AccountsDb db, TenantId tenant)
    {
        var offered = wallets.Offered.Select(kind => kind.Name).ToList();
        return db.SightingsOf(tenant).Where(row => offered.Contains(row.Provider))
            .OrderBy(row => row.DueAt).ThenBy(row => row.State == SightState.Confirmed).ThenBy(row => row.At);
    }

    protected override async Task WorkAsync(TenantId tenant, List<SightingRow> due, CancellationToken stop)
    {
        foreach (var row in due)
            await LookAsync(row, stop);
    }

    /// <summary>Does what is open for an arrival now, so that a caller sees its receipt and its list.</summary>
    public async Task LookAsync(EntityId id)
    {
        if (await Store.DoAsync(db => MakeDueAsync(db, id)) is { } row)
            await LookAsync(row, node.Stopping);
    }

    private async Task LookAsync(SightingRow read, CancellationToken stop)
    {
        var (arrival, purpose) = ((ArrivalView?)null, (PlacePurpose?)null);
        try
        {
            (arrival, purpose) = await processor.RunAsync(read, stop);
        }
        // It is shown as delayed, and holds up no other.
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            if (!read.IsDelayed)
                log.LogWarning(fault, "{Entity} waits and is tried again", read.Entity());
        }
        DateTimeOffset? again =
            arrival is null || Arrival.WaitsForPrice(arrival.Doubt) ? Now + MobileMoney.RetryAfter : null;
        await StoreNextAsync(read, (_, row) => row.DueAt = again, anyway: row =>
        {
            (row.IsDelayed, row.IsListed) = (arrival is null, arrival is not { Doubt: null, Wish: null });
            if (arrival is not null)
                (row.ProjectKey, row.LoanKey, row.IntentId) =
                    (purpose?.ProjectKey.Value, purpose?.LoanKey?.Value, purpose?.IntentId?.Value);
            // A row that has changed meanwhile stays due, because this look may be the older one.
            (row.DueAt, row.LookedAt) = (DateTimeOffset.UnixEpoch, Now);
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

    private Func<AccountsDb, Task>? ChangeFor(IReadOnlyList<StoredEvent> events)
    {
        var providers = wallets.Offered.Select(kind => kind.Name);
        var changed = events.Select(stored => stored.Event switch
        {
            IArrivalEvent => stored.Entity,
            PaymentEvents.PaymentReversed => Arrival.Behind(stored.Entity),
            FundingEvents.FundingReceived e => Arrival.Behind(stored.Entity.Tenant, e.Row.Key),
            FundingEvents.FundingRejected e => Arrival.Behind(stored.Entity.Tenant, e.FundingKey),
            FundingEvents.FundingReverted e => Arrival.Behind(stored.Entity.Tenant, e.Row.Reverts!.Value),
            _ => null,
        }).OfType<EntityId>()
            .Union(events.SelectMany(stored => DividedArrivals.OfPart(stored, providers))).ToList();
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
