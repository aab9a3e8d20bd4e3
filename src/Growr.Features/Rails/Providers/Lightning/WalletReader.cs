using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>Polls a wallet for our paid invoices, for all money that left, and for what it does not identify.</summary>
// Money that the node has not invoiced shows as a surplus, or needs review if the balance cannot be read. An entry
// without both its hash and its invoice needs review too. If it is identified later, it is posted, and any entry by
// hand for it is reversed.
internal sealed class WalletReader(INwcClient client, string mark, TimeProvider clock)
{
    private readonly OpenInvoices _open = new(client);

    // Quick polls leave out what was reported. That is safe, because only sweeps move the cursor, and they report all.
    private volatile HashSet<(string Id, int Number)> _reported = [];

    // The IDs of entries count as known only when their reading has come to its end.
    private ImmutableHashSet<string> _known = [], _reading = [];
    private int _pageEntries = PageEntriesMax, _setbacks;
    private (NwcAnswer Answer, DateTimeOffset At) _failure = (NwcAnswer.Silence, default);
    private long _balanceMsat, _sweptMsat;

    /// <summary>True if no balance shows income that the node has not invoiced, so that the list must.</summary>
    public bool ListsOtherIncome { get; set; }

    /// <summary>True before the first reading of the list, and while one is unfinished.</summary>
    public bool IsBehind { get; private set; } = true;

    /// <summary>A new balance makes the next poll a sweep, because a quick one may not find what explains it.</summary>
    public void NoteBalance(long msat) => Volatile.Write(ref _balanceMsat, msat);

    /// <exception cref="RailTroubleException">The list cannot be had.</exception>
    public async Task<Sighted> ReadAsync(Watch watch, CancellationToken stop)
    {
        // Notifications are optional in NWC, so the node reads the wallet's list instead of waiting for them.
        var (now, balanceMsat) = (clock.GetUtcNow(), Volatile.Read(ref _balanceMsat));
        var cursor = WalletCursor.Begin(watch, isSweepDue: balanceMsat != _sweptMsat, now);
        var listed = new List<(WalletEntry Entry, Sighting Seen)>();
        HashSet<(string, int)> reported = cursor.Pass!.IsQuick() ? [.. _reported] : [];
        _open.Follow([.. watch.Places.Keys.Except(cursor.LookedUp.Keys)], now);
        var (vanished, spent) = (new List<Sighting>(), Stopwatch.StartNew());
        for (var pages = 0; cursor.Pass is { } pass && pages < PagesMax && spent.Elapsed < PollWithin; pages++)
        {
            if (await PageAsync(pass, stop) is not var (page, cut))
            {
                if (pages > 0) break;
                throw new RailTroubleException(_failure.Answer.Refusal.Message);
            }
            foreach (var (entry, number) in EqualEntries.Numbered(page).Concat(EqualEntries.Numbered(cut)))
            {
                if (pass.SweepBeganAt is null && reported.Contains((entry.Id, number))) continue;
                if (SightingOf(entry, number, watch, cursor, now) is not { } seen) continue;
                listed.Add((entry, seen));
                if (seen.Confirmations > 0) reported.Add((entry.Id, number));
            }
            (cursor, var gone) = cursor.Follow(page, now);
            vanished.AddRange(gone);
            cursor = TurnPage(cursor, page, _open.PayableSince(watch, now), now);
        }
        (_reported, _setbacks) = (reported, cursor.Pass is null ? 0 : _setbacks);
        (_sweptMsat, IsBehind) = (balanceMsat, cursor.Pass is not null);
        (cursor, var news) = await WithLookUpsAsync(listed, watch, cursor, now, stop);
        return new(cursor.Write(), Merged([.. news, .. vanished], now))
        {
            HasMore = cursor.Pass is not null,
            HasUnreadSpends = cursor.AwaitsLateRequests,
            Pause = cursor.Pass is not null || _open.PayableSince(watch, now) is null ? SlowPause : null,
        };
    }

    /// <returns>A page, and all entries of a second that it has cut; null if the wallet does not give them.</returns>
    private async Task<(List<WalletEntry>, List<WalletEntry>)?> PageAsync(WalletPass pass, CancellationToken stop)
    {
        if (await ListAsync(pass.Request(_pageEntries), stop) is not { } page) return null;
        if (pass.IsSetBackBy(page) && ++_setbacks % SetbacksMax == 0)
            throw new RailTroubleException(
                "The Lightning wallet does not list its payments page by page. Update it, or connect another.");
        if (EqualEntries.CutSecond(pass, page) is not { } second) return (page, []);
        return await EqualEntries.ReadAsync(second, _pageEntries, request => ListAsync(request, stop)) is { } cut
            ? (page, cut)
            : null;
    }

    private async Task<List<WalletEntry>?> ListAsync(object request, CancellationToken stop)
    {
        if (IsResting) return null;
        var answer = await client.AskAsync(NwcClient.ListTransactions, request, stop);
        var page = WalletEntry.PageOf(answer);
        if (page is null) _failure = (answer, clock.GetUtcNow());
        // A page with long descriptions does not fit into one message, and is never answered.
        if (!IsResting) _pageEntries = page is null ? PageEntriesMin : Math.Min(_pageEntries + 1, PageEntriesMax);
        return page;
    }

    private bool IsResting =>
        _failure.Answer.Error == NwcAnswer.RateLimited && (clock.GetUtcNow() - _failure.At).Duration() < Rest;

    // A paid invoice appears at the time when it was made, so a known page can still have news behind it.
    private WalletCursor TurnPage(
        WalletCursor cursor, List<WalletEntry> page, DateTimeOffset? payableSince, DateTimeOffset now)
    {
        var (isQuick, ids) = (cursor.Pass!.IsQuick(), page.ConvertAll(one => one.Id));
        var isRestKnown = isQuick && _known.IsSupersetOf(ids) && !cursor.MissesPayment(now)
            && !(page.LastOrDefault()?.ListedAt >= payableSince);
        (cursor, _reading) = (cursor.After(page, isRestKnown, now), _reading.Union(ids));
        if (cursor.Pass is null) (_known, _reading) = (isQuick ? _known.Union(_reading) : _reading, []);
        return cursor;
    }

    private static List<Sighting> Merged(List<Sighting> news, DateTimeOffset now)
    {
        var left = news.Where(one => one.IsOut).Select(one => one.Proof).ToHashSet();
        var once = news.OrderByDescending(one => one.Confirmations).DistinctBy(one => (one.Proof, one.IsOut))
            .Select(one => one with { IsOwn = !one.IsOut && left.Contains(one.Proof) });
        return [.. once.OrderBy(one => one.At ?? now)];
    }

    // A paid invoice takes the place of the entry without a hash that has its amount and second.
    private async Task<(WalletCursor, List<Sighting>)> WithLookUpsAsync(
        List<(WalletEntry Entry, Sighting Seen)> listed, Watch watch, WalletCursor cursor, DateTimeOffset now,
        CancellationToken stop)
    {
        var hashes = listed.ConvertAll(one => one.Entry.Hash);
        var unrecognized =
            listed.Where(one => one.Entry is { Hash: "", IsIn: true }).DistinctBy(one => one.Seen.Proof).ToList();
        _open.Close(hashes);
        var paid = IsResting ? [] : await _open.FindPaidAsync(isUrgent: unrecognized is not [], now, stop);
        // That entry may have been reported before, so the next poll reads it again, and withdraws it.
        if (paid is not []) (_reported, _known) = ([], []);
        cursor = cursor.With(paid, hashes, watch);
        var known = cursor.LookedUp.Values.Where(one => one.At is not null).ToLookup(one => one);
        var explained = unrecognized.GroupBy(one => one.Entry.Settlement, one => one.Seen.Proof)
            .SelectMany(same => same.Take(known[same.Key].Count())).ToHashSet();
        var others = listed.Select(one => one.Seen with { IsGone = explained.Contains(one.Seen.Proof) });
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
            : !entry.IsIn ? entry.AsMoneyOut(now)
            : MayBeLateGift(entry) ? entry.AsMoneyIn(now) with { IsUnsure = true }
            : ListsOtherIncome ? entry.AsMoneyIn(now)
            : null;
    }

    // Unpaid gifts are forgotten a day after they expire, but a payment can hang on its route for longer.
    private static bool MayBeLateGift(WalletEntry entry) =>
        entry.Invoice is { DescriptionHash: not null } invoice && entry.SettledAt > invoice.ExpiresAt;

    // An invoice of ours that is no longer watched, or was lost by a restore. A gift's invoice has no room for the
    // mark. A very new one may not be among the places yet.
    private bool IsForgotten(WalletEntry entry, WalletCursor cursor, DateTimeOffset now) =>
        (entry.Description ?? entry.Invoice?.Description) == mark
            ? entry.CreatedAt < now - InvoiceChecks.ClockSkewMax || cursor.IsLost(entry.CreatedAt)
            : cursor.IsLost(entry.CreatedAt) && entry.Invoice?.DescriptionHash is not null;

    public const int PageEntriesMax = 20;
    private const int PageEntriesMin = 2, PagesMax = 20, SetbacksMax = 5;
    private static readonly TimeSpan PollWithin = TimeSpan.FromSeconds(30), Rest = TimeSpan.FromMinutes(1);

    /// <summary>With <see cref="PagesMax"/>, this keeps below the 60 requests a minute that Coinos allows.</summary>
    private static readonly TimeSpan SlowPause = TimeSpan.FromSeconds(30);
}
