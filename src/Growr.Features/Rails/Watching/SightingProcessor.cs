using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Brings an arrival in line with its last sighting, and does what no process step can: receipts, intents and
/// listeners. Every part can be repeated, so a crash between any two loses nothing.
/// </summary>
internal sealed class SightingProcessor(
    GrowrNode node, Wallets wallets, PayPlaces places, Bookings bookings, RailReports reports,
    IEnumerable<ICapitalListener> listeners, DividedArrivals divided)
{
    // The steps that post one sighting do not overlap.
    private readonly KeyedLock _turns = new();

    /// <returns>The arrival afterwards, and what it is for, if that is known.</returns>
    public Task<(ArrivalView, PlacePurpose?)> RunAsync(SightingRow row, CancellationToken stop) =>
        _turns.RunAsync([row.Key], async () =>
        {
            var id = row.Entity();
            // First, so that what people have taken back is not booked again after a reorganization.
            if (await FindAsync(id) is { PaymentKey: { } key } booked && await IsUndoneAsync(id.Tenant, booked, key))
                await SendAsync((command, by) => new ArrivalCommands.Unbook(id, command, by, key));
            var facts = new ArrivalFacts(row.Provider, row.Proof, Quotes.FaceValueOf(row.Tokens()), row.At, null, null)
            {
                Rail = (wallets.Named(row.Provider) ?? throw Wallets.NoWallet).Rail,
                Place = row.Place,
                Token = row.Tokens(),
            };
            await SendAsync((command, by) => new SightCommands.Sight(id, command, by, facts, row.State));
            var arrival = await FollowPartsAsync(row);
            var given = await places.FirstAsync(id.Tenant, row.Provider, row.Place);
            var entry = await FollowCapitalAsync(id, arrival, stop);
            if (arrival.Status == ArrivalStatus.Seen || Arrival.WaitsForPrice(arrival.Doubt))
            {
                await bookings.MatchAsync(row, arrival, given);
                arrival = (await FindAsync(id))!;
                entry = await FollowCapitalAsync(id, arrival, stop);
            }
            var purpose = arrival.Booking?.For
                ?? (given is null ? null : await bookings.PurposeAsync(row, given) ?? given.Purpose);
            return (
                arrival, Ids.IsValid(entry?.IntentId) ? purpose! with { IntentId = new(entry!.IntentId!) } : purpose);
        });

    private async Task<ArrivalView> FollowPartsAsync(SightingRow row)
    {
        var id = row.Entity();
        var arrival = (await FindAsync(id))!;
        // Money that was never confirmed, or that a rail only fails to mention, keeps its parts.
        await divided.FollowAsync(id, arrival, isGone: arrival.IsLeftToPeople && row.State != SightState.Missing);
        return (await FindAsync(id))!;
    }

    private async Task<bool> IsUndoneAsync(TenantId tenant, ArrivalView arrival, PaymentKey key) =>
        arrival.LoanKey is null
            ? (await node.Funding.Find(tenant, arrival.Booking!.For.ProjectKey))!.Rows
                .Any(one => one.Row.Key.Value == key.Value && one.Status == FundingRowStatus.Reverted)
            : await node.Payments.Find(tenant, key) is { Status: PaymentStatus.Reversed };

    /// <returns>Its last entry of capital, which admins may have given to another intent; null for none.</returns>
    private async Task<FundingRow?> FollowCapitalAsync(EntityId id, ArrivalView arrival, CancellationToken stop)
    {
        if (arrival.Booking is not { Capital: not null, For.ProjectKey: var project }
            || await node.Funding.Find(id.Tenant, project) is not { } account)
            return null;
        var (funds, facts) = (FundingGateway.IdOf(id.Tenant, project), arrival.Facts);
        var entries = account.Rows
            .Where(one => one.Row.Proof == facts.Proof && Arrival.Behind(id.Tenant, one.Row.Key) == id).ToList();
        // An entry in a source of another network holds the proof there.
        foreach (var row in entries.Where(one => one.Status == FundingRowStatus.Reverted).Select(one => one.Row))
            await SendAsync((command, by) => new ProofCommands.ReleaseProof(
                ProofIds.Of(id.Tenant, $"{row.FundingNetwork}", facts.Proof), command, by, $"{funds}/{row.Key}"));
        foreach (var intent in entries.Select(one => one.Row.IntentId).Where(Ids.IsValid).Distinct())
            (await IntentMoney.TellAsync(node, id.Tenant, project, new(intent!), await reports.TodayAsync(id.Tenant)))
                ?.OrThrow();
        if (entries.Find(one => one.Status == FundingRowStatus.Confirmed) is { } entry)
        {
            var (reply, receipt) = await node.Funding.Receipt(funds, entry.Row.Key);
            reply.OrThrow();
            var capital =
                new BookedCapital(id.Tenant, project, facts.Place!, facts.At, entry with { Receipt = receipt });
            foreach (var listener in listeners)
                await listener.HearAsync(capital, stop);
        }
        return entries.LastOrDefault()?.Row;
    }

    private Task<ArrivalView?> FindAsync(EntityId id) => node.Entities.Query<ArrivalView>(new GetArrival(id));

    private async Task SendAsync(Func<CommandId, ActorId, IEntityCommand> make) =>
        (await reports.SendAsync(make)).OrThrow();
}
