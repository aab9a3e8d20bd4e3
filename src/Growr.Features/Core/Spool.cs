using System.Security.Cryptography;
using Microsoft.Data.Sqlite;

namespace Growr.Features.Core;

/// <summary>
/// Holds and sorts more than an export may keep in memory. It is a temporary database of SQLite: beyond two megabytes
/// a file without a name, which ends with the process at the latest. Values are encrypted with a key that is stored
/// nowhere. For one thread at a time.
/// </summary>
internal sealed class Spool : IDisposable
{
    private readonly SqliteConnection _rows = new SqliteDatabase("", DatabaseOptions.Unpooled).Open();
    private readonly AesGcm _cipher = new(RandomNumberGenerator.GetBytes(32), TagBytes);
    private long _count;

    public Spool()
    {
        _rows.Run("PRAGMA journal_mode = OFF; CREATE TABLE spool (place TEXT PRIMARY KEY, number INTEGER, box BLOB)");
        _rows.Run("BEGIN");
        _rows.KeepStatements();
    }

    /// <summary>Adds a value after all others of its place. Places are stored plain, and sorted by bytes.</summary>
    public void Add(string place, byte[] value) => TryAdd($"{place}\t{_count:D12}", value);

    /// <summary>Whether this is the first time that a text is shown here. Only its hash is kept.</summary>
    public bool IsNew(string text) =>
        TryAdd(Convert.ToBase64String(SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(text))), []);

    public IEnumerable<byte[]> Read()
    {
        for (var after = ""; RowsAfter(after) is [.., var last] rows; after = last.Place)
            foreach (var (_, number, box) in rows)
            {
                var value = new byte[box.Length - TagBytes];
                _cipher.Decrypt(NonceOf(number), box.AsSpan(TagBytes), box.AsSpan(0, TagBytes), value);
                yield return value;
            }
    }

    public void Clear() => _rows.Run("DELETE FROM spool");

    public void Dispose()
    {
        _rows.Dispose();
        _cipher.Dispose();
    }

    private bool TryAdd(string place, byte[] value)
    {
        var box = new byte[TagBytes + value.Length];
        _cipher.Encrypt(NonceOf(++_count), value, box.AsSpan(TagBytes), box.AsSpan(0, TagBytes));
        return _rows.Rows(
            "INSERT OR IGNORE INTO spool VALUES (@p1, @p2, @p3) RETURNING 1", _ => true, place, _count, box) is not [];
    }

    private List<(string Place, long Number, byte[] Box)> RowsAfter(string place) => _rows.Rows(
        "SELECT place, number, box FROM spool WHERE place > @p1 ORDER BY place LIMIT 500",
        row => (row.GetString(0), row.GetInt64(1), (byte[])row.GetValue(2)), place);

    private static byte[] NonceOf(long number) => [.. BitConverter.GetBytes(number), 0, 0, 0, 0];

    private const int TagBytes = 16;
}
