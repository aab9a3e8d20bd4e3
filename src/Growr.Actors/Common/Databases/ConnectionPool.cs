using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>The idle connections of a database with <see cref="Pooling.Own"/>.</summary>
internal sealed class ConnectionPool : IDisposable
{
    private readonly Stack<DbConnection> _idle = [];
    private int _generation;
    private volatile bool _isDisposed;

    public T Use<T>(Database database, Func<DbConnection, T> work)
    {
        DbConnection? connection;
        int generation;
        lock (_idle) (connection, generation) = (_idle.TryPop(out var idle) ? idle : null, _generation);
        if (connection is not null)
            try { return Run(connection); }
            // Whatever has cut one idle connection has usually cut all of them.
            catch (DbException) when (!database.IsFile) { Clear(); }
        connection = database.OpenForWriting();
        connection.KeepStatements();
        return Run(connection);

        T Run(DbConnection lent)
        {
            var isKept = false;
            try
            {
                var done = work(lent);
                isKept = TryKeep(lent, generation, database.Options.IdleMax);
                return done;
            }
            finally
            {
                if (!isKept) lent.Dispose();
            }
        }
    }

    /// <summary>Closes the idle connections now, and the others when they come back.</summary>
    public void Clear()
    {
        lock (_idle)
        {
            _generation++;
            while (_idle.TryPop(out var connection)) connection.Dispose();
        }
    }

    public void Dispose()
    {
        _isDisposed = true;
        Clear();
    }

    private bool TryKeep(DbConnection connection, int generation, int idleMax)
    {
        lock (_idle)
        {
            if (_isDisposed || generation != _generation || _idle.Count >= idleMax) return false;
            _idle.Push(connection);
            return true;
        }
    }
}
