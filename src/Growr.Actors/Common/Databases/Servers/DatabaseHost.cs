using Npgsql;

namespace Growr.Actors.Common;

/// <summary>One of the hosts in a connection string.</summary>
/// <param name="Name">As operators read it, such as <c>10.0.0.9:5432</c>.</param>
/// <param name="ConnectionString">Leads to this host alone.</param>
public sealed record DatabaseHost(string Name, string ConnectionString)
{
    public static IEnumerable<DatabaseHost> In(string connectionString)
    {
        var all = new NpgsqlConnectionStringBuilder(connectionString);
        var hosts = (all.Host ?? "").Split(',', StringSplitOptions.TrimEntries);
        // Whoever asks for a standby, as a backup may, leaves the choice to the driver.
        if (hosts.Length > 1 && all.TargetSessionAttributes is not (null or "primary" or "read-write"))
            return [new(all.Host!, connectionString)];
        all.Remove("Target Session Attributes");
        return hosts.Distinct().Select(host => Of(host, new NpgsqlConnectionStringBuilder(all.ConnectionString)));
    }

    /// <summary>Leaves out the password.</summary>
    public override string ToString() => Name;

    private static DatabaseHost Of(string host, NpgsqlConnectionStringBuilder one)
    {
        one.Host = host;
        var hasPort = host.StartsWith('[') ? !host.EndsWith(']') : host.Count(letter => letter == ':') == 1;
        var name = hasPort ? host
            : host.Contains(':') && !host.StartsWith('[') ? $"[{host}]:{one.Port}"
            : $"{host}:{one.Port}";
        return new(name, one.ConnectionString);
    }
}
