using System.Diagnostics;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Polls a wallet for our invoices that were paid, and for all money that left.</summary>
internal sealed class WalletReader(NwcClient client, string mark, TimeProvider clock)
{
    // Quick polls leave out what was reported. That is safe, because only sweeps move the cursor, and they report all.
    private volatile HashSet<string> _reported = [];
    private int _pageEntries = PageEntriesMax, _setbacks;

    /// <exception cref="RailTroubleException">The list cannot be had.</exception>
    public async Task<Sighted> ReadAsync(Watch watch, CancellationToken stop)
    {
        var (now, spent) = (clock.GetUtcNow(), Stopwatch.StartNew());
        var (cursor, news) = (WalletCursor.Begin(watch, now), new List<Sighting>());
        HashSet<string> reported = cursor.Pass is { SweepBeganAt: null, IsOfAttempts: false } ? [.. _reported] : [];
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
            foreach (var entry in page.Where(one => pass.SweepBeganAt is not null || !reported.Contains(one.Id)))
            {
                if (SightingOf(entry, watch, cursor, now) is not { } seen) continue;
                news.Add(seen);
                if (seen.Confirmations > 0) reported.Add(entry.Id);
            }
            cursor = cursor.After(page, now);
        }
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

    private Sighting? SightingOf(WalletEntry entry, Watch watch, WalletCursor cursor, DateTimeOffset now)
    {
        if (entry.Hash.Length == 0) return null;
        if (entry is { IsIn: true, IsSettled: true })
            return watch.Places.ContainsKey(entry.Hash) || IsForgotten(entry, cursor, now)
                ? entry.AsMoneyIn(now)
                : null;
        // What the node ordered after its backup may still be on its way, even if the wallet calls it expired.
        var hasLeft = entry.IsSettled || (!entry.IsFailed && cursor.MayBeLostRequest(entry.CreatedAt));
        var isOld = (entry.SettledAt ?? entry.CreatedAt) < cursor.Since.AddSeconds(-1);
        return entry.IsOut && hasLeft && !isOld ? entry.AsMoneyOut(now) : null;
    }

    // An invoice of ours that is no longer watched, or was lost by a restore. A gift's invoice has no room for the
    // mark. A very new one may not be among the places yet.
    private bool IsForgotten(WalletEntry entry, WalletCursor cursor, DateTimeOffset now) =>
        (entry.Description ?? entry.Invoice?.Description) == mark
            ? entry.CreatedAt < now - InvoiceChecks.ClockSkewMax || cursor.IsLost(entry.CreatedAt)
            : cursor.IsLost(entry.CreatedAt) && entry.Invoice?.DescriptionHash is not null;

    public const int PageEntriesMax = 20;
    private const int PageEntriesMin = 2, PagesMax = 20, SetbacksMax = 5;
    private static readonly TimeSpan PollWithin = TimeSpan.FromSeconds(30);
}
