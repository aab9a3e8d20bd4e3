using System.Text;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Persistence.Hosting;
using Akka.Persistence.Journal;
using Akka.Persistence.Sql;
using Akka.Persistence.Sql.Config;
using Growr.Actors.Common.Checkpoints;
using LinqToDB;
using LinqToDB.DataProvider.PostgreSQL;

namespace Growr.Actors.Common;

/// <summary>The journal every entity writes to: Akka.Persistence.Sql over SQLite, in WAL mode, synced at each commit, or over PostgreSQL.</summary>
public sealed class SqlJournal(Database database) : JournalOptions(isDefault: true)
{
    public override string Identifier { get; set; } = "sql";

    protected override Config InternalDefaultConfig => SqlPersistence.DefaultJournalConfiguration;

    protected override StringBuilder Build(StringBuilder sb)
    {
        // Tags as a column: the default tag table costs a look-up per event (10 k events took 13.6 s, this way 1.5 s).
        sb.AppendLine($"connection-string = {Quoted(database.ConnectionString)}").AppendLine($"provider-name = \"{ProviderOf(database)}\"")
            .AppendLine("tag-write-mode = Csv").AppendLine($"class = \"{typeof(JournalWriter).FullName}, {typeof(JournalWriter).Assembly.GetName().Name}\"");
        // An open breaker would refuse all organizations long after the database is back, or because one is fenced.
        sb.AppendLine($"circuit-breaker.max-failures = {int.MaxValue}");
        // The filter drops a process's events once another process wrote in between, as when a home moves and returns.
        // The unique key already keeps two writers of an entity apart.
        sb.AppendLine("replay-filter.mode = off");
        // By default a plugin has a thread of its own, which each write would have to wake.
        sb.AppendLine("plugin-dispatcher = akka.actor.default-dispatcher");
        return base.Build(sb);
    }

    private static string ProviderOf(Database database) => database.IsFile ? ProviderName.SQLiteMS : "PostgreSQL.15";

    private static string Quoted(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";
}

/// <summary>Hands the database, and the fence of a cluster's member, to the journal's writer.</summary>
internal sealed class JournalSetup(Database database, HomeFence? homes, TimeProvider clock) : Setup
{
    public TimeProvider Clock => clock;
    public Database Database => database;

    public HomeFence? Homes => homes;
}

public static class JournalHosting
{
    /// <summary>Stores every entity's events in one database, tagged <c>tenant:…</c> and with their kind.</summary>
    /// <param name="builder">Of the actor system.</param>
    /// <param name="database">Where.</param>
    /// <param name="homes">For a member of a cluster: whose events it may store.</param>
    /// <param name="clock">Stamps the rows; by default the machine's clock.</param>
    public static AkkaConfigurationBuilder WithGrowrJournal(this AkkaConfigurationBuilder builder, Database database,
        HomeFence? homes = null, TimeProvider? clock = null) => builder
        .AddSetup(new DataOptionsSetup(database is PostgresDatabase server
            ? OptionsOf(server) : JournalConnection.Options(database.ConnectionString)))
        .AddSetup(new JournalSetup(database, homes, clock ?? TimeProvider.System))
        .WithJournal(new SqlJournal(database) { AutoInitialize = database.NeedsTable() }, journal =>
            journal.AddWriteEventAdapter<EventTagger>("tagger", [typeof(IDomainEvent), typeof(Tagged)]))
        // Short entities take no snapshots; the default store would make a folder where the program was started.
        .AddHocon("akka.persistence.snapshot-store.plugin = akka.persistence.no-snapshot-store", HoconAddMode.Prepend)
        .AddHocon("akka.persistence.no-snapshot-store.plugin-dispatcher = akka.actor.default-dispatcher",
            HoconAddMode.Prepend)
        .AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append);

    // The plugin makes the table. Left to itself, it would choose a server of its own.
    private static DataOptions OptionsOf(PostgresDatabase server) => new DataOptions()
        .UseProvider(ProviderName.PostgreSQL15)
        .UseConnectionFactory(
            PostgreSQLTools.GetDataProvider(PostgreSQLVersion.v15), _ => server.NewClosedConnection());

    /// <summary>Lets long entities and books go on from checkpoints.</summary>
    public static AkkaConfigurationBuilder WithCheckpoints(
        this AkkaConfigurationBuilder builder, CheckpointTables database) =>
        builder.AddSetup(new CheckpointStore(database)).AddHocon(CheckpointSnapshots.Hocon, HoconAddMode.Prepend);
}
