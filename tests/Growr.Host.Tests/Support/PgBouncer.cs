using System.Diagnostics;
using System.Globalization;
using Npgsql;

namespace Growr.Host.Tests.Support;

/// <summary>
/// Debian's PgBouncer before a database, on a free port of loopback. It ends with the tests, also when they are killed:
/// then its shell reads the end.
/// </summary>
public sealed class PgBouncer : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-pgbouncer-");
    private readonly Process _shell;

    private PgBouncer(NpgsqlConnectionStringBuilder database, string mode)
    {
        var port = FreePort.Find();
        File.WriteAllText(
            Path.Combine(_folder.FullName, "pgbouncer.ini"),
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                [databases]
                * = host=127.0.0.1 port={database.Port} user=growr
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = {port}
                unix_socket_dir =
                auth_type = any
                pool_mode = {mode}
                default_pool_size = 50
                """
            )
        );
        Database = new NpgsqlConnectionStringBuilder(database.ConnectionString) { Port = port }.ConnectionString;
        _shell = Process.Start(
            new ProcessStartInfo("sh", ["-c", Script, "sh", _folder.FullName])
            {
                RedirectStandardInput = true,
                RedirectStandardError = true,
                WorkingDirectory = "/",
            }
        )!;
    }

    /// <summary>The connection string of the same database, through the pool.</summary>
    public string Database { get; }

    /// <param name="database">Connection string.</param>
    /// <param name="mode">PgBouncer's pool_mode.</param>
    public static async Task<PgBouncer> StartAsync(string database, string mode)
    {
        var pool = new PgBouncer(new NpgsqlConnectionStringBuilder(database), mode);
        using var deadline = new CancellationTokenSource(Patience);
        while (await pool._shell.StandardError.ReadLineAsync(deadline.Token) is { } line)
        {
            if (!line.Contains("process up", StringComparison.Ordinal))
                continue;
            _ = pool._shell.StandardError.ReadToEndAsync(CancellationToken.None);
            return pool;
        }
        throw new InvalidOperationException("PgBouncer did not start; tests/setup installs it.");
    }

    public async ValueTask DisposeAsync()
    {
        _shell.StandardInput.Close();
        using var deadline = new CancellationTokenSource(Patience);
        await _shell.WaitForExitAsync(deadline.Token);
        _shell.Dispose();
        _folder.Delete(recursive: true);
    }

    // The pool ends when this shell's input does. It does not run as root.
    private const string Script = """
        as=""
        if [ "$(id -u)" = 0 ]; then as="setpriv --reuid=postgres --regid=postgres --clear-groups"; chown -R postgres "$1"; fi
        PATH="$PATH:/usr/sbin" $as pgbouncer "$1/pgbouncer.ini" </dev/null &
        read -r _
        kill -TERM $!
        wait $!
        """;
}
