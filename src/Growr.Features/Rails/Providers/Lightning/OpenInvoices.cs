using System.Collections.Concurrent;
using System.Diagnostics;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// Looks up the watched invoices that a wallet's list has not shown as paid. Wallets limit requests, so it asks for a
/// few each minute, and less often for each invoice as time passes. After a restart all are due again.
/// </summary>
internal sealed class OpenInvoices(NwcClient client)
{
    private readonly ConcurrentDictionary<string, (DateTimeOffset Since, DateTimeOffset DueAt)> _turns = [];
    private DateTimeOffset _nextRound;

    /// <summary>Follows the watched invoices. Those that the list has shown need no look-up.</summary>
    public void Note(IReadOnlyCollection<string> watched, IEnumerable<string> listed, DateTimeOffset now)
    {
        foreach (var hash in watched) _turns.TryAdd(hash, (now, now));
        foreach (var hash in listed) _turns[hash] = (now, Never);
        foreach (var hash in _turns.Keys.Except(watched)) _turns.TryRemove(hash, out _);
    }

    /// <summary>The paid ones among those whose turn it is.</summary>
    /// <param name="isUrgent">True if money has come that the list does not explain.</param>
    /// <param name="now">When the reading of the list began.</param>
    /// <param name="stop">Ends the waiting.</param>
    public async Task<List<WalletEntry>> FindPaidAsync(bool isUrgent, DateTimeOffset now, CancellationToken stop)
    {
        var (paid, spent) = (new List<WalletEntry>(), Stopwatch.StartNew());
        var due = _turns.Where(one => isUrgent ? one.Value.DueAt != Never : one.Value.DueAt <= now && _nextRound <= now)
            .OrderBy(one => one.Value.DueAt).Take(RoundMax).ToList();
        foreach (var (hash, (since, _)) in due)
        {
            (_nextRound, _turns[hash]) = (now + RoundEvery, (since, now + RoundEvery + (now - since) / 2));
            var answer = await client.AskAsync(NwcClient.LookUpInvoice, new { payment_hash = hash }, stop);
            // What was paid just now is left to the list, which also shows whether the wallet has paid itself.
            if (new WalletEntry(answer.Result) is { IsIn: true, IsSettled: true } entry && entry.Hash == hash
                && (isUrgent || !(entry.SettledAt > now - ListedWithin)))
                paid.Add(entry);
            // A connection that only receives need not allow look-ups, so an error must not stop the poll.
            if (answer.Error is not (null or NwcAnswer.NotFound) || spent.Elapsed > RoundWithin) break;
        }
        return paid;
    }

    private const int RoundMax = 10;
    private static readonly DateTimeOffset Never = DateTimeOffset.MaxValue;
    private static readonly TimeSpan RoundEvery = TimeSpan.FromMinutes(1), RoundWithin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ListedWithin = TimeSpan.FromSeconds(30);
}
