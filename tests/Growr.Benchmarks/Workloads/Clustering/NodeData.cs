using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Npgsql;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>A data folder and the connection string of its database.</summary>
internal sealed record NodeData(string Folder, string Database)
{
    public string KeyFile => Path.Combine(Folder, KeyStore.FileName);

    public static string Member(int number) => $"member-{number}";

    /// <summary>The name of the member on which an organization lives.</summary>
    public string HomeOf(TenantId tenant) => Site.Rows(
        Database,
        $"SELECT member FROM growr_home WHERE slot = {EntityExtractor.ShardOf(tenant)}",
        row => row.GetString(0)).Single();

    public string SlotsByMember() => string.Join(", ", Site.Rows(
        Database,
        "SELECT member, count(*) FROM growr_home GROUP BY member ORDER BY member",
        row => $"{row.GetString(0)} has {row.GetInt64(1)}"));

    /// <summary>The same data, reached as a new user of the database.</summary>
    public NodeData WithNewRole(string role)
    {
        Site.Rows(Database, $"CREATE ROLE {role} SUPERUSER LOGIN", _ => 0);
        var own = new NpgsqlConnectionStringBuilder(Database) { Username = role };
        return this with { Database = own.ConnectionString };
    }
}
