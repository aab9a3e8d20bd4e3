using System.Collections.Concurrent;
using System.Diagnostics;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>
/// Decides for a whole process which server stands behind a connection string. If each connection chose by itself, a
/// former primary that came back would get a share of the writes, and those would be lost.
/// <para>
/// A <see cref="HostProbe"/> looks at each host, <see cref="ServerChoice"/> judges what they saw, and a
/// <see cref="ServerLink"/> makes all connections to the chosen server. A change of server cuts them all. A running
/// node <i>watches</i>: its hosts are probed all the time, and the next server must have its <see cref="Receipts"/>.
/// A command probes only when it needs a server.
/// </para>
/// </summary>
public sealed class PostgresPrimary
{
    private static readonly ConcurrentDictionary<string, PostgresPrimary> All = [];

    private readonly Lock _turn = new();
    private readonly HostProbe[] _probes;
    private readonly HostSight[] _sights;
    private readonly List<Action<ServerReport>> _watchers = [];
    private volatile ServerLink? _link;
    private volatile Receipts? _receipts;
    private volatile ServerReport _report;
    private ServerHistory? _known;
    private bool _wentBack;
    private int _awaitsStandby;

    // While there is no link, only looks that began after the search count.
    private long _soughtAt;
    private long? _foundAt;
    private int _seekers;

    private PostgresPrimary(string connectionString)
    {
        _probes = [.. DatabaseHost.In(connectionString).Select(host => new HostProbe(host, this))];
        _sights = Array.ConvertAll(_probes, probe => new HostSight(probe.Host));
        _report = ServerChoice.Judge(_sights, known: null, runInUse: null, takesStandby: false);
    }

    /// <summary>What the hosts are, as of the last looks.</summary>
    public ServerReport Report => _report;

    /// <summary>
    /// Whether the synchronous standby does not confirm commits. The server may then show what a failover would lose.
    /// </summary>
    public bool AwaitsStandby => Volatile.Read(ref _awaitsStandby) == 1;

    /// <summary>Null unless a node watches.</summary>
    public Receipts? Receipts => _receipts;

    /// <summary>How long probes pause between two looks; null while nobody needs them.</summary>
    internal TimeSpan? ProbePause =>
        _receipts is not null && _link is not null && _report.InUse is not null ? CalmPause
        : _receipts is not null || Volatile.Read(ref _seekers) > 0 ? SearchPause
        : null;

    public static PostgresPrimary Of(string connectionString) => All.GetOrAdd(connectionString, text => new(text));

    /// <summary>Refuses servers that are earlier than what a data folder has used. A watching node knows better.
    /// </summary>
    public void Remember(ServerHistory? used)
    {
        lock (_turn)
        {
            if (_receipts is not null) return;
            if (used is not null && _link?.Facts.History.Continues(used) == false) Drop();
            _known = _link?.Facts.History ?? used;
        }
    }

    /// <summary>Probes the hosts and keeps receipts until the result is disposed.</summary>
    /// <param name="hear">Gets each report. It hears of a new server before anything is stored there.</param>
    public IDisposable Watch(Action<ServerReport> hear)
    {
        lock (_turn)
        {
            _watchers.Add(hear);
            _receipts ??= new Receipts();
            hear(_report);
        }
        AskProbes();
        return new Watching(this, hear);
    }

    /// <summary>The link to the server in use. If there is none, it waits for one look at the hosts.</summary>
    /// <param name="failed">A link that has just turned out to be wrong.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="NpgsqlException">No host can be used.</exception>
    internal ValueTask<ServerLink> LinkAsync(ServerLink? failed, CancellationToken stop) =>
        _link is { } link && link != failed ? new(link) : new(SeekAsync(failed, stop));

    /// <summary>Closes the idle connections of some kinds.</summary>
    internal void Clear(params ReadOnlySpan<ConnectionKind> kinds)
    {
        foreach (var kind in kinds) _link?.Clear(kind);
    }

    /// <summary>Has all hosts looked at now.</summary>
    /// <param name="isNameInDoubt">Whether a host's name may lead to another server than its probe is connected to.
    /// </param>
    internal void AskProbes(bool isNameInDoubt = false)
    {
        foreach (var probe in _probes) probe.Ask(isNameInDoubt);
    }

    internal void Hear(HostProbe probe, HostSight sight)
    {
        lock (_turn)
        {
            _sights[Array.IndexOf(_probes, probe)] = sight;
            Decide();
        }
    }

    /// <summary>Begins the receipt for a transaction on an open connection. Null unless a node watches.</summary>
    /// <exception cref="NpgsqlException">Nothing may be stored now.</exception>
    internal Receipt? BeginReceipt(NpgsqlConnection connection)
    {
        if (_receipts is not { } receipts) return null;
        // Each write that waits for the standby would keep one of the server's connections.
        if (AwaitsStandby) throw new NpgsqlException("The synchronous standby does not confirm commits.");
        return new Receipt(receipts, _link ?? throw new NoPrimaryException(_report), connection);
    }

    /// <summary>Holds writes until the standby has confirmed a new commit, and with it all earlier ones.</summary>
    internal void DoubtStandby()
    {
        if (_receipts is not null && Interlocked.Exchange(ref _awaitsStandby, 1) == 0) _ = Task.Run(AwaitStandbyAsync);
    }

    private async Task AwaitStandbyAsync()
    {
        while (_receipts is not null)
            try
            {
                await (await LinkAsync(failed: null, default)).CommitNothingAsync();
                break;
            }
            catch (NpgsqlException) { await Task.Delay(SearchPause); }
        Volatile.Write(ref _awaitsStandby, 0);
    }

    private async Task<ServerLink> SeekAsync(ServerLink? failed, CancellationToken stop)
    {
        var began = Stopwatch.GetTimestamp();
        lock (_turn)
            if (_seekers++ == 0 && _link is null && _receipts is null) BeginSearch();
        try
        {
            AskProbes(isNameInDoubt: failed is not null);
            while (true)
            {
                lock (_turn)
                {
                    if (_link is { } link && (link != failed || IsSettled(began))) return link;
                    if (_wentBack || IsSettled(began)) throw NoPrimary();
                }
                await Task.Delay(BetweenChecks, stop).ConfigureAwait(false);
            }
        }
        finally { Interlocked.Decrement(ref _seekers); }
    }

    // A request does not wait for a host that is known to be silent.
    private bool IsSettled(long began)
    {
        var since = Math.Max(began, _soughtAt);
        return _receipts is null
            ? _sights.All(sight => sight.LookedAt >= since)
            : _foundAt is null && _sights.All(sight => sight.LookedAt >= since || sight.IsSilent)
                || Stopwatch.GetElapsedTime(began) > RequestPatience;
    }

    private NpgsqlException NoPrimary() =>
        _receipts is null && _sights is [{ Fault: NpgsqlException only }] ? only : new NoPrimaryException(_report);

    private void Decide()
    {
        if (_wentBack) return;
        var report = Judge();
        if (_link is { } link && report.Ends(link.Host, link.Facts))
        {
            Drop();
            AskProbes();
            report = Judge();
        }
        var next = _link is null ? ChoiceIn(report) : null;
        _wentBack = next?.State == HostState.WentBack;
        var taken = _wentBack ? null : next;
        _report = report with { HostInUse = _link?.Host ?? taken?.Sight.Host, WentBack = _wentBack };
        foreach (var hear in _watchers) hear(_report);
        if (taken?.Sight is { Facts: { } facts } sight)
        {
            _known = facts.History;
            _link = new ServerLink(sight.Host, facts, this);
        }
        if (_report.InUse?.Standby.IsStalled == true) DoubtStandby();
    }

    /// <summary>A primary is taken once the other hosts have had their chance to show a later one.</summary>
    private HostReport? ChoiceIn(ServerReport report)
    {
        _foundAt = report.Best is null ? null : _foundAt ?? Stopwatch.GetTimestamp();
        if (report.Best is not { Sight.Facts: { } facts } best || _foundAt is not { } foundAt) return null;
        var isSure = _sights.All(sight => sight.LookedAt >= _soughtAt)
            || _known is not null && facts.History.Follows(_known)
            || Stopwatch.GetElapsedTime(foundAt) > SilencePatience;
        if (isSure) _foundAt = null;
        return isSure ? best : null;
    }

    private ServerReport Judge() => ServerChoice.Judge(
        [.. _sights.Select(sight => sight.LookedAt >= _soughtAt ? sight : sight with { Facts = null })],
        _known, _link?.Facts.Run, takesStandby: _receipts is null && _probes.Length == 1);

    private void Drop()
    {
        var link = _link;
        _link = null;
        link?.Cut();
        BeginSearch();
    }

    private void BeginSearch()
    {
        _soughtAt = Stopwatch.GetTimestamp();
        _foundAt = null;
    }

    private void Unwatch(Action<ServerReport> hear)
    {
        lock (_turn)
        {
            if (!_watchers.Remove(hear) || _watchers.Count > 0) return;
            _receipts = null;
            _wentBack = false;
            _report = _report with { WentBack = false };
            // The looks until now have judged the servers by those receipts.
            if (_link is null) BeginSearch();
        }
        foreach (var probe in _probes) probe.Rest();
    }

    private static readonly TimeSpan CalmPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SearchPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan BetweenChecks = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan SilencePatience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RequestPatience = TimeSpan.FromSeconds(3);

    private sealed class Watching(PostgresPrimary primary, Action<ServerReport> hear) : IDisposable
    {
        public void Dispose() => primary.Unwatch(hear);
    }
}
