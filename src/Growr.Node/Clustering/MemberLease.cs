using System.Diagnostics;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Npgsql;

namespace Growr.Node.Clustering;

/// <summary>
/// Whether a member may answer from what it has in memory. It may while it reaches the majority, and the database has
/// confirmed its slots and its clock within the last three seconds. The others need longer than that to replace a
/// member that is frozen or cut off, so it has stopped answering by then. A synchronous standby must confirm it, too:
/// PostgreSQL shows a commit whose wait for the standby was cancelled, and nothing may be built on that.
/// </summary>
/// <param name="database">Connection string of the cluster's PostgreSQL.</param>
/// <param name="fence">Has the slots.</param>
/// <param name="reachesMajority">Asked each time.</param>
/// <param name="clock">Of this machine.</param>
internal sealed class MemberLease(string database, HomeFence fence, Func<bool> reachesMajority, TimeProvider clock)
{
    private readonly PostgresDatabase _database = new(database, DatabaseOptions.Unpooled with
    {
        TimeoutSeconds = (int)ValidFor.TotalSeconds,
        Parameters = "Timeout=3;Max Auto Prepare=16",
    });

    private volatile Confirmation? _last;
    private (long Number, TenantId Owner) _newest;
    private long _since;
    private volatile bool _isOver;

    /// <summary>Called when the database answers again after it was away.</summary>
    public Action WhenBack { get; init; } = () => { };

    // By both clocks: one of them stands still while a machine sleeps, and the other one can be set.
    public bool IsValid =>
        !_isOver
        && _last is { } last
        && Stopwatch.GetElapsedTime(last.Timestamp) < ValidFor
        && (clock.GetUtcNow() - last.At).Duration() < ValidFor
        && reachesMajority();

    /// <summary>Whether the database may show what its synchronous standby lacks.</summary>
    public bool AwaitsStandby { get; private set; }

    /// <summary>For how long the database has answered without a gap.</summary>
    public TimeSpan Unbroken => _last is null ? TimeSpan.Zero : Stopwatch.GetElapsedTime(_since);

    /// <summary>For how long connections to the database have failed.</summary>
    public TimeSpan Away => fence.IsInDoubt ? Stopwatch.GetElapsedTime(_since) : TimeSpan.Zero;

    /// <summary>The member is ending: requests wait no longer.</summary>
    public void End() => _isOver = true;

    /// <summary>Waits until it is valid.</summary>
    /// <exception cref="AskTimeoutException">It still is not.</exception>
    public async ValueTask RequireAsync(TimeSpan within)
    {
        for (var began = Stopwatch.GetTimestamp(); !IsValid; await Task.Delay(AgainAfter))
            if (_isOver || Stopwatch.GetElapsedTime(began) > within)
                throw new AskTimeoutException("This member does not reach the database or the other members.");
    }

    /// <summary>Renews it until stopped.</summary>
    /// <exception cref="UserError">The member must end: its clock is wrong, or the database went back.</exception>
    public async Task KeepAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
            try
            {
                await using var connection = (NpgsqlConnection)await _database.OpenAsync(stop);
                // Nothing notifies this connection: waiting ends early only when it is cut.
                for (; ; await connection.WaitAsync(BetweenRenewals, stop))
                    Renew(connection);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (Exception away) when (away is NpgsqlException or TimeoutException)
            {
                if (!fence.IsInDoubt)
                    _since = Stopwatch.GetTimestamp();
                (_last, fence.IsInDoubt) = (null, true);
                await Task.Delay(AgainAfter, CancellationToken.None);
            }
    }

    private void Renew(NpgsqlConnection connection)
    {
        // A later answer would confirm nothing.
        using var late = DriverSockets.CutAfter(connection, ValidFor);
        var asked = new Confirmation(Stopwatch.GetTimestamp(), clock.GetUtcNow());
        var (now, numbered, hasStandby) = connection.Rows(
            Look, row => (new DateTimeOffset(row.GetDateTime(0)), row.GetInt64(1), row.GetBoolean(2)))[0];
        try
        {
            // This process may have stood still for any time between question and answer.
            if (now < asked.At || now > clock.GetUtcNow())
                JoiningRules.RequireClock(now < asked.At ? asked.At : clock.GetUtcNow(), now);
            if (numbered < _newest.Number || fence.IsInDoubt && LacksNewest(connection))
                throw WentBack(connection.NewestOffset());
        }
        catch (UserError)
        {
            (_last, fence.IsInDoubt) = (null, true);
            throw;
        }
        // A crash of the server can take back numbers that no stored event has.
        var newest = numbered > _newest.Number ? connection.NewestEvent() : _newest;
        if (hasStandby)
            AwaitStandby(connection);
        // Only now: a failover may rightly lose an event that the standby has not confirmed.
        _newest = newest;
        AwaitsStandby = false;
        fence.Check(connection);
        if (_last is not { } last || Stopwatch.GetElapsedTime(last.Timestamp) > ValidFor)
            _since = Stopwatch.GetTimestamp();
        var wasAway = fence.IsInDoubt;
        (fence.IsInDoubt, _last) = (false, asked);
        if (wasAway)
            WhenBack();
    }

    // A standby that was promoted has given out numbers ahead, so only the event itself shows what it lacks.
    private bool LacksNewest(NpgsqlConnection connection) =>
        _newest.Number > 0 && !connection.HasEventAt(_newest.Number) && !DeletionRows.Has(connection, _newest.Owner);

    /// <summary>The standby has everything that was committed before a commit that it confirms.</summary>
    private void AwaitStandby(NpgsqlConnection connection)
    {
        try
        {
            // Each commit that is given up keeps one of the server's connections until the standby is back.
            if (_database.AwaitsStandby) throw new NpgsqlException("The synchronous standby does not confirm commits.");
            using var wait = new StandbyWait(connection);
            connection.Run(StandbyWait.EmptyCommit);
            wait.RequireConfirmed();
        }
        catch (NpgsqlException)
        {
            AwaitsStandby = true;
            throw;
        }
    }

    private UserError WentBack(long newest) =>
        new(
            $"The database is an old copy: it had event {_newest.Number} a moment ago, and now ends with {newest}. "
                + "This member stops. Restore the newest backup, or start it again to go on with the organizations "
                + "that have lost nothing."
        );

    private sealed record Confirmation(long Timestamp, DateTimeOffset At);

    // The last number given, because the newest events may have been deleted with their organization.
    private const string Look = """
        SELECT clock_timestamp(),
            COALESCE(pg_sequence_last_value(pg_get_serial_sequence(to_regclass('journal')::text, 'ordering')), 0),
            current_setting('synchronous_standby_names') <> ''
        """;

    private static readonly TimeSpan ValidFor = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BetweenRenewals = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan AgainAfter = TimeSpan.FromMilliseconds(100);
}
