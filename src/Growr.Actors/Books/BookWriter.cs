using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Actors.Books;

/// <summary>
/// Turns a book's rows into blocks that are not yet appended. Every event is one Bee batch of its own, so blocks do not depend
/// on how many events happened to wait; everything pending goes out as one append under one signature, together with the
/// journal offset it reaches, in one commit. With an encryption the core holds nothing plain.
/// </summary>
public sealed class BookWriter
{
    internal const string OffsetName = "journal-offset";
    private const string CoreNameName = "core-name";

    private readonly IBook _book;
    private readonly BeeWriter _bee;
    private readonly ICoreReader _core;
    private readonly BlockEncryption? _encryption;
    private readonly string? _coreName;
    private long _committedOffset;
    private long _pendingOffset;

    public BookWriter(BookKind kind, ICoreReader core, BlockEncryption? encryption = null, IBook? book = null)
    {
        (_book, _core, _encryption, _coreName) = (book ?? kind.Open(), core, encryption, kind.CoreName);
        Expected = core.Head;
        _bee = new BeeWriter(BookReader.Plain(core, encryption));
        _committedOffset = OffsetOf(core);
        _pendingOffset = _committedOffset;
        if (core.Head.LengthBlocks == 0) Write([new BookRow(BookKeys.About, About(kind))]);
    }

    /// <summary>The journal's offset up to which a book was written; 0 before its first event.</summary>
    public static long OffsetOf(ICoreReader core) => core.TryGetUserData(OffsetName, out var stored) ? BinaryPrimitives.ReadInt64BigEndian(stored.Span) : 0;

    /// <summary>The <see cref="BookKind.CoreName"/> that a core has stored; null if it has none.</summary>
    public static string? CoreNameOf(ICoreReader core) =>
        core.TryGetUserData(CoreNameName, out var stored) ? Encoding.UTF8.GetString(stored.Span) : null;

    /// <summary>With what it remembers of the events so far.</summary>
    public IBook Book => _book;

    /// <summary>The head the pending blocks were made for; the append must be refused by any other.</summary>
    public LogHead Expected { get; private set; }

    /// <summary>The journal's offset that the pending blocks reach.</summary>
    public long PendingOffset => _pendingOffset;

    public bool HasPendingBlocks => _bee.LengthBlocks > _bee.CommittedLengthBlocks;

    /// <summary>Blocks waiting to be appended behind <see cref="Expected"/>, in order, as they are to be stored.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> PendingBlocks =>
        _encryption?.EncryptAppend(Expected, _bee.PendingBlocks) ?? _bee.PendingBlocks;

    /// <summary>What the append stores beside the blocks.</summary>
    public IReadOnlyDictionary<string, ReadOnlyMemory<byte>> UserData
    {
        get
        {
            var offset = new byte[sizeof(long)];
            BinaryPrimitives.WriteInt64BigEndian(offset, _pendingOffset);
            var data = new Dictionary<string, ReadOnlyMemory<byte>> { [OffsetName] = offset };
            if (_coreName is not null) data[CoreNameName] = Encoding.UTF8.GetBytes(_coreName);
            return data;
        }
    }

    /// <summary>Shows the book an event. What the book committed already is not written again.</summary>
    public void Add(JournalEntry entry)
    {
        if (entry.Offset <= _committedOffset)
        {
            _book.Replay(entry);
            return;
        }
        var rows = _book.Project(entry).ToList();
        if (rows.Count == 0) return;
        Write(rows);
        _pendingOffset = entry.Offset;
    }

    /// <summary>The pending blocks are in the core now.</summary>
    public void Committed()
    {
        (_committedOffset, Expected) = (_pendingOffset, _core.Head);
        _bee.MarkAppended();
    }

    private void Write(IEnumerable<BookRow> rows)
    {
        var batch = _bee.BeginBatch();
        foreach (var row in rows)
        {
            var key = Encoding.UTF8.GetBytes(row.Key);
            if (row.Bytes is { } value) batch.Put(key, value);
            else batch.Delete(key);
        }
        batch.Flush();
    }

    private static JsonObject About(BookKind kind) => new() { ["book"] = kind.Name, ["public"] = kind.IsPublic, ["v"] = 1 };
}
