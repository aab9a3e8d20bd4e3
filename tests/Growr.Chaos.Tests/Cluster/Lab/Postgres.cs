using System.Data;
using Npgsql;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>The cluster's database. Members reach it over TLS; the test uses its socket, which no cut hits.</summary>
internal sealed class Postgres(MachineRoom room, string logs) : IAsyncDisposable
{
    public const int Port = 5432;

    private readonly string _folder = Path.Combine(room.Folder, "postgres");

    public string ForMembers =>
        $"Host={room.Hub.Address};Username=growr;Database=growr;SSL Mode=VerifyCA;Root Certificate={_folder}/tls.pem";

    public string Local => $"Host={_folder};Username=growr;Database=growr";

    public async Task CreateAsync()
    {
        await Shell.ScriptAsync("""install -d -o postgres "$1" """, _folder);
        await AsOwnerAsync($"""
            initdb -U growr -A trust --no-sync -E UTF8 --locale=C
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=database \
              -keyout data/server.key -out tls.pem
            cp tls.pem data/server.crt
            echo 'hostssl all all samenet trust' >>data/pg_hba.conf
            printf '%s\n' ssl=on max_connections=400 "listen_addresses='{room.Hub.Address}'" log_timezone=UTC \
              "unix_socket_directories='$PWD'" dynamic_shared_memory_type=mmap >>data/postgresql.conf
            pg_ctl -l log start
            createdb growr
            """);
    }

    /// <param name="mode">"fast" as an administrator does it, or "immediate" as in a crash.</param>
    public Task RestartAsync(string mode) => AsOwnerAsync($"pg_ctl -l log -m {mode} restart");

    /// <summary>Signals all its processes. Sessions may end in between.</summary>
    public Task SignalAsync(string signal) => AsOwnerAsync($"""
        server=$(head -n 1 data/postmaster.pid)
        kill -{signal} $server
        for child in $(ps -o pid= --ppid $server); do kill -{signal} $child || [ ! -d /proc/$child ]; done
        """);

    public Task BackUpAsync() => AsOwnerAsync("pg_dump -f backup.sql growr");

    public Task RestoreBackupAsync() => AsOwnerAsync("""
        psql postgres -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = 'growr'"
        psql postgres -c 'ALTER DATABASE growr RENAME TO newest'
        createdb growr
        psql -1 -v ON_ERROR_STOP=1 -f backup.sql growr
        """);

    public Task EmptyAsync() => AsOwnerAsync("dropdb --force growr; createdb growr");

    public Task RestoreNewestAsync() =>
        AsOwnerAsync("dropdb --force growr; psql postgres -c 'ALTER DATABASE newest RENAME TO growr'");

    public async Task<List<T>> RowsAsync<T>(string sql, Func<IDataRecord, T> read)
    {
        await using var connection = new NpgsqlConnection(Local);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection) { CommandTimeout = 600 };
        await using var rows = await command.ExecuteReaderAsync();
        return [.. rows.Cast<IDataRecord>().Select(read)];
    }

    public async Task<T?> ValueAsync<T>(string sql) => (await RowsAsync(sql, row => (T)row[0])).FirstOrDefault();

    public async ValueTask DisposeAsync()
    {
        if (!File.Exists($"{_folder}/data/postmaster.pid"))
            return;
        await SignalAsync("CONT");
        await AsOwnerAsync("pg_ctl -m immediate stop");
        File.Copy($"{_folder}/log", Path.Combine(logs, "postgres.txt"));
    }

    private async Task AsOwnerAsync(string script)
    {
        const string begin = """
            cd "$0"
            export PATH="$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH" PGDATA="$0/data" PGHOST="$0" PGUSER=growr
            """;
        await Shell.RunAsync([
            .. room.Hub.Enter, "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups",
            "sh", "-ec", $"{begin}\n{script}", _folder]);
        NpgsqlConnection.ClearAllPools();
    }
}
