using System.Data.Common;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>What the database knows of a cluster.</summary>
/// <param name="Members">By name.</param>
internal sealed record ClusterStatus(IReadOnlyList<ClusterStatus.Member> Members)
{
    public const string NoHomes =
        "No running member has the role tenants, so no organization can work. Start one with --roles tenants, or "
        + "without --roles.";

    /// <param name="Name">Of the member.</param>
    /// <param name="Address">Where the others reach it.</param>
    /// <param name="IsRunning">Whether its process is there.</param>
    /// <param name="Release">Of its program.</param>
    /// <param name="Roles">What it does.</param>
    /// <param name="Since">When it joined.</param>
    /// <param name="Seen">When it last told how it is.</param>
    /// <param name="Homes">Slots whose organizations live there; there are 64 in all.</param>
    /// <param name="Unreachable">Members that it does not reach.</param>
    public sealed record Member(
        string Name,
        string Address,
        bool IsRunning,
        string Release,
        IReadOnlyList<string> Roles,
        DateTimeOffset Since,
        DateTimeOffset Seen,
        IReadOnlyList<int> Homes,
        IReadOnlyList<string> Unreachable
    );

    public static ClusterStatus Read(DbConnection connection)
    {
        var hasHomes = connection.Has("growr_home");
        var homes = hasHomes
            ? connection.Rows("SELECT member, slot FROM growr_home ORDER BY slot", row => (row.GetString(0), row.GetInt32(1)))
            : [];
        return Of(MemberRows.Read(connection), homes.ToLookup(home => home.Item1, home => home.Item2));
    }

    public static ClusterStatus Of(IReadOnlyList<MemberRow> rows, ILookup<string, int> homes)
    {
        var names = rows.ToLookup(row => row.Address, row => row.Name);
        return new(
            [
                .. rows.Select(row => new Member(
                    row.Name,
                    row.Address,
                    row.IsRunning,
                    $"{row.Release}",
                    row.Roles,
                    row.Since,
                    row.Seen,
                    [.. homes[row.Name]],
                    row.IsRunning ? [.. row.Unreachable.Select(address => names[address].FirstOrDefault(address))] : []
                )),
            ]
        );
    }
}
