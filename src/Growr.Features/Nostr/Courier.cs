using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Relays;
using Growr.Node.Telemetry;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// Brings waiting events to relays. Each organization has two queues, so that the relays which givers name do not delay
/// its posts. Sending an event twice does no harm.
/// </summary>
// A post counts as published once one relay has it. The other relays are tried for a day.
internal sealed class Courier(
    GrowrNode node, AccountsStore store, NostrSettings settings, RelayDialer relays, IMeterFactory meters)
    : DueQueue<CourierKey, EventRow>("nostr-events", EventsPerRound, store, node.Settings.Clock)
{
    private readonly StrongBox<int> _waiting = new StrongBox<int>().WithGauge(
        meters.Create("Growr.Nostr"), "growr.nostr.waiting", box => box.Value,
        "Profiles and posts that no relay has taken.");

    public override bool SendsMessages => true;

    public override bool IsOn => settings.IsOn;

    public override async Task<IEnumerable<CourierKey>> FindAsync()
    {
        var open = await Store.DoAsync(db => db.NostrEvents.Where(row => row.DueAt != null)
            .Select(row => new { row.TenantId, IsForGivers = row.Relays != null, row.Problem }).ToListAsync());
        open.RemoveAll(row => !node.Serves(new(row.TenantId)));
        _waiting.Value = open.Count(row => !row.IsForGivers && row.Problem is not null);
        return open.Select(row => new CourierKey(new(row.TenantId), row.IsForGivers));
    }

    protected override IOrderedQueryable<EventRow> Rows(AccountsDb db, CourierKey key) => db.NostrEvents
        .Where(row => row.TenantId == key.Tenant.Value && (row.Relays != null) == key.IsForGivers)
        .OrderBy(row => row.DueAt).ThenBy(row => row.At);

    protected override async Task WorkAsync(CourierKey key, List<EventRow> due, CancellationToken stop)
    {
        var parcels = await Task.WhenAll(due.Select(row => AddressAsync(row, stop)));
        var sent = await Task.WhenAll(parcels.SelectMany(some => some).GroupBy(parcel => parcel.Relay)
            .Select(some => SendAsync(some, stop)));
        var tried = sent.SelectMany(some => some).ToLookup(one => one.RowId, one => one.Delivery);
        var ids = due.ConvertAll(row => row.Id);
        await Store.DoAsync(async db =>
        {
            foreach (var row in await db.NostrEvents.Where(row => ids.Contains(row.Id) && row.DueAt != null)
                .ToListAsync(CancellationToken.None))
            {
                row.Note([.. tried[row.Id]], Now);
                if (row is { DueAt: null, Kind: not EventKinds.Post }) db.Remove(row);
            }
            return true;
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

    /// <summary>Each is read back by a subscription, of which relays allow ten or twenty at a time.</summary>
    private const int EventsPerRound = 8;
}

internal sealed record CourierKey(TenantId Tenant, bool IsForGivers) : ITenantKey;
