using System.Data.Common;
using System.Text;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Persistence.Hosting;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Query;
using Growr.Actors.Common.Checkpoints;
using LinqToDB;
using LinqToDB.Data;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>The journal every entity writes to: Akka.Persistence.Sql over SQLite, in WAL mode, synced at each commit, or over PostgreSQL.</summary>
public sealed class SqlJournal(JournalDatabase database) : JournalOptions(isDefault: true)
{
    internal const string HolderKey = "growr-holder";
    private const string QueryPluginId = "akka.persistence.query.journal.sql";

    public override string Identifier { get; set; } = "sql";

    protected override Config InternalDefaultConfig => SqlPersistence.DefaultJournalConfiguration;

    protected override StringBuilder Build(StringBuilder sb)
    {
        // Tags as a column: the default tag table costs a look-up per event (10 k events took 13.6 s, this way 1.5 s).
        sb.AppendLine($"connection-string = {Quoted(database.ConnectionString)}").AppendLine($"provider-name = \"{database.Provider}\"")
            .AppendLine("tag-write-mode = Csv").AppendLine($"class = \"{typeof(JournalWriter).FullName}, {typeof(JournalWriter).Assembly.GetName().Name}\"");
        // An open breaker would refuse all organizations long after the database is back, or because one is fenced.
        sb.AppendLine($"circuit-breaker.max-failures = {int.MaxValue}");
        // The filter drops a process's events once another process wrote in between, as when a home moves and returns.
        // The unique key already keeps two writers of an entity apart.
        sb.AppendLine("replay-filter.mode = off");
        sb.AppendLine($"plugin-dispatcher = {InPlaceDispatcher.Id}");
        if (database.Holder is { } holder) sb.AppendLine($"{HolderKey} = {Quoted(holder)}");
        return base.Build(sb);
    }

    /// <summary>The file's connection string. Creates the file, and its folder, in WAL mode.</summary>
    public static string Open(string path)
    {
        if (Path.GetDirectoryName(Path.GetFullPath(path)) is { } folder) Directory.CreateDirectory(folder);
        var connectionString = new SqliteConnectionStringBuilder { DataSource = path }.ToString();
        using var connection = new SqliteConnection(connectionString);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "PRAGMA journal_mode = WAL";
        command.ExecuteNonQuery();
        return connectionString;
    }

    /// <summary>What stored events are read with. The plugin gives the journal five seconds to be ready, which a busy machine may not have.</summary>
    public static SqlReadJournal ReaderIn(ActorSystem system)
    {
        for (var tries = 1; ; tries++)
        {
            try { return PersistenceQuery.Get(system).ReadJournalFor<SqlReadJournal>(QueryPluginId); }
            catch (AggregateException late) when (late.InnerException is AskTimeoutException && tries < TriesMax) { }
        }
    }

    internal static Config QueryConfig(JournalDatabase database) => ConfigurationFactory.ParseString($$"""
        {{QueryPluginId}} {
          connection-string = {{Quoted(database.ConnectionString)}}
          provider-name = "{{database.Provider}}"
          tag-read-mode = Csv
          refresh-interval = 50ms
          journal-sequence-retrieval.query-delay = 50ms
        }
        """);

    private const int TriesMax = 12;

    private static string Quoted(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";
}

/// <summary>Where a journal is: a database of its own, or one it shares with other tables.</summary>
public sealed record JournalDatabase(string ConnectionString, string Provider)
{
    public static JournalDatabase Sqlite(string connectionString) => new(connectionString, ProviderName.SQLiteMS);

    public static JournalDatabase PostgreSql(string connectionString) => new(connectionString, "PostgreSQL.15");

    /// <summary>Reads which process holds a PostgreSQL. Until the transaction ends no other process can take it.</summary>
    public const string HolderQuery = "SELECT holder AS \"Value\" FROM growr_node FOR SHARE";

    /// <summary>By what a PostgreSQL knows this process: nothing is stored once it knows another one. Null where nobody else comes.</summary>
    public string? Holder { get; init; }

    /// <summary>Knows its connections; null where nobody waits for their end.</summary>
    public OpenConnections? InUse { get; init; }

    public bool IsFile => Provider == ProviderName.SQLiteMS;

    /// <summary>A connection for the one who writes, which stays open for as long as the node runs.</summary>
    public DbConnection OpenForWriting()
    {
        // A server that went away without a word is found out while nobody waits for it.
        var connection = Open(IsFile ? ConnectionString : $"{ConnectionString};Keepalive=30");
        if (IsFile) return connection;
        try
        {
            foreach (var setting in ServerSettings) Scalar(connection, setting);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>The offset of the newest event of all; 0 where there is none.</summary>
    public long NewestOffset()
    {
        using var connection = Open(ConnectionString);
        // The journal makes its tables when it is first used.
        return connection.Has("journal") && Scalar(connection, "SELECT MAX(ordering) FROM journal") is long newest
            ? newest
            : 0;
    }

    /// <summary>Entities that lack an event before their newest one. It reads the whole index.</summary>
    public List<string> Incomplete()
    {
        using var connection = Open(IsFile ? ConnectionString : $"{ConnectionString};Command Timeout=0");
        return !connection.Has("journal") ? [] : connection.Rows(
            "SELECT persistence_id FROM journal GROUP BY 1 HAVING count(*) <> max(sequence_number) ORDER BY 1",
            row => row.GetString(0));
    }

    /// <summary>Those of some entities that have events. Much cheaper than starting each to ask it.</summary>
    internal List<EntityId> Existing(IReadOnlyList<EntityId> entities)
    {
        using var connection = Open(ConnectionString);
        var names = string.Join(", ", entities.Select((_, place) => $"@p{place + 1}"));
        return connection.Rows($"SELECT DISTINCT persistence_id FROM journal WHERE persistence_id IN ({names})",
            row => EntityId.Parse(row.GetString(0)), [.. entities.Select(id => $"{id}")]);
    }

    /// <summary>
    /// Whether the plugin must make its table. In PostgreSQL it would also alter a table that is there, which waits for
    /// every reader, such as a backup, while every writer of every member waits behind it.
    /// </summary>
    internal bool NeedsTable()
    {
        using var connection = Open(ConnectionString);
        // In a file the table and its index are not made in one transaction.
        return !connection.Has(IsFile ? "journal_uq" : "journal");
    }

    /// <summary>A connection for a moment.</summary>
    internal DbConnection OpenForReading() => Open(ConnectionString);

    public override string ToString() => Provider;

    /// <summary>A connection that is not open yet.</summary>
    internal DbConnection NewConnection(string? text = null) => IsFile
        ? new SqliteConnection(text ?? ConnectionString)
        : (_server ??= DataConnection.GetDataProvider(Provider, ConnectionString)!)
            .CreateConnection(text ?? ConnectionString);

    private static LinqToDB.DataProvider.IDataProvider? _server;

    private DbConnection Open(string text)
    {
        var connection = NewConnection(text);
        try
        {
            InUse?.Add(connection);
            connection.Open();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static object? Scalar(DbConnection connection, string text)
    {
        using var command = connection.CreateCommand();
        command.CommandText = text;
        return command.ExecuteScalar();
    }

    private static readonly string[] ServerSettings =
    [
        // What a writer was cut off from in the middle keeps its rows locked, by default for hours, against himself when he comes back.
        "SET idle_in_transaction_session_timeout = '5s'",
        // Servers are tuned to answer before they have stored; one that waits for others, too, goes on doing so.
        "SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') = 'off'",
    ];
}

public static class JournalHosting
{
    /// <summary>Stores every entity's events in one SQLite file; see <see cref="SqlJournal.Open"/>.</summary>
    public static AkkaConfigurationBuilder WithGrowrJournal(this AkkaConfigurationBuilder builder, string connectionString) =>
        builder.WithGrowrJournal(JournalDatabase.Sqlite(connectionString));

    /// <summary>Stores every entity's events in one database, tagged <c>tenant:…</c> and with their kind.</summary>
    /// <param name="builder">Of the actor system.</param>
    /// <param name="database">Where.</param>
    /// <param name="homes">For a member of a cluster: whose events it may store.</param>
    public static AkkaConfigurationBuilder WithGrowrJournal(this AkkaConfigurationBuilder builder, JournalDatabase database, HomeFence? homes = null) => (database.IsFile
            ? builder.AddSetup(new DataOptionsSetup(JournalConnection.Options(database.ConnectionString)))
            : homes is not null ? builder.AddSetup(new HomeSetup(homes)) : builder)
        .WithJournal(new SqlJournal(database) { AutoInitialize = database.NeedsTable() }, journal =>
            journal.AddWriteEventAdapter<EventTagger>("tagger", [typeof(IDomainEvent), typeof(Tagged)]))
        .AddHocon(SqlJournal.QueryConfig(database), HoconAddMode.Prepend)
        // Short entities take no snapshots; the default store would make a folder where the program was started.
        .AddHocon("akka.persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store", HoconAddMode.Prepend)
        .AddHocon($"""
                {InPlaceDispatcher.Hocon}
                akka.persistence.no-snapshot-store.plugin-dispatcher = {InPlaceDispatcher.Id}
                """, HoconAddMode.Prepend)
            .AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append);

    /// <summary>Lets long entities and books go on from checkpoints.</summary>
    public static AkkaConfigurationBuilder WithCheckpoints(
        this AkkaConfigurationBuilder builder, CheckpointDatabase database) =>
        builder.AddSetup(new CheckpointStore(database)).AddHocon(CheckpointSnapshots.Hocon, HoconAddMode.Prepend);
}
