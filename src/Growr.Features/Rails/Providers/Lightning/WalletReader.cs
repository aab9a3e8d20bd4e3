using System.Diagnostics;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Polls a wallet for our paid invoices, for all money that left, and for what it does not identify.</summary>
internal sealed class WalletReader(NwcClient client, string mark, TimeProvider clock)
{
    private readonly OpenInvoices _open = new(client);

    // Quick polls leave out what was reported. That is safe, because only sweeps move the cursor, and they report all.
    private volatile HashSet<(string Id, int Number)> _reported = [];
    private volatile List<WalletEntry> _unproven = [];
    private int _pageEntries = PageEntriesMax, _setbacks;

    /// <exception cref="RailTroubleException">The list cannot be had.</exception>
    public async Task<Sighted> ReadAsync(Watch watch, CancellationToken stop)
    {
        var (now, spent) = (clock.GetUtcNow(), Stopwatch.StartNew());
        var (cursor, listed) = (WalletCursor.Begin(watch, now), new List<(WalletEntry Entry, Sighting Seen)>());
        DateTimeOffset? readFrom = cursor.Pass is { Offset: 0, IsOfAttempts: false } ? cursor.Pass.From : null;
        HashSet<(string, int)> reported =
            cursor.Pass is { SweepBeganAt: null, IsOfAttempts: false } ? [.. _reported] : [];
        for (var pages = 0; cursor.Pass is { } pass && pages < PagesMax && spent.Elapsed < PollWithin; pages++)
        {
            var answer = await client.AskAsync(NwcClient.ListTransactions, pass.Request(_pageEntries), stop);
            var page = WalletEntry.PageOf(answer);
            // A page with long descriptions does not fit into one message, and is never answered.
            _pageEntries = page is null ? PageEntriesMin : Math.Min(_pageEntries + 1, PageEntriesMax);
            if (page is null && pages == 0) throw new RailTroubleException(answer.Refusal.Message);
            if (page is null) break;
            if (pass.IsSetBackBy(page) && ++_setbacks % SetbacksMax == 0)
                throw new RailTroubleException(
                    "The Lightning wallet does not list its payments page by page. Update it, or connect another.");
            foreach (var (entry, number) in pass.Numbered(page))
            {
                if (pass.SweepBeganAt is null && reported.Contains((entry.Id, number))) continue;
                if (SightingOf(entry, number, watch, cursor, now) is not { } seen) continue;
                listed.Add((entry, seen));
                if (seen.Confirmations > 0) reported.Add((entry.Id, number));
            }
            cursor = cursor.After(page, now);
        }
        (cursor, var news) = await WithLookUpsAsync(listed, watch, cursor, now, stop);
        news.AddRange(Vanished(listed.ConvertAll(one => one.Entry), cursor.Pass is null ? readFrom : null)
            .Select(one => one.AsMoneyOut(now) with { IsGone = true }));
        (_reported, _setbacks) = (reported, cursor.Pass is null ? 0 : _setbacks);
        var left = news.Where(one => one.IsOut).Select(one => one.Proof).ToHashSet();
        var once = news.OrderByDescending(one => one.Confirmations).DistinctBy(one => (one.Proof, one.IsOut))
            .Select(one => one with { IsOwn = !one.IsOut && left.Contains(one.Proof) }).OrderBy(one => one.At ?? now);
        return new(cursor.Write(), [.. once])
        {
            HasMore = cursor.Pass is not null,
            HasUnreadSpends = cursor.AwaitsLateRequests,
        };
    }

    // Coinos lists a payment as settled while it is on its way, and deletes it if it fails.
    // LIMIT: one that vanishes during a restart of the node counts as on its way for 15 days.
    private List<WalletEntry> Vanished(List<WalletEntry> listed, DateTimeOffset? wholeFrom)
    {
        var absent = _unproven.ExceptBy(listed.Select(one => one.Hash), one => one.Hash)
            .ToLookup(one => one.CreatedAt > wholeFrom);
        var unproven = listed.Where(one => one is { IsOut: true, IsSettled: true, Hash: not "" })
            .Where(one => !one.Proves(one.Hash));
        _unproven = [.. unproven.Concat(absent[false]).Take(UnprovenMax)];
        return [.. absent[true]];
    }

    // A paid invoice takes the place of the entry without a hash that has its amount and second.
    private async Task<(WalletCursor, List<Sighting>)> WithLookUpsAsync(
        List<(WalletEntry Entry, Sighting Seen)> listed, Watch watch, WalletCursor cursor, DateTimeOffset now,
        CancellationToken stop)
    {
        var hashes = listed.ConvertAll(one => one.Entry.Hash);
        var unrecognized =
            listed.Where(one => one.Entry is { Hash: "", IsIn: true }).DistinctBy(one => one.Seen.Proof).ToList();
        _open.Note([.. watch.Places.Keys.Except(cursor.LookedUp.Keys)], hashes, now);
        var paid = await _open.FindPaidAsync(isUrgent: unrecognized is not [], now, stop);
        cursor = cursor.With(paid, hashes, watch);
        var known = cursor.LookedUp.Values.Where(one => one.At is not null).ToLookup(one => one);
        var explained = unrecognized.GroupBy(one => one.Entry.Settlement, one => one.Seen.Proof)
            .SelectMany(same => same.Take(known[same.Key].Count())).ToHashSet();
        var others = listed.Select(one => one.Seen).Where(seen => !explained.Contains(seen.Proof));
        return (cursor, [.. others, .. paid.Select(one => one.AsMoneyIn(now))]);
    }

    private Sighting? SightingOf(WalletEntry entry, int number, Watch watch, WalletCursor cursor, DateTimeOffset now)
    {
        if (entry is { Hash: not "", IsOut: false, IsSettled: true }
            && (watch.Places.ContainsKey(entry.Hash) || IsForgotten(entry, cursor, now)))
            return entry.AsMoneyIn(now);
        // What the node ordered after its backup may still be on its way, even if the wallet calls it expired.
        var hasMoved = entry.IsSettled || (entry.IsOut && !entry.IsFailed && cursor.MayBeLostRequest(entry.CreatedAt));
        var isOld = (entry.SettledAt ?? entry.CreatedAt) < cursor.Since.AddSeconds(-1);
        return !hasMoved || isOld ? null
            : entry.Hash is "" ? entry.AsUnrecognized(number, now)
            : entry.IsIn ? null
            : entry.AsMoneyOut(now);
    }

    // An invoice of ours that is no longer watched, or was lost by a restore. A gift's invoice has no room for the
    // mark. A very new one may not be among the places yet.
    private bool IsForgotten(WalletEntry entry, WalletCursor cursor, DateTimeOffset now) =>
        (entry.Description ?? entry.Invoice?.Description) == mark
            ? entry.CreatedAt < now - InvoiceChecks.ClockSkewMax || cursor.IsLost(entry.CreatedAt)
            : cursor.IsLost(entry.CreatedAt) && entry.Invoice?.DescriptionHash is not null;

    public const int PageEntriesMax = 20;
    private const int PageEntriesMin = 2, PagesMax = 20, SetbacksMax = 5, UnprovenMax = 100;
    private static readonly TimeSpan PollWithin = TimeSpan.FromSeconds(30);
}
