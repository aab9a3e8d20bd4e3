using System.Data.Common;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Hypercore.Log;

namespace Growr.Host.Books;

/// <summary>How far a book of a cluster goes in the database, beside the copy on a member's disk.</summary>
/// <param name="DatabaseLength">Its blocks in the database.</param>
/// <param name="AgreedLength">Its blocks in the database when this member last saw it.</param>
/// <param name="JournalEvent">The number of its organization's newest event.</param>
/// <param name="LocalEvent">The number of the event up to which the copy is written.</param>
internal sealed record ClusterLengths(ulong DatabaseLength, ulong AgreedLength, ulong JournalEvent, ulong LocalEvent)
{
    public static ClusterLengths Read(DbConnection connection, TenantId tenant, ICoreReader copy)
    {
        var length = connection.Rows("SELECT length FROM book_commit WHERE core = @p1 ORDER BY number DESC LIMIT 1",
            row => row.GetInt64(0), copy.Key.Span.ToArray()).FirstOrDefault();
        return new(
            (ulong)length,
            MemberCoreStorage.AgreedLengthOf(copy),
            (ulong)connection.NewestOffsetOf(tenant),
            (ulong)BookWriter.OffsetOf(copy));
    }

    /// <summary>A copy that is behind is in order: it catches up at the next start.</summary>
    public BookFinding? Finding() =>
        DatabaseLength < AgreedLength ? Old($"it has {DatabaseLength} of {AgreedLength} blocks")
        : JournalEvent < LocalEvent ? Old($"its events end with {JournalEvent}, and the book with {LocalEvent}")
        : null;

    private static BookFinding Old(string how) =>
        new("databaseOld", null, null, $"the database is an old copy: {how}.");
}
