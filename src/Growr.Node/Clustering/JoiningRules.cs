using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>Who may not join, and what to do then.</summary>
internal static class JoiningRules
{
    /// <summary>The dates of payments and the ends of sessions depend on it.</summary>
    /// <exception cref="UserError">The clocks are too far apart.</exception>
    public static void RequireClock(DateTimeOffset here, DateTimeOffset database)
    {
        var ahead = here - database;
        var minutes = Math.Round(ahead.Duration().TotalMinutes);
        if (ahead.Duration() > ClockOffMax)
            throw new UserError(
                $"The clock of this machine is {(minutes > 1 ? $"{minutes} minutes" : "over a minute")} "
                    + $"{(ahead > TimeSpan.Zero ? "ahead of" : "behind")} that of the database. Set both by a time "
                    + "server, then start this member again."
            );
    }

    /// <summary>Members work together only if their releases store the same data.</summary>
    /// <exception cref="UserError">A running member has another release.</exception>
    public static void RequireRelease(Version own, IEnumerable<MemberRow> others)
    {
        var format = Releases.FormatOf(own);
        var other = others.FirstOrDefault(member => member.IsRunning && Releases.FormatOf(member.Release) != format);
        if (other is null)
            return;
        throw new UserError($"This is release {own}, and the member {other.Name} runs {other.Release}. "
            + (other.Release > own
                ? $"Install {other.Release} here, then start this member again."
                : $"Stop all members, then start them with {own}."));
    }

    public static UserError NameTaken(string name) =>
        new(
            $"The member {name} is running already. Stop it first, or give this one another name, such as --member "
                + $"{name}-2. If its computer lost power, try again in half a minute."
        );

    public static UserError TooLate() =>
        new("Another member has been joining for two minutes. Look whether it hangs, then start this one again.");

    public static UserError Silent(IEnumerable<MemberRow> running) =>
        new(
            $"This member cannot reach {string.Join(", ", running.Select(member => $"{member.Name} ({member.Address})"))}. "
                + "Check that connections in both directions are let through, and that all members have certificates of "
                + "one authority."
        );

    private static readonly TimeSpan ClockOffMax = TimeSpan.FromMinutes(1);
}
