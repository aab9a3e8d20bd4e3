namespace Growr.Actors.Common;

/// <summary>Questions about the journal's table, which is made when it is first used.</summary>
public static class JournalQueries
{
    /// <summary>The offset of the newest event of all; 0 where there is none.</summary>
    public static long NewestOffset(this Database journal) => journal.UseNow(connection =>
        connection.Has("journal") && connection.Scalar("SELECT MAX(ordering) FROM journal") is long last ? last : 0);

    /// <summary>When the newest event of all was stored; null where there is none.</summary>
    public static DateTimeOffset? NewestInstant(this Database journal) => journal.UseNow<DateTimeOffset?>(connection =>
        connection.Has("journal")
        && connection.Scalar("SELECT created FROM journal ORDER BY ordering DESC LIMIT 1") is long ticks and > 0
            ? new(ticks, TimeSpan.Zero)
            : null);

    /// <summary>Entities that lack an event before their newest one. It reads the whole index.</summary>
    public static List<string> Incomplete(this Database journal) => journal.UseNow(connection =>
        !connection.Has("journal") ? [] : connection.Rows(IncompleteQuery("true"), row => row.GetString(0)));

    /// <inheritdoc cref="Incomplete"/>
    public static string IncompleteQuery(string where) => $"SELECT persistence_id FROM journal WHERE {where} "
        + "GROUP BY 1 HAVING count(*) <> max(sequence_number) ORDER BY 1";

    /// <summary>The organization in a persistence ID, written as the journal's index has it.</summary>
    public static string OwnerOf(this Database journal, string column = "persistence_id") =>
        OwnerOf(journal.IsFile, column);

    /// <summary>The same for a file of SQLite, or else for PostgreSQL.</summary>
    public static string OwnerOf(bool isFile, string column = "persistence_id") =>
        isFile ? $"substr({column}, 1, instr({column}, '/') - 1)" : $"split_part({column}, '/', 1)";

    /// <summary>Those of some entities that have events. Much cheaper than starting each to ask it.</summary>
    internal static List<EntityId> Existing(this Database journal, IReadOnlyList<EntityId> entities)
    {
        using var connection = journal.Open();
        var names = string.Join(", ", entities.Select((_, place) => $"@p{place + 1}"));
        return connection.Rows($"SELECT DISTINCT persistence_id FROM journal WHERE persistence_id IN ({names})",
            row => EntityId.Parse(row.GetString(0)), [.. entities.Select(id => $"{id}")]);
    }

    /// <summary>
    /// Whether the plugin must make its table. In PostgreSQL it would also alter a table that is there, which waits for
    /// every reader, such as a backup, while every writer of every member waits behind it.
    /// </summary>
    internal static bool NeedsTable(this Database journal) =>
        // In a file the table and its index are not made in one transaction.
        !journal.UseNow(connection => connection.Has(journal.IsFile ? "journal_uq" : "journal"));
}
