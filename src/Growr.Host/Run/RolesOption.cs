using System.CommandLine;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary><c>--roles</c>: what a member does.</summary>
internal static class RolesOption
{
    public static Option<string?> Make() =>
        new("--roles")
        {
            Description = "With --cluster: what this member does, with commas: tenants (organizations live on it), "
                + "gateway (takes requests of clients), swarm (keeps all books, and serves them to peers). By default "
                + "all three.",
            HelpName = "LIST",
        };

    /// <exception cref="UserError">The list is empty, or contains something else than roles.</exception>
    public static IReadOnlyList<string> Parse(string? list)
    {
        if (list is null)
            return MemberRoles.All;
        var named = list.Split(',', StringSplitOptions.TrimEntries);
        return named.Except(MemberRoles.All).FirstOrDefault() is { } unknown
            ? throw new UserError(
                $"\"{Printable.Text(unknown)}\" is not a role. Name one or more of tenants, gateway and swarm with "
                    + "commas between them, such as --roles tenants,swarm.",
                UserError.Usage
            )
            : [.. MemberRoles.All.Intersect(named)];
    }
}
