using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Books;

namespace Growr.Features.Registers;

/// <summary>
/// The rows of a book below one prefix as records in memory: read once, and after that only what was written since.
/// Safe for many threads.
/// </summary>
/// <param name="open">The book as it is now.</param>
/// <param name="prefix">Before the keys of these rows.</param>
/// <param name="read">Makes a record of a row.</param>
internal sealed class BookTable<T>(Func<BookReader> open, string prefix, Func<JsonObject, T> read)
{
    private readonly Lock _turn = new();
    private ImmutableSortedDictionary<string, T> _rows = Empty;
    private ulong _lengthBlocks;

    /// <summary>All of them, in the order of their keys. What is given stays as it is.</summary>
    public ImmutableSortedDictionary<string, T> Rows()
    {
        lock (_turn)
        {
            var book = open();
            var length = book.LengthBlocks;
            if (length == _lengthBlocks)
                return _rows;
            // After a long time it is less work to read them all again.
            if (length - _lengthBlocks > AgainAfterBlocks + 4 * (ulong)_rows.Count)
                (_rows, _lengthBlocks) = (Empty, 0);
            var rows = _rows.ToBuilder();
            foreach (var (key, row) in book.Changes(prefix, _lengthBlocks, length))
                if (row is null)
                    rows.Remove(key);
                else
                    rows[key] = read(row);
            (_rows, _lengthBlocks) = (rows.ToImmutable(), length);
            return _rows;
        }
    }

    private static readonly ImmutableSortedDictionary<string, T> Empty = ImmutableSortedDictionary.Create<string, T>(
        StringComparer.Ordinal
    );

    private const ulong AgainAfterBlocks = 1_000;
}
