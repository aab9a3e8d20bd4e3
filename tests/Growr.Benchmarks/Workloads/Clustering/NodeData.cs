using Growr.Actors.Common;
using Growr.Actors.Feeds;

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
}
