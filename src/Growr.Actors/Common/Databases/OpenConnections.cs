using System.Data.Common;

namespace Growr.Actors.Common;

/// <summary>
/// The connections to a file that are in use. A read can outlive the actor that began it, and must not make
/// files in a folder that its node has left.
/// </summary>
internal sealed class OpenConnections
{
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(10);
    private readonly HashSet<DbConnection> _open = [];
    private bool _hasEnded;

    /// <summary>Refuses new connections, and waits for the others.</summary>
    public void End()
    {
        lock (_open)
        {
            _hasEnded = true;
            if (_open.Count > 0) Monitor.Wait(_open, EndTime);
        }
    }

    internal void Add(DbConnection connection)
    {
        lock (_open)
        {
            ObjectDisposedException.ThrowIf(_hasEnded, this);
            _open.Add(connection);
        }
        connection.Disposed += (_, _) =>
        {
            lock (_open)
                if (_open.Remove(connection) && _open.Count == 0) Monitor.PulseAll(_open);
        };
    }
}
