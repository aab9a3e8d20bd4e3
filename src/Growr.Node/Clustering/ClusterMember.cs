using System.Data;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Node.Clustering;

/// <summary>
/// This process as one of several members. They find each other through the database that they all use, one by one:
/// whoever starts joins those who are running, and begins a cluster only where nobody is. A connection that lasts as
/// long as the member holds its name, so that the database knows who is running.
/// </summary>
internal sealed class ClusterMember(MemberSettings settings, string database, TimeProvider? clock = null)
    : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private NpgsqlConnection? _connection;
    private Cluster? _cluster;
    private Task _keeping = Task.CompletedTask;

    /// <summary>
    /// Ends when this process must end: normally after <c>growr cluster leave</c>, and with a <see cref="UserError"/>
    /// when the other members have gone on without it. Never when its owner ends it.
    /// </summary>
    public Task Ended => _ended.Task;

    /// <summary>
    /// Whether this member reaches more than half of those it knows. Whoever was proven dead is none of them any more.
    /// </summary>
    public bool ReachesMajority
    {
        get
        {
            if (_cluster is not { IsTerminated: false } cluster)
                return false;
            var state = cluster.State;
            var members = VotersOf(state);
            // The detector is asked as well, because a member that was frozen has heard nothing yet.
            var reached = members.Count(member =>
                !state.Unreachable.Contains(member) && cluster.FailureDetector.IsAvailable(member.Address)
            );
            return cluster.SelfMember.Status is MemberStatus.Up or MemberStatus.Leaving && reached * 2 > members.Count;
        }
    }

    /// <summary>The members that count for the majority.</summary>
    public static List<Member> VotersOf(ClusterEvent.CurrentClusterState state) =>
    [
        .. state.Members.Where(member =>
            member.Status is MemberStatus.Up or MemberStatus.Leaving && member.HasRole(MemberRoles.Tenants)),
    ];

    /// <summary>Has this process end, for a reason that its operator is told.</summary>
    public void End(Exception reason) => _ended.TrySetException(reason);

    /// <summary>Joins the other members. When it returns, entities of this member are found by all.</summary>
    /// <param name="system">Made with <see cref="ClusterHosting.WithCluster"/>.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="UserError">It may not join, or cannot.</exception>
    public async Task JoinAsync(ActorSystem system, CancellationToken stop)
    {
        var cluster = Cluster.Get(system);
        try
        {
            var connection = _connection = Connect();
            JoiningRules.RequireClock((clock ?? TimeProvider.System).GetUtcNow(), Now(connection));
            // LIMIT: a member that hangs while joining blocks the others for up to two minutes.
            if (!await UntilAsync(() => MemberRows.TryBeginJoining(connection), JoiningTime, stop))
                throw JoiningRules.TooLate();
            // The server may take a moment to notice that a process was killed.
            if (!await UntilAsync(() => MemberRows.TryTakeName(connection, settings.Name), NameTime, stop))
                throw JoiningRules.NameTaken(settings.Name);
            MemberRows.MakeTable(connection);
            List<MemberRow> Others() => MemberRows.Read(connection).FindAll(member => member.Name != settings.Name);
            JoiningRules.RequireRelease(settings.Release, Others());
            var found = await new MemberSearch(system, settings).FindAsync(Others, stop);
            await JoinAsync(cluster, found, Others, stop);
            system.ActorOf(Props.Create<MemberWatch>(), MemberWatch.Name);
            _cluster = cluster;
            if (found is [])
                MemberRows.ExpelAll(connection);
            MemberRows.Add(connection, Row(cluster));
            system.ActorOf(Props.Create<RemovalActor>(new PostgresDatabase(database), (Action)Replaced));
            system.ActorOf(Props.Create<SilentMemberActor>(new PostgresDatabase(database), (Action)Replaced));
            MemberRows.EndJoining(connection);
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
        _keeping = Task.Run(() => KeepAsync(cluster));
        _ = TellWhenDownedAsync(system);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _keeping;
        if (_connection is null)
            return;
        try
        {
            if (_ended.Task.IsCompletedSuccessfully)
                MemberRows.Remove(_connection, settings.Name);
        }
        catch (Exception cut) when (cut is NpgsqlException or InvalidOperationException)
        {
            // Whoever asked it to leave removes it then.
        }
        await _connection.DisposeAsync();
        _connection = null;
    }

    private static async Task JoinAsync(
        Cluster cluster,
        IReadOnlyList<Address> found,
        Func<List<MemberRow>> others,
        CancellationToken stop
    )
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(stop);
        late.CancelAfter(JoiningTime);
        try
        {
            await cluster.JoinSeedNodesAsync(found is [] ? [cluster.SelfAddress] : found, late.Token);
        }
        catch (ClusterJoinFailedException)
        {
            stop.ThrowIfCancellationRequested();
            throw JoiningRules.Silent(others().Where(member => member.IsRunning));
        }
    }

    /// <summary>Keeps the name, and tells now and then how things are.</summary>
    private async Task KeepAsync(Cluster cluster)
    {
        while (!_stopping.IsCancellationRequested)
            try
            {
                if (_connection!.State != ConnectionState.Open)
                {
                    var connection = _connection = Connect();
                    // The server may still believe in the connection that was cut.
                    if (!await UntilAsync(() => MemberRows.TryTakeName(connection, settings.Name), CutTime, _stopping.Token))
                    {
                        _ended.TrySetException(JoiningRules.NameTaken(settings.Name));
                        return;
                    }
                }
                var unreachable = cluster.State.Unreachable.Select(member => Place(member.Address)).ToArray();
                if (MemberRows.Renew(_connection, settings.Name, unreachable))
                    _ended.TrySetResult();
                else if (!cluster.IsTerminated && MemberRows.IsExpelled(_connection, cluster.SelfUniqueAddress.Uid))
                    Replaced();
                // Nobody notifies this connection: waiting ends early only when it is cut.
                await _connection.WaitAsync(BetweenNews, _stopping.Token);
            }
            catch (NpgsqlException)
            {
                await _connection!.DisposeAsync();
                await Task.Delay(AgainAfter);
            }
            catch (OperationCanceledException) { }
    }

    private async Task TellWhenDownedAsync(ActorSystem system)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        await system.WhenTerminated;
        if (shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason)
            Replaced();
        // Without its actors the process would stay alive, and never be ready again.
        else if (shutdown.ShutdownReason is { } reason and not CoordinatedShutdown.ClrExitReason)
            End(new UserError($"{settings.Name} has left the cluster ({reason.GetType().Name}). Start it again."));
    }

    private void Replaced() =>
        End(new UserError(
            $"The other members did not reach {settings.Name} and have gone on without it, so it stops. Start it "
                + "again; if this happens often, look at the network and how busy this machine is."
        ));

    private MemberRow Row(Cluster cluster) =>
        new()
        {
            Name = settings.Name,
            Address = Place(cluster.SelfAddress),
            Process = cluster.SelfUniqueAddress.Uid,
            Release = settings.Release,
            Roles = [.. cluster.SelfRoles.Order(StringComparer.Ordinal)],
        };

    private NpgsqlConnection Connect()
    {
        var connection = new PostgresDatabase(database, PostgresDatabase.Session).Open();
        try
        {
            foreach (var (option, value) in settings.Common)
                MemberRows.Show(connection, option, value);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static async Task<bool> UntilAsync(Func<bool> isDone, TimeSpan within, CancellationToken stop)
    {
        for (var began = Stopwatch.GetTimestamp(); !isDone(); await Task.Delay(BetweenTries, stop))
            if (Stopwatch.GetElapsedTime(began) > within)
                return false;
        return true;
    }

    private static DateTimeOffset Now(NpgsqlConnection connection) =>
        connection.Rows("SELECT clock_timestamp()", row => new DateTimeOffset(row.GetDateTime(0), TimeSpan.Zero))[0];

    private static string Place(Address address) => $"{address.Host}:{address.Port}";

    private static readonly TimeSpan JoiningTime = TimeSpan.FromMinutes(2);
    internal static readonly TimeSpan NameTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CutTime = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan BetweenTries = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BetweenNews = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(200);
}
