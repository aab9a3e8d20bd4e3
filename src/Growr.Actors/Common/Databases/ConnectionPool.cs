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
        if (TakeIdle() is { } idle)
            try { return Run(idle); }
            // Whatever has cut one idle connection has usually cut all of them.
            catch (DbException) when (!database.IsFile) { Clear(); }
        return Run(Open(database));

        T Run(Lease lease)
        {
            var isSound = false;
            try
            {
                var done = work(lease.Connection);
                isSound = true;
                return done;
            }
            finally
            {
                GiveBack(database, lease, isSound);
            }
        }
    }

    public Lease Take(Database database) => TakeIdle() ?? Open(database);

    /// <summary>Closes the connection unless it is sound, and there is room for it.</summary>
    public void GiveBack(Database database, Lease lease, bool isSound)
    {
        lock (_idle)
            if (isSound && !_isDisposed && lease.Generation == _generation && _idle.Count < database.Options.IdleMax)
            {
                _idle.Push(lease.Connection);
                return;
            }
        lease.Connection.Dispose();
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

    private Lease? TakeIdle()
    {
        lock (_idle) return _idle.TryPop(out var idle) ? new(idle, _generation) : null;
    }

    private Lease Open(Database database)
    {
        var generation = Volatile.Read(ref _generation);
        var connection = database.OpenForWriting();
        connection.KeepStatements();
        return new(connection, generation);
    }

    /// <summary>A connection that is in use, and how often the pool had been cleared when it was taken.</summary>
    public readonly record struct Lease(DbConnection Connection, int Generation);
}
