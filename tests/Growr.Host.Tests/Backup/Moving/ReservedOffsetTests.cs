using Growr.Actors.Common;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Events are added to a journal that is being written.</summary>
public sealed class ReservedOffsetTests
{
    [Fact]
    public void Writers_pass_over_reserved_offsets_and_the_added_events_keep_their_open_steps()
    {
        const string Open = $";{EventTagger.OpenStep};";
        var now = new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);
        using var journal = new SqliteDatabase(":memory:", DatabaseOptions.Unpooled).Open();
        JournalTable.Make(journal);

        var offsets = JournalTable.Reserve(journal, 3);
        Store(DBNull.Value, "neighbour/loans/a", 1, ";");
        Store(offsets[0], "coop/payments/done", 1, Open);
        Store(offsets[1], "coop/payments/done", 2, ";");
        Store(offsets[2], "coop/payments/open", 1, Open);
        JournalTable.NoteAdded(journal, offsets, JournalTable.WithOpenStep(journal), now);

        Assert.Equal(4, journal.NewestOffset());
        Assert.Equal("coop/payments/open",
            Assert.Single(journal.Rows("SELECT persistence_id FROM open_steps", row => row.GetString(0))));
        Assert.Equal(now.UtcTicks,
            Assert.Single(journal.Rows("SELECT created FROM journal WHERE ordering = 3", row => row.GetInt64(0))));

        void Store(object offset, string entity, long number, string tags) => journal.Run("""
            INSERT INTO journal (ordering, created, deleted, persistence_id, sequence_number, message, tags)
            VALUES (@p1, 0, 0, @p2, @p3, x'', @p4)
            """, offset, entity, number, tags);
    }
}
