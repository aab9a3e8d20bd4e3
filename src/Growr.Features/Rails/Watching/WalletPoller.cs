using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Reads one chain or one wallet for one organization, one poll at a time. It keeps the places in memory, and loads
/// only those that are new. Of two pollers during a take-over, only the one whose cursor still holds stores anything.
/// </summary>
internal sealed class WalletPoller(
    GrowrNode node, Wallets wallets, WalletAddresses addresses, AccountsStore store,
    IEnumerable<ISightingListener> listeners, ILogger<WalletPolls> log)
{
    private readonly Dictionary<string, WatchedPlace> _places = [];
    private readonly PriorityQueue<string, DateTimeOffset> _ending = new();
    private long _loaded = -1;

    /// <returns>When to poll again, and whether sightings have become due.</returns>
    public async Task<(TimeSpan Wait, bool HasNews)> PollAsync(WalletRow line, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(PollWithin);
        try
        {
            return await ReadAsync(line, wallets.Of(line), limit.Token);
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            if (IsAbandoned(line))
            {
                await store.DoAsync(async db => Mend(await FindAsync(db, line)));
                return (AbandonedPollEvery, false);
            }
            var trouble = (fault switch
            {
                RailTroubleException => fault,
                OperationCanceledException => Silent,
                _ => new RailTroubleException("The node could not handle the last answer. Tell its operator."),
            }).Message;
            if (trouble != line.Trouble)
                await NoteAsync(line, trouble, fault);
            return (PollEvery, false);
        }
    }

    // A deleted connection stays silent for ever. A former wallet is still asked, but its alarm has an end.
    private bool IsAbandoned(WalletRow line) => line is { Number: > 0, IsCurrent: false }
        && line.ReadUntil + AbandonedAfter < node.Now;

    private async Task<(TimeSpan, bool)> ReadAsync(WalletRow line, Wallet wallet, CancellationToken stop)
    {
        await LoadAsync(line, wallet, stop);
        // A former wallet rests once its invoices have ended, and it was read after a restore.
        if (wallet is { Number: > 0, IsCurrent: false } && _places.Count == 0 && !line.IsRestored)
        {
            await store.DoAsync(async db => Mend(await FindAsync(db, line)));
            return (Timeout.InfiniteTimeSpan, false);
        }
        var (began, restoredFrom) = (node.Now, await wallets.RestoredFromAsync(wallet.Tenant));
        var sighted = await wallets.Open(wallet)
            .WatchAsync(new(line.Cursor, line.Since, _places) { RestoredFrom = restoredFrom }, stop).WaitAsync(stop)
            ?? throw Silent;
        foreach (var listener in listeners)
            await listener.HearAsync(wallet, sighted, stop);
        return await store.DoAsync(db => StoreAsync(db, line, wallet.Kind, sighted, began));
    }

    private async Task<(TimeSpan, bool)> StoreAsync(
        AccountsDb db, WalletRow read, IWatchedRail kind, Sighted sighted, DateTimeOffset began)
    {
        var line = await FindAsync(db, read);
        if ((line.Cursor, line.Since) != (read.Cursor, read.Since))
            return (TimeSpan.Zero, false);
        // Money to a place that was added during the poll may be in what was just read. The news is dropped too:
        // the old cursor does not know it, so the rail would not report that it is gone. A wallet that was connected
        // meanwhile to be read again has no places yet.
        if (!kind.HasInvoices && line.PlacesVersion != _loaded
            && (line is { IsReadAgain: true, Cursor: null } || await Added(db, line).AnyAsync()))
            return (TimeSpan.Zero, false);
        var (hasNews, isDone) = (false, !sighted.HasMore);
        foreach (var same in sighted.News.Where(one => !one.IsOut).GroupBy(one => one.Proof))
            hasNews |= await Sightings.NoteAsync(db, line, kind, same.Last(), node.Now);
        (line.Cursor, line.Height) = (sighted.Cursor, sighted.Height);
        if (isDone && line.IsReadAgain && !sighted.HasUnreadSpends)
        {
            await Sightings.EndReadingAgainAsync(db, line);
            hasNews = true;
        }
        if (isDone && began > line.ReadUntil + NotedEvery)
            line.ReadUntil = began;
        line.IsRestored &= !isDone;
        line.Trouble = sighted.Trouble;
        line.TroubleSince = sighted.Trouble is null ? null : line.TroubleSince ?? node.Now;
        if (hasNews || db.Entry(line).State != EntityState.Unchanged)
            line.Version++;
        return (sighted.Pause ?? (isDone ? PollEvery : TimeSpan.Zero), hasNews);
    }

    private async Task LoadAsync(WalletRow line, Wallet wallet, CancellationToken stop)
    {
        // By how far it was read, not by the clock: the wallet may have been away for longer.
        var ended = line.ReadUntil - WatchedAfterExpiry;
        if (line.Cursor is null && wallet.Kind.HasInvoices)
            _loaded = -1;
        // Looking ahead changes the version, and so does a wallet that is connected meanwhile.
        for (var version = line.PlacesVersion; version != _loaded;
            version = (await store.DoAsync(db => FindAsync(db, line))).PlacesVersion)
        {
            await addresses.LookAheadAsync(wallet.Tenant, wallet.Kind, stop);
            var rows = await store.DoAsync(db => Added(db, line)
                .Where(row => row.Until == null || (row.Wallet == line.Number && row.Until > ended))
                .Select(row => new { row.Place, row.Wallet, row.Branch, row.Number, row.Until })
                .ToListAsync(stop));
            _loaded = version;
            foreach (var row in rows)
            {
                if (row.Until is { } until && !_places.ContainsKey(row.Place))
                    _ending.Enqueue(row.Place, until);
                _places[row.Place] = new(row.Wallet, row.Branch, row.Number) { Until = row.Until };
            }
        }
        while (_ending.TryPeek(out _, out var until) && until <= ended)
            _places.Remove(_ending.Dequeue());
    }

    private async Task NoteAsync(WalletRow read, string trouble, Exception fault)
    {
        log.LogWarning(fault, "{Provider} of {Organization} waits: {Trouble}", read.Provider, read.TenantId, trouble);
        await store.DoAsync(async db =>
        {
            var line = await FindAsync(db, read);
            return (line.Trouble, line.TroubleSince) = (trouble, line.TroubleSince ?? node.Now);
        });
    }

    private static WalletRow Mend(WalletRow line)
    {
        (line.Trouble, line.TroubleSince) = (null, null);
        return line;
    }

    private IQueryable<PlaceRow> Added(AccountsDb db, WalletRow line)
    {
        var loaded = _loaded;
        return db.Places.Where(row =>
            row.TenantId == line.TenantId && row.Provider == line.Provider && row.AddedIn > loaded);
    }

    private static async Task<WalletRow> FindAsync(AccountsDb db, WalletRow line) =>
        (await db.Wallets.FindAsync(line.TenantId, line.Provider, line.Number))!;

    private static RailTroubleException Silent => new RailTroubleException(
        "It does not answer. Money that comes meanwhile is found when it answers again.");

    private static readonly TimeSpan PollEvery = TimeSpan.FromSeconds(5), PollWithin = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(7), AbandonedPollEvery = TimeSpan.FromHours(1);
    private static readonly TimeSpan NotedEvery = TimeSpan.FromMinutes(5), WatchedAfterExpiry = TimeSpan.FromDays(1);
}
