using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;

namespace Growr.Features.Core;

/// <summary>Which page of a list is wanted.</summary>
internal interface IPaging
{
    int First { get; }

    string? After { get; }
}

/// <summary>
/// Cuts pages out of lists, in the order of their keys. A cursor is the list's prefix with the key of an item. All
/// throw <see cref="RefusedError"/> for a size or a cursor that does not fit.
/// </summary>
internal static class Paging
{
    public const int SizeDefault = 20;
    public const int SizeMax = 100;

    public static RefusedError NoCursor =>
        RefusedError.Invalid("after", "This is not a cursor of this list. Use `endCursor` of the page before.");

    public static int Size(this IPaging paging) => paging.First is >= 1 and <= SizeMax
        ? paging.First
        : throw RefusedError.Invalid("first", $"A page has 1 to {SizeMax} items.");

    public static Page<T> PageOf<T>(this IPaging paging, IEnumerable<Edge<T>> items, bool hasMore) where T : class
    {
        Edge<T>[] edges = [.. items];
        var (start, end) = (edges.FirstOrDefault()?.Cursor, edges.LastOrDefault()?.Cursor);
        return new([.. edges], new PageInfo(hasMore, paging.After is not null, start, end));
    }

    /// <summary>One page of a list that is at hand.</summary>
    public static Page<T> PageOf<T>(this IPaging paging, IEnumerable<T> items, string prefix, Func<T, string> key)
        where T : class => paging.PageOf(items, prefix, key, item => item);

    /// <summary>The same where items are shown as something else.</summary>
    public static Page<T> PageOf<TItem, T>(
        this IPaging paging, IEnumerable<TItem> items, string prefix, Func<TItem, string> key, Func<TItem, T> shown)
        where T : class
    {
        var (part, hasMore) = PartOf(paging, items, prefix, key);
        return paging.PageOf(part.Select(item => EdgeOf(prefix + key(item), shown(item))), hasMore);
    }

    /// <summary>The same where each item of the page must be asked for.</summary>
    public static async Task<Page<T>> PageOfAsync<TItem, T>(
        this IPaging paging, IEnumerable<TItem> items, string prefix, Func<TItem, string> key,
        Func<TItem, Task<T>> shown) where T : class
    {
        var (part, hasMore) = PartOf(paging, items, prefix, key);
        var edges = await Task.WhenAll(part.Select(async item => EdgeOf(prefix + key(item), await shown(item))));
        return paging.PageOf(edges, hasMore);
    }

    /// <summary>One page of a list whose items are costly to find, so that only enough keys are looked at.</summary>
    /// <param name="paging">Which.</param>
    /// <param name="keys">Of all items, among others.</param>
    /// <param name="prefix">Of the list's cursors.</param>
    /// <param name="find">Gives the items of some keys.</param>
    /// <param name="key">Of an item.</param>
    public static async Task<Page<T>> FindAsync<T>(
        this IPaging paging, IEnumerable<string> keys, string prefix, Func<string[], Task<IEnumerable<T>>> find,
        Func<T, string> key) where T : class
    {
        var size = paging.Size();
        var after = paging.KeyAfter(prefix);
        var found = new List<T>();
        var rest = keys.Where(one => string.CompareOrdinal(one, after) > 0).Order(StringComparer.Ordinal);
        foreach (var some in rest.Chunk(size + 1).TakeWhile(_ => found.Count <= size))
            found.AddRange(await find(some));
        return paging.PageOf(found, prefix, key);
    }

    /// <summary>One page of a list that its keeper reads on from the key of the last item seen.</summary>
    public static async Task<Page<T>> ReadAsync<T>(
        this IPaging paging, string prefix, Func<string?, int, Task<(IReadOnlyList<T> Items, bool HasMore)>> read,
        Func<T, string> key) where T : class
    {
        var (items, hasMore) = await read(paging.KeyAfter(prefix), paging.Size());
        return paging.PageOf(items.Select(item => EdgeOf(prefix + key(item), item)), hasMore);
    }

    /// <summary>One page of the rows of a book below a prefix.</summary>
    /// <param name="paging">Which.</param>
    /// <param name="books">The organization's.</param>
    /// <param name="name">The book.</param>
    /// <param name="prefix">Where the list is in it.</param>
    /// <param name="shown">Gets the rest of a row's key, and the row. Null leaves it out.</param>
    public static async Task<Page<T>> ReadAsync<T>(
        this IPaging paging, TenantBooks books, string name, string prefix, Func<string, JsonObject, Task<T?>> shown)
        where T : class
    {
        var (first, after, seen) = (paging.Size(), RowAfter(paging, prefix), new List<Edge<T>>());
        await books.CaughtUpAsync();
        // A page of rows is looked at together, and the first row after it, which shows whether there are more.
        foreach (var rows in books.Read(name).Rows(prefix, after: after).Chunk(first + 1))
        {
            var items = await Task.WhenAll(rows.Select(row => shown(row.Key[prefix.Length..], row.Value)));
            foreach (var (row, item) in rows.Zip(items))
            {
                if (item is null)
                    continue;
                if (seen.Count == first)
                    return paging.PageOf(seen, hasMore: true);
                seen.Add(EdgeOf(row.Key, item));
            }
        }
        return paging.PageOf(seen, hasMore: false);
    }

    /// <summary>The key of the last item seen; null for the first page.</summary>
    public static string? KeyAfter(this IPaging paging, string prefix) => RowAfter(paging, prefix)?[prefix.Length..];

    public static Page<T> EmptyPage<T>(this IPaging paging) where T : class => paging.PageOf<T>([], hasMore: false);

    private static (List<T> Items, bool HasMore) PartOf<T>(
        IPaging paging, IEnumerable<T> items, string prefix, Func<T, string> key)
    {
        var (first, after) = (paging.Size(), RowAfter(paging, prefix));
        var rest = items.Where(item => after is null || string.CompareOrdinal(prefix + key(item), after) > 0)
            .OrderBy(key, StringComparer.Ordinal).Take(first + 1).ToList();
        return (rest.Count > first ? rest[..first] : rest, rest.Count > first);
    }

    private static Edge<T> EdgeOf<T>(string row, T item) where T : class =>
        new(Base64Url.EncodeToString(Encoding.UTF8.GetBytes(row)), item);

    private static string? RowAfter(IPaging paging, string prefix)
    {
        if (paging.After is not { } text)
            return null;
        if (text.Length > CursorLengthMax || !Base64Url.IsValid(text))
            throw NoCursor;
        var row = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(text));
        return row.StartsWith(prefix, StringComparison.Ordinal) && row[prefix.Length..].Split('/').All(Ids.IsValid)
            ? row
            : throw NoCursor;
    }

    // The longest key of a book has two IDs of 64 characters behind its prefix.
    private const int CursorLengthMax = 256;
}
