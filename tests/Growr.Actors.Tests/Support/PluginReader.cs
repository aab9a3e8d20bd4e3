using Akka.Actor;
using Akka.Persistence.Query;
using Akka.Persistence.Sql.Query;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Support;

/// <summary>Reads a SQLite journal by its tags through the plugin, as earlier releases do.</summary>
internal static class PluginReader
{
    public static string HoconOf(Database journal) => $$"""
        {{Id}} {
          connection-string = "{{Escaped(journal.ConnectionString)}}"
          provider-name = "{{LinqToDB.ProviderName.SQLiteMS}}"
          tag-read-mode = Csv
          refresh-interval = 50ms
          journal-sequence-retrieval.query-delay = 50ms
        }
        """;

    /// <summary>The plugin gives the journal five seconds to be ready, which a busy machine may not have.</summary>
    public static SqlReadJournal In(ActorSystem system)
    {
        for (var tries = 1; ; tries++)
        {
            try { return PersistenceQuery.Get(system).ReadJournalFor<SqlReadJournal>(Id); }
            catch (AggregateException late) when (late.InnerException is AskTimeoutException && tries < TriesMax) { }
        }
    }

    private static string Escaped(string text) =>
        text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);

    private const string Id = "akka.persistence.query.journal.sql";
    private const int TriesMax = 12;
}
