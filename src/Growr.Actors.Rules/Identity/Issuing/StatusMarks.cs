using System.Collections.Immutable;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity.Issuing;

/// <summary>The values in all status lists of an issuer. A full list takes 4,096 words.</summary>
public sealed record StatusMarks
{
    private const int Bits = 2, EntriesPerWord = 64 / Bits;

    private static readonly MarkedList Unmarked = new(ImmutableSortedDictionary<int, ulong>.Empty, 0);

    public int ListCount => Lists.Count;

    private ImmutableList<MarkedList> Lists { get; init; } = [Unmarked];

    public int ValueAt(int place) => Lists.ElementAtOrDefault(StatusAddress.ListOf(place)) is { } list
        ? ValueIn(list.Words.GetValueOrDefault(WordOf(place)), place)
        : CredentialStatus.Valid;

    /// <summary>How often an entry of a list was changed.</summary>
    public long ChangesOf(int list) => Lists[list].Changes;

    /// <summary>A list that was never opened has no entries.</summary>
    public StatusEntries EntriesOf(int list)
    {
        var marked = Lists.ElementAtOrDefault(list) ?? Unmarked;
        var entries =
            from word in marked.Words
            from index in Enumerable.Range(word.Key * EntriesPerWord, EntriesPerWord)
            where ValueIn(word.Value, index) != CredentialStatus.Valid
            select new StatusEntry(index, ValueIn(word.Value, index));
        return new([.. entries], marked.Changes)
        {
            FurtherChanges = Lists.Count == 1 ? null : [.. Lists.Skip(1).Select(further => further.Changes)],
        };
    }

    public StatusMarks WithNextList() => this with { Lists = Lists.Add(Unmarked) };

    public StatusMarks After(IssuerEvents.CredentialStateSet set)
    {
        var number = StatusAddress.ListOf(set.StatusIndex);
        var word = WordOf(set.StatusIndex);
        // A copy from another host can lack the events that open lists, and must not stop this node.
        var lists = Lists.AddRange(Enumerable.Repeat(Unmarked, Math.Max(0, number + 1 - Lists.Count)));
        var shift = set.StatusIndex % EntriesPerWord * Bits;
        var others = lists[number].Words.GetValueOrDefault(word) & ~(3UL << shift);
        var words = lists[number].Words.SetItem(word, others | (ulong)set.ListValue() << shift);
        return this with { Lists = lists.SetItem(number, new(words, lists[number].Changes + 1)) };
    }

    private static int WordOf(int place) => StatusAddress.IndexOf(place) / EntriesPerWord;

    private static int ValueIn(ulong word, int place) => (int)(word >> place % EntriesPerWord * Bits & 3);

    private sealed record MarkedList(ImmutableSortedDictionary<int, ulong> Words, long Changes);
}
