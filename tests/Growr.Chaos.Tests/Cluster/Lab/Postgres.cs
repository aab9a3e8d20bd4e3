using System.Data;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// The cluster's database: a primary and its synchronous standby, which members reach over TLS. The test's own
/// statements go to the server that was promoted last, whatever the other one claims to be.
/// </summary>
internal sealed class Postgres : IAsyncDisposable
{
    private readonly string _folder;
    private readonly string _logs;
    private readonly PostgresServer[] _servers;

    public Postgres(MachineRoom room, string logs)
    {
        _folder = Path.Combine(room.Folder, "postgres");
        _logs = logs;
        _servers = [.. room.DatabaseMachines.Select(one => new PostgresServer(one, $"{_folder}/{one.Address}"))];
        Primary = _servers[0];
    }

    public PostgresServer Primary { get; private set; }

    /// <summary>The other server. From a promotion until <see cref="PairAsync"/> it is the former primary.</summary>
    public PostgresServer Standby => _servers.Single(server => server != Primary);

    public string Local => Primary.Local;

    public string ForMembers(IEnumerable<string> hosts) =>
        $"Host={string.Join(',', hosts)};Username=growr;Database=growr;SSL Mode=VerifyCA;"
        + $"Root Certificate={_folder}/tls.pem";

    public async Task CreateAsync()
    {
        await Shell.ScriptAsync("""install -d -o postgres "$@" """, [_folder, .. _servers.Select(one => one.Folder)]);
        // By default a standby waits five seconds before it looks for a primary that has restarted.
        await Primary.RunAsync("""
            initdb -U growr -A trust --no-sync -E UTF8 --locale=C
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database \
              -keyout data/server.key -out ../tls.pem
            cp ../tls.pem data/server.crt
            printf 'hostssl %s all samenet trust\n' all replication >>data/pg_hba.conf
            printf '%s\n' ssl=on max_connections=400 log_timezone=UTC dynamic_shared_memory_type=mmap \
              log_lock_waits=on "log_line_prefix='%m [%p] %h '" wal_retrieve_retry_interval=500ms >>data/postgresql.conf
            """);
        await Primary.StartAsync();
        await Primary.RunAsync("createdb growr");
        await PairAsync();
    }

    /// <summary>Makes the standby the primary. It waits for no standby until <see cref="PairAsync"/>.</summary>
    /// <inheritdoc cref="PostgresServer.PromoteAsync"/>
    public async Task<long> PromoteAsync()
    {
        var writable = await Standby.PromoteAsync();
        Primary = Standby;
        return writable;
    }

    /// <summary>Makes the other server a synchronous standby, as an operator does after a failover.</summary>
    public async Task PairAsync()
    {
        await Standby.FollowAsync(Primary);
        await CaughtUpAsync();
        await Primary.SetAsync("synchronous_standby_names", "*");
        // Commits begin to wait only when the process that makes checkpoints has read the setting.
        await ValueAsync<object>("CHECKPOINT");
        await CaughtUpAsync();
    }

    /// <summary>Waits until the standby has stored all that the primary has stored so far.</summary>
    public async Task CaughtUpAsync()
    {
        var end = await ValueAsync<string>("SELECT pg_current_wal_flush_lsn()::text");
        await Wait.UntilAsync($"the standby has the log up to {end}", () => ValueAsync<bool>(
            $"SELECT EXISTS (SELECT FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn >= '{end}')"));
    }

    /// <inheritdoc cref="PostgresServer.StopAsync"/>
    public Task RestartAsync(string mode) => Primary.RunAsync($"pg_ctl -l log -m {mode} restart");

    public Task BackUpAsync() => Primary.RunAsync("pg_dump -f ../backup.sql growr");

    public Task RestoreBackupAsync() => Primary.RunAsync("""
        psql postgres -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'growr'"
        psql postgres -c 'ALTER DATABASE growr RENAME TO newest'
        createdb growr
        psql -1 -v ON_ERROR_STOP=1 -f ../backup.sql growr
        """);

    public Task EmptyAsync() => Primary.RunAsync("dropdb --force growr; createdb growr");

    public Task RestoreNewestAsync() =>
        Primary.RunAsync("dropdb --force growr; psql postgres -c 'ALTER DATABASE newest RENAME TO growr'");

    public Task<List<T>> RowsAsync<T>(string sql, Func<IDataRecord, T> read) => Primary.RowsAsync(sql, read);

    public Task<T?> ValueAsync<T>(string sql) => Primary.ValueAsync<T>(sql);

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers.Where(server => File.Exists($"{server.Folder}/log")))
        {
            await server.SignalAsync("CONT");
            await server.StopAsync("immediate");
            File.Copy($"{server.Folder}/log", Path.Combine(_logs, $"postgres-{server.Machine.Address}.txt"));
        }
    }
}
