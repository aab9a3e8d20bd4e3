using System.Data.Common;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Host.Cli;

namespace Growr.Host.Clustering;

/// <summary>What the database knows of a cluster.</summary>
/// <param name="Members">By name.</param>
internal sealed record ClusterStatus(IReadOnlyList<ClusterStatus.Member> Members)
{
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

    public void Print(Output print)
    {
        if (print.IsJson)
            print.Json(this);
        print.Table(
            "Members",
            ["name", "address", "roles", "release", "state", "since", ">homes", "does not reach"],
            Members.Select(member => (string[])
                [
                    member.Name,
                    member.Address,
                    string.Join(',', member.Roles),
                    member.Release,
                    member.IsRunning ? "running" : "not running",
                    Time(member.IsRunning ? member.Since : member.Seen),
                    member.Homes.Count.ToString(CultureInfo.InvariantCulture),
                    string.Join(", ", member.Unreachable),
                ]
            ),
            widthMin: 240 // names and addresses stay in one piece
        );
        var running = Members.Where(member => member.IsRunning).SelectMany(member => member.Roles).ToList();
        if (running.Count > 0 && !running.Contains(MemberRoles.Tenants))
            print.Say(RolesOption.NoHomes);
        if (running.Count > 0 && !running.Contains(MemberRoles.Gateway))
            print.Say("No running member has the role gateway, so no client is served. Start one with that role.");
    }

    private static string Time(DateTimeOffset at) => at.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
