using System.Globalization;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>
/// The greatest length that a member has seen in the database, for each book that it does not keep. A copy would show
/// that the database is an old one, and these take its place. Safe for many threads.
/// </summary>
/// <param name="file">Has a line for each book; null to keep them in memory alone.</param>
public sealed class HeardLengths(string? file = null)
{
    private readonly Lock _turn = new();
    private readonly Dictionary<CoreKey, ulong> _lengths = Read(file);
    private bool _isChanged;

    public ulong Of(CoreKey book)
    {
        lock (_turn) return _lengths.GetValueOrDefault(book);
    }

    public void Raise(CoreKey book, ulong lengthBlocks)
    {
        lock (_turn)
        {
            if (lengthBlocks <= _lengths.GetValueOrDefault(book)) return;
            _lengths[book] = lengthBlocks;
            _isChanged = true;
        }
    }

    public void Forget(CoreKey book)
    {
        lock (_turn) _isChanged |= _lengths.Remove(book);
    }

    /// <summary>It is written aside and renamed, so a crash leaves the previous lengths.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    public void Save()
    {
        lock (_turn)
        {
            if (!_isChanged || file is null) return;
            using (var draft = new FileStream($"{file}.new", FileMode.Create))
            using (var lines = new StreamWriter(draft))
            {
                foreach (var (book, length) in _lengths)
                    lines.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{book.ToId()} {length}"));
                lines.Flush();
                draft.Flush(flushToDisk: true);
            }
            File.Move($"{file}.new", file, overwrite: true);
            FolderFlush.Flush(Path.GetDirectoryName(file)!);
            _isChanged = false;
        }
    }

    // A damaged line binds nobody, like a damaged head, and the next start hears its length again.
    private static Dictionary<CoreKey, ulong> Read(string? file)
    {
        var lengths = new Dictionary<CoreKey, ulong>();
        foreach (var line in File.Exists(file) ? File.ReadLines(file) : [])
            if (line.Split(' ') is [var id, var number] && CoreKey.TryParse(id, out var book)
                && ulong.TryParse(number, CultureInfo.InvariantCulture, out var length))
                lengths[book] = length;
        return lengths;
    }
}
