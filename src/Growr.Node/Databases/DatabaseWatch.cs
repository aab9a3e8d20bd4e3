using Growr.Actors.Common;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Growr.Node.Databases;

/// <summary>
/// A running node's side of <see cref="PostgresPrimary"/>: it notes each new server in the data folder, tells the
/// operator what is wrong with the hosts, and ends the process when the database has gone back.
/// </summary>
internal sealed class DatabaseWatch : IDisposable
{
    private readonly PostgresDatabase _database;
    private readonly string _markPath;
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Signal _serverFound = new();
    private readonly IDisposable _watching;
    private volatile ILogger? _log;
    private ServerMark? _mark;
    private string? _server, _problem, _run;
    private bool _isLossRenewed;

    private DatabaseWatch(PostgresDatabase database, string markPath, ServerMark? mark)
    {
        _database = database;
        _markPath = markPath;
        _mark = mark;
        _server = database.Primary.Report.HostInUse?.Name;
        _watching = database.Primary.Watch(Hear);
    }

    /// <summary>Whether it is the separate database with the keys.</summary>
    public bool IsOfKeys => Path.GetFileName(_markPath) == ServerMark.OfKeys;

    public DatabaseHealth Health => DatabaseHealth.Of(_database.Primary.Report, _database.AwaitsStandby, IsOfKeys);

    /// <summary>Whether the server would take writes, but no standby confirms them.</summary>
    public bool AwaitsStandby =>
        _database.Primary.Report.InUse is { IsWritable: true, Standby: { IsSynchronous: true } standby }
        && (_database.AwaitsStandby || standby.Names.IsEmpty);

    /// <summary>Whether the server in use has a setting under which it can lose what it has confirmed.</summary>
    public bool IsUnsafe => _database.Primary.Report.InUse?.KeepsCommits == false;

    /// <summary>Fails with a <see cref="UserError"/> when the database has gone back.</summary>
    public Task Lost => _lost.Task;

    /// <summary>Ends when a server can be used after a gap, or another one than before.</summary>
    public Task NextServer => _serverFound.Next;

    /// <summary>Call it once the database is known to be this node's.</summary>
    /// <exception cref="UserError">The database cannot be written, or still lacks what it has lost.</exception>
    public static DatabaseWatch Begin(string connectionString, string markPath)
    {
        // A failover keeps many threads waiting for the database at once, and the pool adds only two a second.
        ThreadPool.GetMinThreads(out var threads, out var ports);
        ThreadPool.SetMinThreads(Math.Max(threads, ThreadsMin), ports);
        var database = new PostgresDatabase(connectionString);
        DatabaseWatch? watch = null;
        try
        {
            var mark = ServerMark.Read(markPath);
            database.Change(Locks.Tables, connection =>
            {
                DatabaseClaim.RequireSearchPath(connection);
                Receipts.MakeTable(connection);
            });
            if (mark is not null && HasLost(database, mark))
                throw new UserError(DatabaseAdvice.OfLoss(database.Primary.Report.HostInUse?.Name));
            watch = new DatabaseWatch(database, markPath, mark);
            // The first receipt tells this database from that of any other node.
            database.Change(_ => { });
            return watch;
        }
        catch (StorageException fault) when (fault.InnerException is NpgsqlException cause)
        {
            var problem = watch?.Health.Problem;
            watch?.Dispose();
            throw new UserError(problem ?? DatabaseAdvice.Of(cause));
        }
    }

    public void LogTo(ILogger log) => _log = log;

    /// <inheritdoc cref="Database.RequireWritableAsync"/>
    public Task RequireWritableAsync() => _database.RequireWritableAsync();

    public void Dispose() => _watching.Dispose();

    /// <summary>The log limits warnings by template, so those of a failover must not crowd out a second primary.
    /// </summary>
    internal static void Warn(ILogger log, string problem, int primaries)
    {
        if (primaries > 1) log.LogWarning("{SecondPrimary}", problem);
        else log.LogWarning("{Problem}", problem);
    }

    private static bool HasLost(PostgresDatabase database, ServerMark mark) =>
        database.Primary.Report.InUse is { } server
        && mark.LossOn(server) is { } loss
        && !database.Use(connection => Receipts.AreIn(connection, loss.Confirmed));

    // The server that was refused has the later timeline, so only receipts keep it out if it ever starts again. Each
    // run replaces them with its own, because the database drops old ones.
    private LostReceipts? KeptLoss(ServerFacts server)
    {
        if (_mark?.LossOn(server) is not { } loss) return null;
        if (_isLossRenewed || _database.Primary.Receipts?.Confirmed() is not { Count: > 0 } confirmed) return loss;
        _isLossRenewed = true;
        return loss with { Confirmed = confirmed };
    }

    private void Hear(ServerReport report)
    {
        if (report is { WentBack: true, Known: { } known, Best.Sight: { Facts: { } behind } sight })
        {
            var loss = new LostReceipts(behind.DatabaseNumber, _database.Primary.Receipts!.Confirmed());
            Store(new ServerMark(known) { Loss = loss });
            _lost.TrySetException(new UserError(DatabaseAdvice.OfLoss(sight.Host.Name)));
            return;
        }
        if (report.InUse is { } server) Store(new ServerMark(server.History) { Loss = KeptLoss(server) });
        if (_log is { } log) Tell(log, DatabaseHealth.Of(report, _database.AwaitsStandby, IsOfKeys));
        if (report.InUse is { } found && found.Run != _run) _serverFound.Raise();
        _run = report.InUse?.Run;
    }

    private void Store(ServerMark mark)
    {
        if (mark == _mark) return;
        try
        {
            mark.Write(_markPath);
            _mark = mark;
        }
        // The process itself still knows, and the next report tries again.
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            _log?.LogWarning(fault, "The database's server cannot be noted in {Path}", _markPath);
        }
    }

    private void Tell(ILogger log, DatabaseHealth health)
    {
        var name = IsOfKeys ? "The keys' database" : "The database";
        if (health.Server is { } server && (server != _server || health.Problem is null && _problem is not null))
            log.LogInformation("{Database} is at {Server}.", name, server);
        if (health.Problem is { } problem && problem != _problem)
            Warn(log, IsOfKeys ? $"{name}: {problem}" : problem, health.Primaries);
        _server = health.Server ?? _server;
        _problem = health.Problem;
    }

    private const int ThreadsMin = 16;
}
