using System.Text.Json.Nodes;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Actors.Books;

/// <summary>Keeps the rows by which a book finds its records with a status.</summary>
internal sealed class StatusIndex
{
    private const string Name = "status";

    private Items<string, string> _codes = new();

    /// <summary>The rows that move a record to its status; none when it stands there, and out of the index with null.</summary>
    public IEnumerable<BookRow> Move(string key, JsonNode? status, string project)
    {
        var code = status?.GetValue<string>();
        var isKnown = _codes.TryGetValue(key, out var before);
        if (before == code) yield break;
        if (isKnown) yield return new BookRow(BookKeys.Index(Name, before!, key), null);
        if (code is null)
        {
            _codes = _codes.Remove(key);
            yield break;
        }
        yield return new BookRow(BookKeys.Index(Name, code, key), new JsonObject { ["projectKey"] = project, ["v"] = 1 });
        _codes = _codes.SetItem(key, code);
    }

    public static bool Has(BookReader book, string key, JsonNode? status) =>
        book.Row(BookKeys.Index(Name, status!.GetValue<string>(), key)) is not null;

    /// <summary>Keys of the records with a status.</summary>
    public static IEnumerable<string> KeysWith(BookReader book, JsonNode? status)
    {
        var prefix = BookKeys.Index(Name, status!.GetValue<string>(), "");
        return book.Rows(prefix).Select(row => row.Key[prefix.Length..]);
    }
}
