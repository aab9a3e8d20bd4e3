using System.Diagnostics.Metrics;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Relays;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// Brings waiting events to relays. Each organization has two lines, so that the relays which givers name do not delay
/// its posts. Sending an event twice does no harm.
/// </summary>
internal sealed class Courier(GrowrNode node, AccountsStore store, NostrSettings settings, RelayDialer relays)
    : Worker(node, "Nostr events of")
{
    private readonly GrowrNode _node = node;
    private int _waiting;

    public Meter Meter { get; } = new("Growr.Nostr");

    public static string LineOf(TenantId tenant, bool isForGivers) => $"{tenant}{(isForGivers ? ForGivers : "")}";

    public override Task StartedAsync(CancellationToken cancellationToken)
    {
        Meter.CreateObservableGauge("growr.nostr.waiting", () => _waiting, null, "Events that no relay has taken.");
        return settings.IsOn ? base.StartedAsync(cancellationToken) : Task.CompletedTask;
    }

    public override async Task<WorkerActor.Wake[]> FindAsync()
    {
        var open = await store.DoAsync(db => db.NostrEvents.Where(row => row.DueAt != null)
            .Select(row => new { row.TenantId, IsForGivers = row.Relays != null, row.Problem }).ToListAsync());
        open.RemoveAll(row => !_node.Serves(new(row.TenantId)));
        _waiting = open.Count(row => !row.IsForGivers && row.Problem is not null);
        return [.. open.Select(row => new WorkerActor.Wake(LineOf(new(row.TenantId), row.IsForGivers))).Distinct()];
    }

    public override void Dispose()
    {
        Meter.Dispose();
        base.Dispose();
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        var (tenant, isForGivers) = (line.Split(' ')[0], line.EndsWith(ForGivers, StringComparison.Ordinal));
        if (!_node.Serves(new(tenant))) return null;
        var open = await store.DoAsync(db => db.NostrEvents.AsNoTracking()
            .Where(row => row.DueAt != null && row.TenantId == tenant && (row.Relays != null) == isForGivers)
            .OrderBy(row => row.DueAt).ThenBy(row => row.At).Take(EventsPerRound).ToListAsync(stop));
        if (open.FindAll(row => row.DueAt <= _node.Now) is not [_, ..] due)
            return open is [] ? null : Until(open[0].DueAt!.Value, _node.Now);
        var parcels = await Task.WhenAll(due.Select(row => AddressAsync(row, stop)));
        var sent = await Task.WhenAll(parcels.SelectMany(some => some).GroupBy(parcel => parcel.Relay)
            .Select(some => SendAsync(some, stop)));
        var tried = sent.SelectMany(some => some).ToLookup(one => one.RowId, one => one.Delivery);
        var ids = due.ConvertAll(row => row.Id);
        return await store.DoAsync(async db =>
        {
            foreach (var row in await db.NostrEvents.Where(row => ids.Contains(row.Id) && row.DueAt != null)
                .ToListAsync(CancellationToken.None))
            {
                row.Note([.. tried[row.Id]], _node.Now);
                if (row is { DueAt: null, Kind: not EventKinds.Post }) db.Remove(row);
            }
            return TimeSpan.Zero;
        });
    }

    private async Task<IEnumerable<Parcel>> AddressAsync(EventRow row, CancellationToken stop)
    {
        var signed = NostrEvent.Read(row.Json) ?? throw new InvalidDataException($"Event {row.Id} is damaged.");
        var targets = EventRow.Split(row.Relays ?? "") is [_, ..] named ? named : settings.Relays;
        if (signed.Kind == PrivateMessage.WrapKind)
        {
            var filter = new NostrFilter(PrivateMessage.InboxKind) { Author = signed.Values("p")[0], Limit = 1 };
            if (await relays.FindAsync(targets.Union(settings.Relays), filter, stop) is [var list, ..]
                && relays.Usable(list.Values("relay")) is [_, ..] inbox) targets = inbox;
        }
        return targets.Except(EventRow.Split(row.Reached)).Select(relay => new Parcel(row.Id, signed, relay));
    }

    private async Task<List<(string RowId, Delivery Delivery)>> SendAsync(
        IGrouping<Uri, Parcel> parcels, CancellationToken stop)
    {
        using var line = await relays.OpenAsync(parcels.Key, stop);
        return [.. await Task.WhenAll(parcels.Select(async one => (one.RowId, await DeliverAsync(line, one, stop))))];
    }

    private static async Task<Delivery> DeliverAsync(RelayConnection? line, Parcel parcel, CancellationToken stop)
    {
        var (_, signed, relay) = parcel;
        if (line is null || await line.PublishAsync(signed, stop) is not { } answer)
            return new(relay, NostrProblem.RelaySilent);
        if (!answer.IsAccepted) return new(relay, NostrProblem.RelayRefused, answer.Reason);
        // Good relays show a private message only to its receiver.
        if (signed.Kind == PrivateMessage.WrapKind) return new(relay, null);
        var isReplaceable = signed.Kind is EventKinds.Profile or EventKinds.RelayList;
        var kept = await line.FindAsync(
            new(signed.Kind) { Author = signed.Author, Ids = isReplaceable ? null : [signed.Id], Limit = 1 }, stop);
        // A relay that does not let the node read is believed.
        var isKept = kept?.Any(one => one.CreatedAt >= signed.CreatedAt) ?? true;
        return new(relay, isKept ? null : NostrProblem.RelayForgot);
    }

    private sealed record Parcel(string RowId, NostrEvent Event, Uri Relay);

    private const string ForGivers = " for givers";

    /// <summary>Each is read back by a subscription, of which relays allow ten or twenty at a time.</summary>
    private const int EventsPerRound = 8;
}
