namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// Stored items as a tree of pages that never change. Each page is known by its hash in the one above, so an item that
/// was lost cannot pass for one that never was: that would count a payment twice.
/// </summary>
internal sealed record ItemTree(PageLink Root, Func<PageLink, ItemPage> Read)
{
    public ItemEntry? Find(string key)
    {
        var page = Read(Root);
        while (page.Level > 0) page = Read(page.Entries[page.PlaceOf(key)].Link);
        return page.Find(key);
    }

    public IEnumerable<ItemEntry> From(string first) => From(Read(Root), first);

    /// <summary>Two ordered sequences as one. Where both have a key, that of the changes counts.</summary>
    public static IEnumerable<T> Overlay<T>(IEnumerable<T> stored, IEnumerable<T> changes, Func<T, string> keyOf)
    {
        using var old = stored.GetEnumerator();
        var hasOld = old.MoveNext();
        foreach (var change in changes)
        {
            for (; hasOld && string.CompareOrdinal(keyOf(old.Current), keyOf(change)) <= 0; hasOld = old.MoveNext())
                if (keyOf(old.Current) != keyOf(change)) yield return old.Current;
            yield return change;
        }
        for (; hasOld; hasOld = old.MoveNext()) yield return old.Current;
    }

    private IEnumerable<ItemEntry> From(ItemPage page, string first) => page.Level == 0
        ? page.Entries.SkipWhile(entry => string.CompareOrdinal(entry.Key, first) < 0)
        : page.Entries.Skip(page.PlaceOf(first)).SelectMany(entry => From(Read(entry.Link), first));
}
