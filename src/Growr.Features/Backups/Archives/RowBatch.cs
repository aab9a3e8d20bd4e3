using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Unicode;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Some rows of one table and one owner, in a form that belongs to no database: a JSON array of rows, of which the
/// first names the columns. A value is null, a <see cref="long"/>, a text, bytes, or an array of texts or of bytes.
/// </summary>
/// <param name="Owner">The ID of an organization, or <see cref="Node"/>.</param>
/// <param name="Table">The name of the table.</param>
/// <param name="Columns">The names of the values.</param>
/// <param name="Rows">The values.</param>
internal sealed record RowBatch(string Owner, string Table, string[] Columns, IReadOnlyList<object?[]> Rows)
{
    public const string Node = "node", Organizations = "organizations";

    /// <summary>
    /// The tables that are not those of a feature. Documents and books are tables only in an archive.
    /// </summary>
    public const string Events = "journal", Documents = "documents", Books = "books", Commits = "book_commit";

    public object? this[object?[] row, string column] => row[Array.IndexOf(Columns, column)];

    /// <summary>Cuts rows into parts. The rows of each owner keep their order.</summary>
    public static IEnumerable<ArchivePart> Parts(
        string table, string[] columns, IEnumerable<(string Owner, object?[] Values)> rows) => Chunks(rows)
        .SelectMany(chunk => chunk.GroupBy(row => row.Owner, row => row.Values))
        .Select((some, place) => new RowBatch(some.Key, table, columns, [.. some]).Encode(place + 1));

    /// <summary>Null for a part that is a plain file.</summary>
    public static RowBatch? In(ArchivePart part)
    {
        if (part.Table is not { } table) return null;
        using var json = JsonDocument.Parse(part.Content, new JsonDocumentOptions { MaxDepth = DepthMax });
        var rows = json.RootElement.EnumerateArray()
            .Select(row => row.EnumerateArray().Select(Read).ToArray()).ToList();
        return new RowBatch(part.Name.Split('/')[^3], table, [.. rows[0].Cast<string>()], rows[1..]);
    }

    /// <summary>A part of the same table and owner with other rows.</summary>
    public ArchivePart PartWith(IEnumerable<object?[]> rows) => (this with { Rows = [.. rows] }).Encode(number: 1);

    private static IEnumerable<List<(string Owner, object?[] Values)>> Chunks(
        IEnumerable<(string Owner, object?[] Values)> rows)
    {
        var (chunk, bytes) = (new List<(string, object?[])>(), 0);
        foreach (var row in rows)
        {
            chunk.Add(row);
            if ((bytes += SizeOf(row.Values)) < ChunkBytes) continue;
            yield return chunk;
            (chunk, bytes) = ([], 0);
        }
        yield return chunk;
    }

    private static int SizeOf(object? value) => value switch
    {
        string text => text.Length,
        byte[] bytes => bytes.Length,
        object?[] many => many.Sum(SizeOf),
        _ => sizeof(long),
    };

    private ArchivePart Encode(int number)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
            Write(json, Rows.Prepend([.. Columns]), row => Write(json, row, value => Write(json, value)));
        var folder = Owner == Node ? Node : $"{Organizations}/{Owner}";
        return new ArchivePart($"{folder}/{Table}/{number:D8}.json", bytes.WrittenSpan.ToArray());
    }

    private static void Write(Utf8JsonWriter json, object? value)
    {
        switch (value)
        {
            case null or DBNull: json.WriteNullValue(); break;
            case string text: json.WriteStringValue(text); break;
            // Events stay readable, and compress far better than in Base64.
            case byte[] bytes when IsObject(bytes): json.WriteRawValue(bytes, skipInputValidation: true); break;
            case byte[] bytes: Tagged(Blob, [Convert.ToBase64String(bytes)]); break;
            case byte[][] blobs: Tagged(Blobs, blobs.Select(blob => Convert.ToBase64String(blob))); break;
            case string[] texts: Tagged(Texts, texts); break;
            case DateOnly day: json.WriteStringValue($"{day:O}"); break;
            case bool or int or long:
                json.WriteNumberValue(Convert.ToInt64(value, CultureInfo.InvariantCulture)); break;
            default: json.WriteStringValue(Convert.ToString(value, CultureInfo.InvariantCulture)); break;
        }

        void Tagged(string tag, IEnumerable<string> texts) => Write(json, texts.Prepend(tag), json.WriteStringValue);
    }

    private static void Write<T>(Utf8JsonWriter json, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray();
        foreach (var item in items) write(item);
        json.WriteEndArray();
    }

    private static object? Read(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Number => value.GetInt64(),
        JsonValueKind.Object => JsonMarshal.GetRawUtf8Value(value).ToArray(),
        JsonValueKind.Array when value[0].ValueEquals(Blob) => value[1].GetBytesFromBase64(),
        JsonValueKind.Array when value[0].ValueEquals(Blobs) =>
            value.EnumerateArray().Skip(1).Select(item => item.GetBytesFromBase64()).ToArray(),
        JsonValueKind.Array => value.EnumerateArray().Skip(1).Select(item => item.GetString()).ToArray(),
        _ => value.GetString(),
    };

    private static bool IsObject(byte[] bytes)
    {
        if (bytes is not [(byte)'{', .., (byte)'}'] || !Utf8.IsValid(bytes)) return false;
        var reader = new Utf8JsonReader(bytes);
        try { return reader.Read() && reader.TrySkip() && reader.BytesConsumed == bytes.Length; }
        catch (JsonException) { return false; }
    }

    private const string Blob = "blob", Blobs = "blobs", Texts = "texts";

    /// <summary>The 64 levels that a reader allows an object, within a row within an array.</summary>
    public const int DepthMax = 66;

    // Larger buffers would be large objects, whose collection pauses a running node.
    private const int ChunkBytes = 32_000;
}
