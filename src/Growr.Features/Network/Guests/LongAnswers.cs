using System.Collections.Concurrent;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Features.Network.Guests;

/// <summary>
/// Keeps statements that do not fit into one answer while their investor fetches them in parts. They are the same in
/// each part, although the books go on. Only the last ones of each investor are kept, and only in memory.
/// </summary>
internal sealed class LongAnswers(TimeProvider clock)
{
    private readonly ConcurrentDictionary<ActorId, Kept> _kept = [];

    public SentStatements Fit(ActorId investor, IReadOnlyList<string> statements)
    {
        var now = clock.GetUtcNow();
        foreach (var old in _kept.Where(one => one.Value.At < now - KeptFor))
            _kept.TryRemove(old);
        // In JSON each has two quotes and a comma.
        if (statements.Sum(text => text.Length + 3L) <= StatementParts.CharsMax)
            return new(statements);
        var kept = _kept[investor] = new(Ids.NewRandom(), string.Join(StatementParts.Separator, statements), now);
        // An investor's node that finds the parts too many reads this list, and would take an empty one for a loss.
        return new(["in parts"]) { Parts = new(kept.Id, CountOf(kept.Text)) };
    }

    /// <exception cref="RefusedError">The investor must ask for the statements again.</exception>
    public string PartOf(ActorId investor, string id, int number)
    {
        if (_kept.GetValueOrDefault(investor) is not { } kept || kept.Id != id || number < 0
            || number >= CountOf(kept.Text))
            throw new RefusedError(PeerCalls.NotNow);
        if (number == CountOf(kept.Text) - 1)
            _kept.TryRemove(new(investor, kept));
        var start = number * StatementParts.CharsMax;
        return kept.Text.Substring(start, Math.Min(StatementParts.CharsMax, kept.Text.Length - start));
    }

    private static int CountOf(string text) => (text.Length + StatementParts.CharsMax - 1) / StatementParts.CharsMax;

    private sealed record Kept(string Id, string Text, DateTimeOffset At);

    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(15);
}
