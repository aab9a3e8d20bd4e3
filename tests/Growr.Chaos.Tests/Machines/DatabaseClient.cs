using System.Data;
using System.Diagnostics;
using Growr.Chaos.Tests.Cluster;
using Npgsql;

namespace Growr.Chaos.Tests.Machines;

/// <summary>
/// Shows what Patroni alone achieves. It tries to commit on every server side by side, from that server's own machine,
/// so it needs no timeout to notice a failover.
/// </summary>
internal sealed class DatabaseClient : IAsyncDisposable
{
    public const string Definition =
        "the longest time between two acknowledged commits of a client that tries each server every 0.25 s";

    private readonly Recorder _recorder;
    private readonly List<Relay> _relays;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Stopwatch _sinceCommit = new();
    private readonly Lock _turn = new();
    private readonly Task _committing;
    private TimeSpan _silence;
    private string? _primary;
    private long _lastSent;

    public DatabaseClient(Deployment deployment, Recorder recorder, LogFile log)
    {
        _recorder = recorder;
        _relays = [.. deployment.Servers.Select(server => new Relay(Relay.OwnSocket(), 0,
            stop => Relay.ConnectAsync(server.Machine.OpenSocket(), server.Machine.Address, 5432, stop)))];
        var account = "Database=growr;Username=growr;"
            + $"Password={File.ReadAllText($"{deployment.Files}/secrets/GROWR.password").Trim()};"
            + $"SSL Mode=VerifyCA;Root Certificate={deployment.Authority};GSS Encryption Mode=Disable";
        // A commit that is cancelled while it waits for the standby looks like a success.
        _committing = Task.WhenAll(_relays.Select(relay =>
            KeepCommittingAsync($"Host={new Uri(relay.Url).Authority};{account};Command Timeout=0", log)));
    }

    /// <summary>Waits until a commit is acknowledged that was sent after this call.</summary>
    public Task ServedAsync()
    {
        var now = Stopwatch.GetTimestamp();
        return Wait.UntilAsync("the database commits", () => Volatile.Read(ref _lastSent) > now);
    }

    /// <summary>The longest gap that has ended since the previous call.</summary>
    public TimeSpan TakeSilence()
    {
        lock (_turn)
        {
            var longest = _silence;
            _silence = TimeSpan.Zero;
            return longest;
        }
    }

    /// <summary>Reads from the server that has acknowledged the newest commit.</summary>
    public async Task<List<T>> RowsAsync<T>(string sql, Func<IDataRecord, T> read)
    {
        await using var connection = new NpgsqlConnection(_primary);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using var rows = await command.ExecuteReaderAsync();
        return [.. rows.Cast<IDataRecord>().Select(read)];
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        foreach (var relay in _relays)
            await relay.DisposeAsync();
        await _committing;
        _stopping.Dispose();
    }

    private async Task KeepCommittingAsync(string server, LogFile log)
    {
        await using var source = NpgsqlDataSource.Create(server);
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                var sent = Stopwatch.GetTimestamp();
                await using var command = source.CreateCommand(Commit);
                if (await command.ExecuteScalarAsync() is string standbys)
                    Note(server, standbys, sent);
            }
            catch (NpgsqlException away)
            {
                log.Write($"{server.Split(';')[0]}: {away.Message}");
            }
            await Task.Delay(250);
        }
    }

    private void Note(string server, string standbys, long sent)
    {
        if (standbys is "")
            _recorder.Add(new Finding(Harm.Lost, "a commit was acknowledged that waited for no standby"));
        lock (_turn)
        {
            _silence = TimeSpan.FromTicks(Math.Max(_silence.Ticks, _sinceCommit.Elapsed.Ticks));
            _sinceCommit.Restart();
            _primary = server;
            Volatile.Write(ref _lastSent, sent);
        }
    }

    // The message needs no table, and its commit waits for the standby like any other.
    private const string Commit = """
        SELECT current_setting('synchronous_standby_names'), pg_logical_emit_message(true, 'test', '')::text
        WHERE NOT pg_is_in_recovery()
        """;
}
