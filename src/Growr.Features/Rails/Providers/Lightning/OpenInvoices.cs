using System.Collections.Concurrent;
using System.Diagnostics;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// Looks up the watched invoices that a wallet's list has not shown as paid. Wallets limit requests, so it asks for a
/// few each minute, and less often for each invoice as time passes. After a restart all are due again.
/// </summary>
internal sealed class OpenInvoices(INwcClient client)
{
    private readonly ConcurrentDictionary<string, Turn> _turns = [];
    private DateTimeOffset _nextRound;

    public void Follow(IReadOnlyCollection<string> watched, DateTimeOffset now)
    {
        foreach (var hash in watched) _turns.TryAdd(hash, new(now, now));
        foreach (var hash in _turns.Keys.Except(watched)) _turns.TryRemove(hash, out _);
    }

    /// <summary>Those that the list has shown need no look-up.</summary>
    public void Close(IEnumerable<string> listed)
    {
        foreach (var hash in listed.Where(_turns.ContainsKey)) _turns[hash] = new(Never, Never);
    }

    /// <summary>About when the oldest invoice was made that can still be paid; null if there is none.</summary>
    public DateTimeOffset? PayableSince(Watch watch, DateTimeOffset now) => _turns
        .Where(one => one.Value.DueAt != Never && !(watch.Places.GetValueOrDefault(one.Key).Until + Lag < now))
        .Min(one => (DateTimeOffset?)one.Value.Since) - Lag;

    /// <summary>The paid ones among those whose turn it is.</summary>
    /// <param name="isUrgent">True if money has come that the list does not explain.</param>
    /// <param name="now">When the reading of the list began.</param>
    /// <param name="stop">Ends the waiting.</param>
    public async Task<List<WalletEntry>> FindPaidAsync(bool isUrgent, DateTimeOffset now, CancellationToken stop)
    {
        var (paid, spent) = (new List<WalletEntry>(), Stopwatch.StartNew());
        var due = _turns.Where(one => isUrgent ? one.Value.DueAt != Never : one.Value.DueAt <= now && _nextRound <= now)
            .OrderBy(one => one.Value.DueAt).Take(RoundMax).ToList();
        foreach (var (hash, (since, _, tries)) in due)
        {
            _nextRound = now + RoundEvery;
            _turns[hash] = new(since, now + Pauses.PauseAfter(tries + 1), tries + 1);
            var answer = await client.AskAsync(NwcClient.LookUpInvoice, new { payment_hash = hash }, stop);
            // What was paid just now is left to the list, which also shows whether the wallet has paid itself.
            if (new WalletEntry(answer.Result) is { IsIn: true, SaysSettled: true } entry && entry.Hash == hash
                && (isUrgent || !(entry.SettledAt > now - ListedWithin)))
                paid.Add(entry);
            // A connection that only receives need not allow look-ups, so an error must not stop the poll.
            if (answer.Error is not (null or NwcAnswer.NotFound) || spent.Elapsed > RoundWithin) break;
        }
        return paid;
    }

    private readonly record struct Turn(DateTimeOffset Since, DateTimeOffset DueAt, int Tries = 0);

    private const int RoundMax = 10;
    private static readonly DateTimeOffset Never = DateTimeOffset.MaxValue;
    private static readonly TimeSpan RoundEvery = TimeSpan.FromMinutes(1), RoundWithin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ListedWithin = TimeSpan.FromSeconds(30), Lag = TimeSpan.FromMinutes(2);
    private static readonly Backoff Pauses = Backoff.Doubling(RoundEvery, TimeSpan.FromHours(4));
}
