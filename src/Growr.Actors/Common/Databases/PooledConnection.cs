using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>
/// Lets EF Core use the connections of our pool, with the statements that they have compiled. On a connection of the
/// driver it would compile each statement again, and register its own functions whenever it opens one. Those are
/// missing here: they serve only decimals and regular expressions.
/// </summary>
internal sealed class PooledConnection(SqliteDatabase file, ConnectionPool pool) : DbConnection
{
    private ConnectionPool.Lease? _lease;
    private SqliteTransaction? _transaction;
    private int _commands;

    [AllowNull]
    public override string ConnectionString
    {
        get => file.ConnectionString;
        set => throw new NotSupportedException("A pooled connection belongs to one file.");
    }

    public override string Database => "main";

    public override string DataSource => new SqliteConnectionStringBuilder(ConnectionString).DataSource;

    public override string ServerVersion => Lent.ServerVersion;

    public override ConnectionState State => _lease is null ? ConnectionState.Closed : ConnectionState.Open;

    private SqliteConnection Lent =>
        (SqliteConnection?)_lease?.Connection ?? throw new InvalidOperationException("The connection is closed.");

    // The driver takes the connection from a transaction that has ended.
    private SqliteTransaction? Running => _transaction?.Connection is null ? null : _transaction;

    public override void ChangeDatabase(string databaseName) => Lent.ChangeDatabase(databaseName);

    public override void Open() => _lease ??= pool.Take(file);

    public override void Close()
    {
        if (_lease is not { } lease) return;
        // The next user would write into a transaction that was left open, or see the old rows of an open reader.
        var isSound = _commands == 0 && Running is null && SQLitePCL.raw.sqlite3_get_autocommit(Lent.Handle) != 0;
        (_lease, _transaction) = (null, null);
        pool.GiveBack(file, lease, isSound);
    }

    protected override DbTransaction BeginDbTransaction(IsolationLevel isolationLevel) =>
        new Transaction(this, _transaction = Lent.BeginTransaction(isolationLevel));

    protected override DbCommand CreateDbCommand() => new Command(this);

    protected override void Dispose(bool disposing)
    {
        if (disposing) Close();
        base.Dispose(disposing);
    }

    /// <summary>EF Core wants a transaction to name the connection that it knows.</summary>
    private sealed class Transaction(PooledConnection owner, SqliteTransaction real) : DbTransaction
    {
        public override IsolationLevel IsolationLevel => real.IsolationLevel;

        protected override DbConnection DbConnection => owner;

        public override void Commit() => real.Commit();

        public override void Rollback() => real.Rollback();

        protected override void Dispose(bool disposing)
        {
            if (disposing) real.Dispose();
            base.Dispose(disposing);
        }
    }

    /// <summary>Collects a text and its parameters, and runs them as the compiled command for that text.</summary>
    private sealed class Command(PooledConnection owner) : SqliteCommand
    {
        private SqliteCommand? _compiled;
        private SqliteDataReader? _reader;

        protected override DbTransaction? DbTransaction { get; set; }

        public override SqliteDataReader ExecuteReader(CommandBehavior behavior) =>
            _reader = Compiled().ExecuteReader(behavior);

        public override int ExecuteNonQuery() => Compiled().ExecuteNonQuery();

        public override object? ExecuteScalar() => Compiled().ExecuteScalar();

        protected override void Dispose(bool disposing)
        {
            if (disposing) GiveBack();
            base.Dispose(disposing);
        }

        private SqliteCommand Compiled()
        {
            GiveBack();
            _compiled = (SqliteCommand)(PlainSql.TakeKept(owner.Lent, CommandText)
                ?? PlainSql.Command(owner.Lent, CommandText, []));
            owner._commands++;
            _compiled.Transaction = owner.Running;
            _compiled.Parameters.Clear();
            _compiled.Parameters.AddRange(Parameters.Cast<SqliteParameter>());
            return _compiled;
        }

        private void GiveBack()
        {
            if (_compiled is null) return;
            _reader?.Dispose();
            PlainSql.Keep(_compiled);
            owner._commands--;
            (_reader, _compiled) = (null, null);
        }
    }
}
