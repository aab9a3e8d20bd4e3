using System.Data;
using System.Data.Common;
using LinqToDB;
using LinqToDB.DataProvider.SQLite;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>
/// A connection to the journal's file whose transactions lock it for writing when they write, and not before. By default each one locks it at once, a replay
/// too, and whoever comes meanwhile sleeps 150 ms before he looks again.
/// </summary>
internal sealed class JournalConnection : SqliteConnection
{
    public JournalConnection(string connectionString) : base(connectionString) => SqliteDatabase.UseFullSync(this);

    public static DataOptions Options(string connectionString) => new DataOptions().UseProvider(ProviderName.SQLiteMS).UseConnectionFactory(
        SQLiteTools.GetDataProvider(SQLiteProvider.Microsoft), _ => new JournalConnection(connectionString));

    protected override DbTransaction BeginDbTransaction(IsolationLevel isolationLevel) => BeginTransaction(isolationLevel, deferred: true);
}
