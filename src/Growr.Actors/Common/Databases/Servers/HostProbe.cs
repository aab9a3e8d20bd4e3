using System.Diagnostics;
using System.Net.Sockets;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// Looks at one host, for as long as its owner needs that. It has a thread of its own, so that neither a silent host
/// nor a busy thread pool delays the look at another host.
/// </summary>
internal sealed class HostProbe(DatabaseHost host, PostgresPrimary owner)
{
    private readonly object _turn = new();
    private bool _isRunning, _isAsked, _isNameInDoubt;

    // Only the probe's thread uses these.
    private HostSight _last = new(host);
    private NpgsqlDataSource? _source;
    private NpgsqlConnection? _connection;
    private long _connectedAt;
    private bool _isPatient;

    public DatabaseHost Host => host;

    /// <inheritdoc cref="PostgresPrimary.AskProbes"/>
    public void Ask(bool isNameInDoubt)
    {
        lock (_turn)
        {
            _isAsked = true;
            _isNameInDoubt |= isNameInDoubt;
            Monitor.Pulse(_turn);
            if (_isRunning) return;
            _isRunning = true;
        }
        new Thread(Run) { IsBackground = true, Name = "growr.probe" }.UnsafeStart();
    }

    /// <summary>Ends the pause, so that a probe that is not needed any more closes its connection.</summary>
    public void Rest()
    {
        lock (_turn) Monitor.Pulse(_turn);
    }

    private void Run()
    {
        while (AwaitTurn() is { } isNameInDoubt)
        {
            _last = Look(isNameInDoubt);
            owner.Hear(this, _last);
            // However many requests fail, a host is not flooded.
            CancellationToken.None.WaitHandle.WaitOne(PauseMin);
        }
    }

    /// <returns>Whether the next look needs a new connection; null if the thread ends.</returns>
    private bool? AwaitTurn()
    {
        lock (_turn)
        {
            if (!_isAsked && owner.ProbePause is { } pause) Monitor.Wait(_turn, pause);
            _isRunning = _isAsked || owner.ProbePause is not null;
            if (!_isRunning)
            {
                Disconnect();
                _source?.Dispose();
                _source = null;
                return null;
            }
            var isNameInDoubt = _isNameInDoubt;
            _isAsked = _isNameInDoubt = false;
            return isNameInDoubt;
        }
    }

    private HostSight Look(bool isNameInDoubt)
    {
        var began = Stopwatch.GetTimestamp();
        try
        {
            var ageMax = owner.Report.InUse is null ? SearchingAgeMax : ConnectionAgeMax;
            if (_connection is null || isNameInDoubt || Stopwatch.GetElapsedTime(_connectedAt) > ageMax) Connect();
            var facts = _isPatient ? Read(_connection!) : ReadInTime(_connection!);
            return new(host) { LookedAt = began, AnsweredAt = Stopwatch.GetTimestamp(), Facts = facts };
        }
        catch (Exception fault)     // whatever it is, those who wait for a server are told
        {
            Disconnect();
            var misses = fault is PostgresException ? 0 : _last.Misses + 1;
            var isSilent = IsTimeout(fault);
            return new(host)
            {
                LookedAt = began,
                AnsweredAt = _last.AnsweredAt,
                Fault = fault as NpgsqlException ?? new NpgsqlException("The host cannot be used.", fault),
                Misses = misses,
                IsSilent = isSilent,
                IsGone = misses > 1 && (!isSilent || Stopwatch.GetElapsedTime(_last.AnsweredAt) > SilenceMax),
            };
        }
    }

    private ServerFacts ReadInTime(NpgsqlConnection connection)
    {
        var began = Environment.TickCount64;
        using var late = DriverSockets.CutAfter(connection, AnswerMax);
        try { return Read(connection); }
        // The timer counts by the same coarse clock.
        catch (NpgsqlException cut) when (Environment.TickCount64 - began >= AnswerMax.TotalMilliseconds)
        {
            throw new NpgsqlException("The server does not answer.", new TimeoutException(null, cut));
        }
    }

    private ServerFacts Read(NpgsqlConnection connection)
    {
        var receipts = owner.Receipts;
        var facts = ServerFacts.Read(connection, receipts);
        var isWatched = facts.IsWritable && receipts is not null;
        return facts with
        {
            History = _last.Facts is { } before && before.Run == facts.Run && before.IsStandby == facts.IsStandby
                ? before.History
                : ServerHistory.Read(connection),
            Standby = isWatched ? StandbyFacts.Read(connection) : new(),
            UnsafeSettings = isWatched ? UnsafeSetting.Read(connection) : [],
        };
    }

    /// <summary>A name can lead to another server at any time, and only a new connection shows that.</summary>
    private void Connect()
    {
        _connectedAt = Stopwatch.GetTimestamp();
        // A start or a command also loads code and certificates, and so has the usual limits.
        var isPatient = owner.Receipts is null;
        if (_source is null || isPatient != _isPatient)
        {
            _source?.Dispose();
            _source = NewSource(isPatient);
            _isPatient = isPatient;
        }
        try
        {
            var opened = _source.OpenConnection();
            Disconnect();
            _connection = opened;
        }
        catch (NpgsqlException) when (_connection is not null)
        {
            // A server that is full or slow to let others in still serves the old connection, which decides the look.
        }
    }

    private NpgsqlDataSource NewSource(bool isPatient)
    {
        var source = new NpgsqlDataSourceBuilder(host.ConnectionString)
            .ConfigureTypeLoading(types => types.EnableTypeLoading(false));
        var settings = source.ConnectionStringBuilder;
        settings.Pooling = false;
        if (!isPatient && !settings.ShouldSerialize("Timeout")) settings.Timeout = ConnectSecondsMax;
        return source.Build();
    }

    private void Disconnect()
    {
        _connection?.Dispose();
        _connection = null;
    }

    private static bool IsTimeout(Exception? fault) =>
        fault is TimeoutException
            or SocketException { SocketErrorCode: SocketError.TimedOut or SocketError.HostUnreachable }
        || fault?.InnerException is { } cause && IsTimeout(cause);

    private const int ConnectSecondsMax = 3;
    private static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ConnectionAgeMax = TimeSpan.FromSeconds(10);

    // While there is no primary, a name is about to be moved.
    private static readonly TimeSpan SearchingAgeMax = TimeSpan.FromSeconds(1);

    // Long enough for a server that is only overloaded, and shorter than the driver's limit for a statement.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(10);
}

/// <summary>What the last look at a host has shown: facts or a fault. Before the first look it has neither.</summary>
public sealed record HostSight(DatabaseHost Host)
{
    public ServerFacts? Facts { get; init; }

    public NpgsqlException? Fault { get; init; }

    /// <summary>Whether the host has missed so many looks that its connections are given up.</summary>
    public bool IsGone { get; init; }

    /// <summary>When the look began, as a timestamp of <see cref="Stopwatch"/>.</summary>
    internal long LookedAt { get; init; }

    internal long AnsweredAt { get; init; }

    /// <summary>How many looks in a row have not reached a server.</summary>
    internal int Misses { get; init; }

    internal bool IsSilent { get; init; }
}
