using System.Security.Authentication;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Microsoft.Data.Sqlite;
using Npgsql;
using static Npgsql.PostgresErrorCodes;

namespace Growr.Node.Running;

/// <summary>
/// Why PostgreSQL cannot be used, and what to do. The server's own words are left out: they may repeat a password.
/// </summary>
internal static class DatabaseAdvice
{
    /// <returns>Null unless the disk has refused a file of SQLite.</returns>
    public static string? OfDisk(Exception? fault) => fault switch
    {
        null => null,
        SqliteException { SqliteErrorCode: SQLitePCL.raw.SQLITE_FULL or SQLitePCL.raw.SQLITE_IOERR } =>
            $"The disk of the data folder is full or failing ({fault.Message.TrimEnd('.')}). Free space on it or "
            + "repair it, then try again.",
        _ => OfDisk(fault.InnerException),
    };

    public const string AcceptCommand = "growr database accept-loss";

    public static string Of(NpgsqlException fault) =>
        fault is NoPrimaryException none && OfHosts(none.Report) is { } hosts ? hosts
        : KnownIn(fault) is { } known
            ? $"The database cannot be used: {known}"
            : "The database cannot be used ("
                + (fault is PostgresException refused ? $"PostgreSQL says {refused.SqlState}" : "it cannot be reached")
                + "). Check that it runs, that it exists, and that this node may use it.";

    public static string OfLoss(string? host) =>
        $"The database at {host} lacks changes that this process has stored, so the process stops. Stop that server "
        + "and bring back the former primary, or restore the newest backup. To give those changes up, run "
        + $"{AcceptCommand}, and start again.";

    /// <summary>What is wrong with the hosts; null if nothing is, or nothing is known yet.</summary>
    public static string? OfHosts(ServerReport report)
    {
        if (report.WentBack) return OfLoss(report.Best?.Sight.Host.Name);
        var isUsable = report.InUse is not null || report.Best is not null;
        var lines = report.Hosts.Select(host => LineOf(host, isUsable)).OfType<string>().ToList();
        if (lines is []) return null;
        return string.Join(' ', isUsable ? lines : ["The database cannot be used.", .. lines, StepOf(report)]);
    }

    private static string? LineOf(HostReport host, bool isUsable)
    {
        var name = host.Sight.Host.Name;
        return host.State switch
        {
            HostState.Unanswered when host.Sight.Fault is { } fault =>
                KnownIn(fault) is { } known ? $"At {name}, {known}" : $"{name} does not answer.",
            HostState.Standby when !isUsable => $"{name} is a standby.",
            HostState.ReadOnly => $"{name} is read-only.",
            HostState.FormerPrimary when !isUsable => $"{name} is a former primary, which lacks the later changes.",
            HostState.FormerPrimary =>
                $"{name} is a former primary, and is not used. Stop it, and rebuild it as a standby.",
            HostState.Rival when !isUsable => $"{name} is a primary.",
            HostState.Rival => $"{name} is a second primary, and is not used. Stop it.",
            HostState.OtherInstallation =>
                $"{name} belongs to another installation, and is not used. Check Host in the connection string.",
            _ => null,
        };
    }

    private static string StepOf(ServerReport report)
    {
        var states = report.Hosts.Select(host => host.State).ToList();
        var hasStandby = states.Contains(HostState.Standby);
        return states.Contains(HostState.Rival)
            ? "Neither is a successor of the other. Stop the wrong one, or take it out of the connection string."
            : states.Contains(HostState.FormerPrimary) || states.Contains(HostState.OtherInstallation) && !hasStandby
            ? $"Start the latest primary. If it is lost for good, stop this process, and run {AcceptCommand}."
            : hasStandby ? "Start the primary, or promote a standby."
            : "Check that the primary runs, and that this node may use it.";
    }

    private static string? KnownIn(NpgsqlException fault) =>
        CausesOf(fault).Select(Known).FirstOrDefault(advice => advice is not null);

    // With several hosts there is a cause for each.
    private static IEnumerable<Exception> CausesOf(Exception? fault) => fault switch
    {
        null => [],
        AggregateException all => all.InnerExceptions.SelectMany(CausesOf),
        _ => CausesOf(fault.InnerException).Append(fault),
    };

    private static string? Known(Exception cause) => cause switch
    {
        PostgresException { SqlState: InvalidPassword } =>
            "the password is wrong. Check Username and Password in the connection string.",
        PostgresException { SqlState: InvalidAuthorizationSpecification } =>
            "the server does not let this user in. Check Username, and the server's pg_hba.conf.",
        PostgresException { SqlState: InvalidCatalogName } =>
            "the server has no database of this name. Create it, or correct Database in the connection string.",
        PostgresException { SqlState: InsufficientPrivilege } =>
            "this user may not create or use its tables. Make the user the owner of the database.",
        PostgresException { SqlState: ReadOnlySqlTransaction } =>
            "the server only reads, as a standby does. Name the primary too, as in Host=a:5432,b:5432.",
        PostgresException { SqlState: TooManyConnections } =>
            "the server has no connection left. Raise its max_connections.",
        PostgresException => null,
        FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException or CryptographicException =>
            "a certificate's file cannot be read. Check Root Certificate in the connection string.",
        AuthenticationException => "the server's certificate is not trusted. Name its authority with Root "
            + "Certificate=FILE, and write Host as the certificate does.",
        // Npgsql has neither a type nor a code for these.
        _ when Says(cause, "No password has been provided") =>
            "the server wants a password. Add Password to the connection string, in its environment variable.",
        _ when Says(cause, "SSL connection requested") => "the server does not speak TLS. Set ssl = on there.",
        _ when Says(cause, "No suitable host") => "all of its hosts are standbys. Promote one, or add the primary.",
        _ => null,
    };

    private static bool Says(Exception cause, string words) =>
        cause.Message.StartsWith(words, StringComparison.Ordinal);
}
