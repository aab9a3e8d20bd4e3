using System.Data;
using System.Diagnostics;
using Npgsql;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>One server on a machine of its own. The test uses its socket, which no cut hits.</summary>
internal sealed class PostgresServer(Machine machine, string folder)
{
    public Machine Machine => machine;

    public string Folder => folder;

    public string Local => $"Host={folder};Username=growr;Database=growr";

    public Task StartAsync() => RunAsync($"""pg_ctl -l log -o "-h {machine.Address} -k $PWD" start""");

    /// <param name="mode">"fast" as an administrator does it, or "immediate" as in a crash.</param>
    public Task StopAsync(string mode) => RunAsync($"[ ! -e data/postmaster.pid ] || pg_ctl -m {mode} stop");

    /// <summary>Signals all its processes. Sessions may end in between.</summary>
    public Task SignalAsync(string signal) => RunAsync($"""
        [ -e data/postmaster.pid ] || exit 0
        server=$(head -n 1 data/postmaster.pid)
        kill -{signal} $server
        for child in $(ps -o pid= --ppid $server); do kill -{signal} $child || [ ! -d /proc/$child ]; done
        """);

    /// <summary>Kills all its processes, and removes what a machine forgets when it boots.</summary>
    public Task KillAsync() => RunAsync("""
        server=$(head -n 1 data/postmaster.pid)
        kill -STOP $server
        for one in $(ps -o pid= --ppid $server) $server; do kill -KILL $one || [ ! -d /proc/$one ]; done
        ipcrm -m $(awk 'NR == 7 { print $2 }' data/postmaster.pid)
        rm data/postmaster.pid .s.PGSQL.*
        """);

    /// <summary>Returns when new sessions have the setting. The others have been signalled by then.</summary>
    public async Task SetAsync(string name, string value)
    {
        await ValueAsync<object>($"ALTER SYSTEM SET {name} = '{value}'");
        await ValueAsync<bool>("SELECT pg_reload_conf()");
        await Wait.UntilAsync($"{name} is '{value}' on {machine.Address}", async () =>
        {
            NpgsqlConnection.ClearAllPools();
            return await ValueAsync<string>($"SHOW {name}") == value;
        });
    }

    /// <returns>The last <see cref="Stopwatch"/> timestamp at which it was known to take no writes.</returns>
    public async Task<long> PromoteAsync()
    {
        var readOnly = Stopwatch.GetTimestamp();
        await ValueAsync<bool>("SELECT pg_promote(wait => false)");
        await Wait.UntilAsync($"{machine.Address} is promoted", async () =>
        {
            var asked = Stopwatch.GetTimestamp();
            if (!await ValueAsync<bool>("SELECT pg_is_in_recovery()"))
                return true;
            readOnly = asked;
            return false;
        });
        return readOnly;
    }

    /// <summary>Throws its data away, and starts as a standby from a new base backup.</summary>
    public async Task FollowAsync(PostgresServer primary)
    {
        await StopAsync("immediate");
        await RunAsync($"""
            rm -rf data
            pg_basebackup -h {primary.Machine.Address} -D data --checkpoint=fast --write-recovery-conf --no-sync \
              --no-manifest
            """);
        await StartAsync();
    }

    public async Task<List<T>> RowsAsync<T>(string sql, Func<IDataRecord, T> read)
    {
        await using var connection = new NpgsqlConnection(Local);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection) { CommandTimeout = 600 };
        await using var rows = await command.ExecuteReaderAsync();
        return [.. rows.Cast<IDataRecord>().Select(read)];
    }

    public async Task<T?> ValueAsync<T>(string sql) => (await RowsAsync(sql, row => (T)row[0])).FirstOrDefault();

    /// <summary>Runs a script on its machine and in its folder, as the owner of its files.</summary>
    public async Task RunAsync(string script)
    {
        const string begin = """
            cd "$0"
            export PATH="$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH" PGDATA="$0/data" PGHOST="$0" PGUSER=growr
            export HOME="$0"
            """;
        await Shell.RunAsync([
            .. machine.Enter, "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups",
            "sh", "-ec", $"{begin}\n{script}", folder]);
        NpgsqlConnection.ClearAllPools();
    }
}
