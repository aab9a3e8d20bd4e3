using System.Text.Json.Nodes;
using Growr.Actors.Identity.Issuing;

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
}
