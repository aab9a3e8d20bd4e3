using System.Collections.Concurrent;
using System.Data.Common;
using System.Net.Sockets;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// All connections of a process to one run of one server. Each new one is checked, because a name can lead elsewhere
/// at any time. Once the link is cut, nothing more is sent, and no commit is confirmed.
/// </summary>
internal sealed class ServerLink(DatabaseHost host, ServerFacts facts, PostgresPrimary owner)
{
    private readonly ConcurrentDictionary<ConnectionKind, Lazy<NpgsqlDataSource>> _sources = [];
    private readonly CancellationTokenSource _cut = new();
    private readonly List<Socket> _sockets = [];

    // By the connection string of a pool.
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _openers = [];

    public DatabaseHost Host => host;

    /// <summary>As they were when the server was chosen.</summary>
    public ServerFacts Facts => facts;

    public PostgresPrimary Owner => owner;

    /// <summary>A connection that is not open yet.</summary>
    public NpgsqlConnection NewConnection(ConnectionKind kind) =>
        _sources.GetOrAdd(kind, static (wanted, link) => new(() => link.NewSource(wanted)), this).Value
            .CreateConnection();

    /// <inheritdoc cref="OpenAsync"/>
    public async ValueTask<NpgsqlConnection> ConnectAsync(ConnectionKind kind, CancellationToken stop)
    {
        var connection = NewConnection(kind);
        await OpenAsync(connection, stop).ConfigureAwait(false);
        return connection;
    }

    /// <summary>
    /// Opens a connection. A cut ends the wait for a server that is silent. The driver may then go on trying until its
    /// time limit, so do not close a connection that has failed to open.
    /// </summary>
    /// <exception cref="WrongServerException">The link is cut, or the host has another server now.</exception>
    public async Task OpenAsync(DbConnection connection, CancellationToken stop)
    {
        using var either = stop.CanBeCanceled
            ? CancellationTokenSource.CreateLinkedTokenSource(stop, _cut.Token)
            : null;
        try { await OpenInTurnAsync(connection, either?.Token ?? _cut.Token).ConfigureAwait(false); }
        catch (Exception fault) when (
            fault is ObjectDisposedException || _cut.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            throw new WrongServerException(fault);
        }
        catch (NpgsqlException fault)
        {
            owner.AskProbes(isNameInDoubt: fault is WrongServerException);
            throw;
        }
        // The driver does not wrap the failure to look a name up.
        catch (SocketException fault) { throw new NpgsqlException("The host cannot be reached.", fault); }
    }

    /// <summary>Returns when the synchronous standby, if there is one, has all that was committed before.</summary>
    public async Task CommitNothingAsync()
    {
        await using var connection = await ConnectAsync(new(Parameters: ""), default);
        using var wait = new StandbyWait(connection);
        await connection.ExecuteAsync(StandbyWait.EmptyCommit);
        wait.RequireConfirmed();
    }

    /// <summary>Runs an action unless the link is cut. A cut waits for it.</summary>
    /// <exception cref="WrongServerException">It is cut.</exception>
    public void UnlessCut(Action act)
    {
        lock (_sockets)
        {
            if (_cut.IsCancellationRequested) throw new WrongServerException();
            act();
        }
    }

    /// <summary>Closes the idle connections of a kind.</summary>
    public void Clear(ConnectionKind kind)
    {
        if (_sources.TryGetValue(kind, out var source)) source.Value.Clear();
    }

    /// <summary>Whoever waits for an answer gets an error at once, even if the server is silent.</summary>
    public void Cut()
    {
        lock (_sockets)
        {
            _ = _cut.CancelAsync();
            _sockets.ForEach(DriverSockets.Cut);
            _sockets.Clear();
        }
        foreach (var source in _sources.Values) source.Value.Dispose();
    }

    /// <summary>
    /// After a change of server, all waiting requests come at once, and each would make a connection of its own. When
    /// they take turns, most of them find one that an earlier request has given back.
    /// </summary>
    private async Task OpenInTurnAsync(DbConnection connection, CancellationToken stop)
    {
        var openers = _openers.GetOrAdd(connection.ConnectionString, static _ => new SemaphoreSlim(OpenersMax));
        if (!await openers.WaitAsync(TurnTimeMax, stop).ConfigureAwait(false))
            throw new NpgsqlException("The server takes no new connection.", new TimeoutException());
        try { await connection.OpenAsync(stop).WaitAsync(_cut.Token).ConfigureAwait(false); }
        finally { openers.Release(); }
    }

    private NpgsqlDataSource NewSource(ConnectionKind kind)
    {
        return new NpgsqlDataSourceBuilder($"{host.ConnectionString};{kind.Parameters}")
            .UsePhysicalConnectionInitializer(Admit, opened =>
            {
                Admit(opened);
                return Task.CompletedTask;
            })
            .Build();

        void Admit(NpgsqlConnection opened)
        {
            var socket = DriverSockets.Of(opened);
            UnlessCut(() =>
            {
                _sockets.RemoveAll(one => one.SafeHandle.IsClosed);
                _sockets.Add(socket);
            });
            var met = ServerFacts.Read(opened, owner.Receipts);
            if (met.Run != facts.Run || met.IsWritable != facts.IsWritable || met.LacksReceipts)
                throw new WrongServerException();
            if (kind.Setup is { } setup) opened.Run(setup);
        }
    }

    private const int OpenersMax = 3;
    private static readonly TimeSpan TurnTimeMax = TimeSpan.FromSeconds(15);
}

/// <summary>Connections of one kind share a pool.</summary>
/// <param name="Parameters">Further parts of the connection string.</param>
/// <param name="Setup">Statements that run once for each connection, and not each time that it is lent.</param>
internal readonly record struct ConnectionKind(string Parameters, string? Setup = null);

/// <summary>A connection does not lead to the server in use.</summary>
internal sealed class WrongServerException(Exception? cause = null)
    : NpgsqlException("The database has changed its server.", cause);
