using System.Security.Authentication;
using System.Security.Cryptography;
using Npgsql;
using static Npgsql.PostgresErrorCodes;

namespace Growr.Node.Running;

/// <summary>
/// Why PostgreSQL cannot be used, and what to do. The server's own words are left out: they may repeat a password.
/// </summary>
internal static class DatabaseAdvice
{
    public static string Of(NpgsqlException fault) =>
        CausesOf(fault).Select(Known).FirstOrDefault(advice => advice is not null) is { } known
            ? $"The database cannot be used: {known}"
            : "The database cannot be used ("
                + (fault is PostgresException refused ? $"PostgreSQL says {refused.SqlState}" : "it cannot be reached")
                + "). Check that it runs, that it exists, and that this node may use it.";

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
