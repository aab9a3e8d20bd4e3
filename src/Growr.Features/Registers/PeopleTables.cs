using Growr.Actors.Common.Checkpoints;

namespace Growr.Features.Registers;

/// <summary>
/// Writes the index of one organization's people. Each transaction compares and replaces a token, so it fails with a
/// <see cref="CheckpointException"/> if another process has written since. What was cut short can be written again.
/// </summary>
internal sealed class PeopleTables(CheckpointTables database, TenantId tenant, PeopleKeys keys, OwnerKey owners)
{
    public const string Terms = "checkpoint_people_terms";
    private const string Marks = "checkpoint_people_rounds";

    // Raise the number when the same people would give other rows or terms.
    private readonly string _form = $"3/{keys.Name}";
    private readonly ListReader _lists = new(database, tenant);
    private string? _token;

    public IndexedPeople People => new(_lists, keys, owners);

    /// <summary>The round of changes that they include; null if they have another form or key, or are gone.</summary>
    public long? Round { get; private set; }

    public static void Make(CheckpointTables database)
    {
        Tables.Make(database);
        database.Make(Marks, $"CREATE TABLE {Marks} (tenant TEXT PRIMARY KEY, form TEXT, round BIGINT, token TEXT)",
            // Earlier releases had these, with fewer columns.
            $"DROP TABLE IF EXISTS {PersonRow.Table.Name}", "DROP TABLE IF EXISTS checkpoint_people_marks");
        PersonRow.Table.Make(database, Marks);
        database.Make(Terms, $"""
            CREATE TABLE {Terms} (tenant {ListSql.TextIn(database)}, entry BYTEA, PRIMARY KEY (tenant, entry))
            {(database.IsFile ? "WITHOUT ROWID" : "")}
            """, $"DELETE FROM {Marks}");
    }

    public PeopleTables Open()
    {
        (var form, var round, _token) = _lists.Read(MarkIn);
        Round = form == _form ? round : null;
        return this;
    }

    public void Clear()
    {
        Round = 0;
        Change(sql =>
        {
            PersonRow.Table.Clear(sql);
            RowOwners.UnlinkOwnerless(sql);
            sql.Run($"DELETE FROM {Terms} WHERE tenant = @p1");
        });
    }

    public void Put(IReadOnlyCollection<PersonEntry> people)
    {
        var (ranks, moved) = People.Ranks.Plan(people.Select(person => person.Sought));
        if (moved.Count > 0)
            Change(sql =>
            {
                var rows = PersonRow.Table.Find(sql, moved.Keys).Values;
                PersonRow.Table.Change(sql, rows, row => row with { Rank = moved[row.Id] });
            });
        foreach (var some in people.Chunk(RowsMax))
            Change(sql => Replace(sql, some, ranks));
        // After the rows, by which they are found again to be erased. Sorted, so that each page is written once.
        var entries = people.SelectMany(keys.EntriesOf).ToList();
        entries.Sort((one, other) => one.AsSpan().SequenceCompareTo(other));
        foreach (var some in entries.Chunk(TermsMax))
            Change(sql => Insert(sql, some));
    }

    public void Reach(long round)
    {
        Round = round;
        Change(_ => { });
    }

    /// <summary>Gives rows their borrowers, by their DIDs.</summary>
    public void Link(List<LinkedRow> rows, IReadOnlyDictionary<string, ActorId?> borrowers) => Change(sql =>
    {
        var people = PersonRow.Table.Find(sql, borrowers.Values.OfType<ActorId>().Select(id => id.Value));
        // Somebody who is newer than the index is linked again on coming into it.
        RowOwners.Link(sql, rows.ToDictionary(row => row.Id, row =>
            borrowers.GetValueOrDefault(row.UserDid) is { } id
            && people.GetValueOrDefault(id.Value) is var person and not { IsGone: true }
                ? new(owners.Seal(id, row.ProjectKey), owners.AliasOf(person?.Agent))
                : RowOwner.Nobody));
    });

    private void Replace(ListSql sql, PersonEntry[] people, Dictionary<string, long> ranks)
    {
        var rows = PersonRow.Table.Find(sql, people.Select(person => person.Id.Value));
        var before = keys.Open(rows.Values).ToList();
        sql.RunEach(
            $"DELETE FROM {Terms} WHERE tenant = @p1 AND entry = @p2",
            before.ExceptBy(people.Select(Texts), Texts).SelectMany(keys.EntriesOf).Select(entry => (object[])[entry]));
        PersonRow.Table.Write(sql, people.Except(before).Select(person =>
            (rows.GetValueOrDefault(person.Id.Value), keys.Seal(person, ranks[person.Sought]))));

        static object Texts(PersonEntry person) => (person.Id, person.Name, person.Contact, person.Number);
    }

    // One statement for all. They have the same length, so SQLite cuts them out of one value.
    private static void Insert(ListSql sql, byte[][] entries)
    {
        if (!sql.IsFile)
        {
            sql.Run($"INSERT INTO {Terms} SELECT @p1, unnest(@p2) ON CONFLICT DO NOTHING", [entries]);
            return;
        }
        sql.Run($"""
            WITH RECURSIVE starts(at) AS (SELECT 1 UNION ALL SELECT at + @p3 FROM starts LIMIT @p4)
            INSERT OR IGNORE INTO {Terms} SELECT @p1, substr(@p2, at, @p3) FROM starts
            """, entries.SelectMany(entry => entry).ToArray(), entries[0].Length, entries.Length);
    }

    private void Change(Action<ListSql> change) => ListSql.Change(database, tenant, sql =>
    {
        if (MarkIn(sql).Token != _token)
            throw new CheckpointException("Another process has changed the index of people.");
        change(sql);
        sql.Run($"""
            INSERT INTO {Marks} VALUES (@p1, @p2, @p3, @p4)
            ON CONFLICT (tenant) DO UPDATE SET form = @p2, round = @p3, token = @p4
            """, _form, Round!.Value, _token = Ids.NewRandom());
    });

    private static (string? Form, long Round, string? Token) MarkIn(ListSql sql) => sql.Rows(
        $"SELECT form, round, token FROM {Marks} WHERE tenant = @p1",
        row => (row.Text(), row.Number(), row.Text())).SingleOrDefault();

    private const int RowsMax = 2_000;
    private const int TermsMax = 20_000;
}
