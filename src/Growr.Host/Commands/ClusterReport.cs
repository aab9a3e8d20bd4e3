using System.Globalization;
using Growr.Actors.Common;
using Growr.Host.Cli;
using Growr.Node.Clustering;

namespace Growr.Host.Commands;

/// <summary>Prints what the database knows of a cluster.</summary>
internal static class ClusterReport
{
    public static void Print(this ClusterStatus status, Output print)
    {
        if (print.IsJson)
            print.Json(status);
        print.Table(
            "Members",
            ["name", "address", "roles", "release", "state", "since", ">homes", "does not reach"],
            status.Members.Select(member => (string[])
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
        var running = status.Members.Where(member => member.IsRunning).SelectMany(one => one.Roles).ToList();
        if (running.Count > 0 && !running.Contains(MemberRoles.Tenants))
            print.Say(ClusterStatus.NoHomes);
        if (running.Count > 0 && !running.Contains(MemberRoles.Gateway))
            print.Say("No running member has the role gateway, so no client is served. Start one with that role.");
    }

    private static string Time(DateTimeOffset at) => at.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}
