namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// What one owner knew after an event: a head of named values, and the pages of all <see cref="Items{TKey,TValue}"/> in
/// them. Only the owner calls it; the items may be read from any thread.
/// </summary>
public sealed class Checkpoint
{
    private readonly CheckpointStore _store;
    private readonly EntityId _owner;
    private CheckpointHead _head;

    // Of the stored head; null while there is none that counts.
    private long? _hash;

    internal Checkpoint(CheckpointStore store, EntityId owner, CheckpointHead head, long? hash) =>
        (_store, _owner, _head, _hash) = (store, owner, head, hash);

    public JournalMark Mark => _head.Mark;

    /// <summary>A value; null if it is missing, or was stored when its type had other fields.</summary>
    public object? Read(string name, Type type) =>
        _head.Parts.TryGetValue(name, out var part) && StoredForm.Of(type) is var form && part.Shape == form.Shape
            ? form.FromBytes(part.Bytes, ContentAt)
            : null;

    /// <summary>
    /// Replaces the checkpoint, in one transaction, and takes the items of these values out of memory. Their items
    /// must be new, or come from this checkpoint.
    /// </summary>
    /// <exception cref="System.Data.Common.DbException">It is not stored, and the owner can go on.</exception>
    /// <exception cref="CheckpointException">The last checkpoint is damaged or gone.</exception>
    public void Store(JournalMark mark, IReadOnlyDictionary<string, object> values)
    {
        var pages = new PageChanges(_head.NextPage, ReadPage);
        var roots = new Dictionary<IItems, PageLink?>();
        var parts = values.ToDictionary(value => value.Key, value => PartOf(value.Value));
        foreach (var unused in _head.Roots.Except(roots.Keys.Select(items => items.Content.Stored?.Root)))
            pages.Remove(unused!);
        var head = new CheckpointHead(mark, pages.NextNumber, [.. roots.Values.OfType<PageLink>()], parts);
        (_hash, _head) = (_store.Replace(_owner, _hash, head, pages), head);
        foreach (var (items, root) in roots) items.Content = ContentAt(root);

        CheckpointHead.Part PartOf(object value)
        {
            var form = StoredForm.Of(value.GetType());
            return new(form.Shape, form.ToBytes(value, RootOf));
        }

        PageLink? RootOf(IItems items) => roots[items] = pages.Change(items.Content.Stored?.Root,
        [
            .. items.Content.Changes.Select(change => change.Value is null
                ? new ItemEntry(change.Key, default)
                : new ItemEntry(change.Key, items.ValueForm.ToBytes(change.Value))),
        ]);
    }

    /// <summary>The owner cannot go on with it. Unless the database was only away, it is not opened again.</summary>
    public void GiveUp(CheckpointException fault)
    {
        if (_hash is { } hash && fault.InnerException is not System.Data.Common.DbException { IsTransient: true })
            _store.Distrust(_owner, hash);
    }

    private ItemsContent ContentAt(PageLink? root) =>
        ItemsContent.None with { Stored = root is null ? null : new ItemTree(root, ReadPage) };

    private ItemPage ReadPage(PageLink link) => _store.Read(_owner, link);
}

/// <param name="Mark">The last event that it includes.</param>
/// <param name="NextPage">The number of the next page that is written.</param>
/// <param name="Roots">Of all its maps of items.</param>
/// <param name="Parts">Its values by name.</param>
internal sealed record CheckpointHead(
    JournalMark Mark, long NextPage, PageLink[] Roots, Dictionary<string, CheckpointHead.Part> Parts)
{
    internal sealed record Part(string Shape, byte[] Bytes);
}
