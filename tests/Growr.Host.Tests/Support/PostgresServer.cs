using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using Npgsql;

namespace Growr.Host.Tests.Support;

/// <summary>A PostgreSQL of its own on a free port of loopback, run as somebody who is not root. It goes with the tests, also when they are killed: then its shell reads the end.</summary>
public sealed class PostgresServer : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly SemaphoreSlim _turn = new(1);
    private DirectoryInfo? _folder;
    private readonly Channel<string> _said = Channel.CreateUnbounded<string>();
    private Process? _shell;
    private int _port;
    private int _databases;
    private int? _primaryPort;

    /// <summary>Whether what it answered outlives the power; tests do not wait for that.</summary>
    public bool IsDurable { get; init; }

    /// <summary>Where its socket is, by which it is reached on this machine without a network.</summary>
    public string SocketFolder => _folder!.FullName;

    public int Port => _port;

    /// <summary>The connection string of a new, empty database. Starts the server when it is asked for the first time.</summary>
    public async Task<string> NewDatabaseAsync()
    {
        RequiresAttribute.Check(Need.PostgreSql);
        await _turn.WaitAsync();
        try
        {
            if (_shell is null) await StartAsync();
            var name = string.Create(CultureInfo.InvariantCulture, $"growr{++_databases}");
            await using var connection = new NpgsqlConnection(To("postgres"));
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand($"CREATE DATABASE {name}", connection);
            await command.ExecuteNonQueryAsync();
            return To(name);
        }
        finally { _turn.Release(); }
    }

    /// <summary>Holds the locks that a backup holds, until the connection is closed.</summary>
    public static async Task<NpgsqlConnection> ReadAllTablesAsync(string database)
    {
        var backup = new NpgsqlConnection($"{database};Pooling=False");
        await backup.OpenAsync();
        await using var held = new NpgsqlCommand("""
            BEGIN;
            DO $$ BEGIN EXECUTE (
                SELECT format('LOCK TABLE %s IN ACCESS SHARE MODE', string_agg(quote_ident(relname), ', '))
                FROM pg_class WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace);
            END $$
            """, backup);
        await held.ExecuteNonQueryAsync();
        return backup;
    }

    /// <summary>Ends the server as an administrator does who restarts it: all connections are cut.</summary>
    public async Task StopAsync()
    {
        await _shell!.StandardInput.WriteLineAsync("stop");
        await SaysAsync("database system is shut down");
    }

    /// <summary>Ends the server as a crash does.</summary>
    public async Task KillAsync()
    {
        await _shell!.StandardInput.WriteLineAsync("kill");
        await SaysAsync("has ended");
    }

    /// <summary>Starts a server that follows this one. Commits wait for it once that is set here.</summary>
    public async Task<PostgresServer> NewStandbyAsync()
    {
        var standby = new PostgresServer { _primaryPort = _port };
        try
        {
            await standby.StartAsync();
            return standby;
        }
        catch
        {
            await standby.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs statements one by one as the superuser, and returns the first value of the last.</summary>
    public async Task<object?> RunAsync(params string[] statements)
    {
        await using var connection = new NpgsqlConnection($"{To("postgres")};Pooling=false");
        await connection.OpenAsync();
        object? last = null;
        foreach (var statement in statements)
        {
            await using var command = new NpgsqlCommand(statement, connection);
            last = await command.ExecuteScalarAsync();
        }
        return last;
    }

    /// <summary>Changes a setting of the running server, and waits until new sessions have it.</summary>
    public async Task SetAsync(string name, string value)
    {
        await RunAsync($"ALTER SYSTEM SET {name} = '{value}'", "SELECT pg_reload_conf()");
        await Wait.UntilAsync(async () => value.Equals(await RunAsync($"SHOW {name}")));
    }

    /// <summary>Starts it again, at the same place and with the same databases.</summary>
    public async Task ContinueAsync()
    {
        await _shell!.StandardInput.WriteLineAsync("start");
        await SaysAsync(Ready);
    }

    public async ValueTask DisposeAsync()
    {
        if (_shell is not null)
        {
            _shell.StandardInput.Close();
            using var deadline = new CancellationTokenSource(Patience);
            await _shell.WaitForExitAsync(deadline.Token);
            _shell.Dispose();
        }
        _folder?.Delete(recursive: true);
        _turn.Dispose();
    }

    // A node is not ready with fsync = off, so the server's calls are made to do nothing instead.
    private string Wrapper => IsDurable ? "env" : "eatmydata";

    private string To(string database) => $"Host=127.0.0.1;Port={_port};Username=growr;Database={database}";

    private async Task StartAsync()
    {
        _folder = Directory.CreateTempSubdirectory("growr-postgres-");
        _port = FreePort.Find();
        string[] arguments = [Programs, _folder.FullName, $"{_port}", Wrapper, $"{_primaryPort}"];
        _shell = Process.Start(new ProcessStartInfo("sh", ["-c", Script, "sh", .. arguments])
        {
            RedirectStandardInput = true, RedirectStandardError = true, WorkingDirectory = "/",
        })!;
        _shell.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is { } text) _said.Writer.TryWrite(text);
            else _said.Writer.TryComplete();
        };
        _shell.BeginErrorReadLine();
        await SaysAsync(Ready);
    }

    private async Task SaysAsync(string text)
    {
        var said = new List<string>();
        using var deadline = new CancellationTokenSource(Patience);
        try { while (!(said.LastOrDefault() ?? "").Contains(text, StringComparison.Ordinal)) said.Add(await _said.Reader.ReadAsync(deadline.Token)); }
        catch (Exception end) when (end is ChannelClosedException or OperationCanceledException)
        {
            throw new InvalidOperationException($"PostgreSQL did not say \"{text}\": {string.Join('\n', said)}", end);
        }
    }

    private const string Ready = "database system is ready to accept";

    internal static string Programs => Directory.Exists("/usr/lib/postgresql")
        ? Directory.GetDirectories("/usr/lib/postgresql").Order(StringComparer.Ordinal).Last() + "/bin"
        : throw new InvalidOperationException("PostgreSQL is needed; tests/setup installs it.");

    // The server ends when this shell's input does.
    private const string Script = """
        as=""
        if [ "$(id -u)" = 0 ]; then as="setpriv --reuid=postgres --regid=postgres --clear-groups"; chown postgres "$2"; chmod o+x "${2%/*}"; fi
        if [ -n "$5" ]; then $as "$1/pg_basebackup" -D "$2/data" -h 127.0.0.1 -p "$5" -U growr -R -N -c fast || exit 1
        else $as "$1/initdb" -D "$2/data" -U growr -A trust --no-sync -E UTF8 --locale=C >/dev/null || exit 1; fi
        start() { $as $4 "$1/postgres" -D "$2/data" -p "$3" -k "$2" -c listen_addresses=127.0.0.1 \
          -c max_connections=800 -c shared_preload_libraries=pg_stat_statements </dev/null & }
        start "$@"
        while read -r word; do
          if [ "$word" = start ]; then start "$@"
          elif [ "$word" = kill ]; then kill -QUIT $!; wait $!; echo "has ended" >&2
          else kill -INT $!; wait $!; fi
        done
        kill -QUIT $!
        wait $!
        """;
}
