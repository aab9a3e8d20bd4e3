namespace Growr.Actors.Common.Checkpoints;

/// <summary>Works out which pages come and go between one checkpoint and the next.</summary>
/// <param name="firstNumber">Of the new pages.</param>
/// <param name="read">Gives a page of the last checkpoint.</param>
internal sealed class PageChanges(long firstNumber, Func<PageLink, ItemPage> read)
{
    // With its row, a page fits into one of SQLite.
    private const int PageBytes = 3_700;

    public List<(long Number, byte[] Bytes)> Added { get; } = [];
    public List<long> Removed { get; } = [];
    public long NextNumber => firstNumber + Added.Count;

    /// <param name="root">Of a tree; null for an empty one.</param>
    /// <param name="changes">In the order of their keys.</param>
    /// <returns>The root after them.</returns>
    public PageLink? Change(PageLink? root, IReadOnlyList<ItemEntry> changes)
    {
        if (changes.Count == 0) return root;
        var top = root is null ? ItemPage.Of(0, []) : Take(root);
        var links = Change(top, changes);
        for (var level = top.Level + 1; links.Count > 1; level++) links = Write(level, links);
        return links is [var only] ? only.Link : null;
    }

    /// <summary>Removes a whole tree.</summary>
    public void Remove(PageLink root)
    {
        if (Take(root) is not { Level: > 0 } page) return;
        foreach (var entry in page.Entries)
            if (page.Level == 1) Removed.Add(entry.Link.Number);
            else Remove(entry.Link);
    }

    /// <returns>The links of the pages that take its place.</returns>
    private List<ItemEntry> Change(ItemPage page, IEnumerable<ItemEntry> changes)
    {
        if (page.Level == 0)
            return Write(0,
                [.. ItemTree.Overlay(page.Entries, changes, one => one.Key).Where(one => one.Value.Array is not null)]);
        var below = changes.ToLookup(change => page.PlaceOf(change.Key));
        return Write(page.Level, [.. page.Entries.SelectMany((entry, at) =>
            below.Contains(at) ? Change(Take(entry.Link), below[at]) : [entry])]);
    }

    private List<ItemEntry> Write(int level, List<ItemEntry> entries)
    {
        var pages = (entries.Sum(entry => (long)entry.SizeBytes) / PageBytes) + 1;
        // Two at least, so that each level is smaller than the one below.
        var each = Math.Max(2, (int)((entries.Count + pages - 1) / pages));
        return [.. entries.Chunk(each).Select(some => ItemEntry.Of(some[0].Key, Add(ItemPage.Of(level, some))))];
    }

    private PageLink Add(ItemPage page)
    {
        var number = NextNumber;
        Added.Add((number, page.Bytes));
        return new PageLink(number, PageLink.HashOf(page.Bytes));
    }

    private ItemPage Take(PageLink link)
    {
        Removed.Add(link.Number);
        return read(link);
    }
}
