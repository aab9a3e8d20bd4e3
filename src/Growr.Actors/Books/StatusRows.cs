using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Books;

/// <summary>
/// How credentials of an organization stand, in its public book of projects: whoever keeps a copy verifies without asking anybody. A row
/// says an index, which is random, and its value, as the status list has them; what was never changed has none and is 0.
/// </summary>
public static class StatusRows
{
    internal static IEnumerable<BookRow> Of(JournalEntry entry)
    {
        if (entry.Event is not IssuerEvents.CredentialStateSet set) yield break;
        yield return new BookRow(BookKeys.Status(set.StatusIndex),
            new JsonObject { ["index"] = set.StatusIndex, ["value"] = set.ListValue(), ["v"] = 1 });
    }

    /// <summary>One whole list as a book has it now; null if the book has something else under these keys.</summary>
    public static StatusList? ListOf(BookReader book, int list = 0)
    {
        var values = new int[IdentityLimits.StatusEntries];
        foreach (var (key, row) in book.Rows(BookKeys.AllStatus))
        {
            var digits = key.AsSpan(BookKeys.AllStatus.Length);
            if (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var place)) return null;
            if (StatusAddress.ListOf(place) != list) continue;
            if (row["value"] is not JsonValue told || !told.TryGetValue<int>(out var value) || value is < 0 or > 3) return null;
            values[StatusAddress.IndexOf(place)] = value;
        }
        return StatusList.Of(bits: 2, values);
    }
}
