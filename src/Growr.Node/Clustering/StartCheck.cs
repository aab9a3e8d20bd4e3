using System.Data.Common;
using System.Diagnostics;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Node.Clustering;

/// <summary>Checks a member's clock, key, name, release and seeds before it writes anything.</summary>
/// <param name="database">Connection string of the cluster's.</param>
/// <param name="clock">Of this machine.</param>
/// <param name="warn">Hears of seeds that the member can do without, and of options that differ.</param>
internal sealed class StartCheck(string database, TimeProvider clock, Action<string> warn)
{
    /// <summary>How long the seeds of a new cluster are waited for: they may be starting, too.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(30);

    /// <exception cref="UserError">The member must not start.</exception>
    public async Task RequireAsync(MemberSettings member, CancellationToken stop)
    {
        try
        {
            await using var connection = await new PostgresDatabase(database, DatabaseOptions.Unpooled).OpenAsync(stop);
            var there = connection.Rows("SELECT clock_timestamp()", row => row.GetDateTime(0))[0];
            JoiningRules.RequireClock(clock.GetUtcNow(), new DateTimeOffset(there, TimeSpan.Zero));
            RequireKey(connection, member);
            await RequireNameAsync(connection, member, stop);
            JoiningRules.RequireRelease(member.Release, MembersOf(connection));
            await RequireSeedsAsync(connection, member, stop);
            // No refusal: an option is changed on one member after the other.
            foreach (var (option, value) in member.Common)
                if (MemberRows.IsOtherShown(connection, option, value))
                    warn($"A running member has another {option}. Give all members the same, or payouts and text "
                        + "messages depend on where an organization lives.");
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
    }

    private static void RequireKey(DbConnection connection, MemberSettings member)
    {
        if (!connection.Has("growr_node"))
            return;
        using var keys = KeyStore.OpenFile(member.KeyFile);
        DatabaseClaim.RequireKey(connection, keys.Writer("identity").KeyPair.PublicKey.ToHex(), isMember: true);
    }

    // Joining takes the name for good, and decides between two members that start at the same moment.
    private static async Task RequireNameAsync(DbConnection connection, MemberSettings own, CancellationToken stop)
    {
        for (var began = Stopwatch.GetTimestamp(); IsTaken(); await Task.Delay(BetweenLooks, stop))
            if (Stopwatch.GetElapsedTime(began) > ClusterMember.NameTime)
                throw JoiningRules.NameTaken(own.Name);

        bool IsTaken() => MembersOf(connection).Any(other => other.Name == own.Name && other.IsRunning);
    }

    // A member with seeds expects a cluster, unless it is one of them. On a wrong database it would begin a second one.
    private async Task RequireSeedsAsync(DbConnection connection, MemberSettings member, CancellationToken stop)
    {
        var seeds = member.Seeds.Select(Place).ToHashSet();
        var mayBegin = seeds.Count == 0 || seeds.Remove(Place(member.Address));
        for (var began = Stopwatch.GetTimestamp(); !mayBegin && Members() is []; await Task.Delay(BetweenLooks, stop))
            if (Stopwatch.GetElapsedTime(began) > Patience)
                throw new UserError(
                    $"No member of this database answers at {string.Join(", ", seeds)}. Start that member first, "
                        + "check --seed and --database, or leave out --seed to begin a new cluster."
                );
        seeds.ExceptWith(Members().Where(one => one.IsRunning).Select(one => one.Address));
        if (seeds.Count > 0)
            warn(
                $"No member of this database answers at {string.Join(", ", seeds)}, so this one starts without. "
                    + "Start the member there, or correct --seed."
            );

        List<MemberRow> Members() => MembersOf(connection);
    }

    private static List<MemberRow> MembersOf(DbConnection connection) =>
        MemberRows.HasTable(connection) ? MemberRows.Read(connection) : [];

    private static string Place(DnsEndPoint at) =>
        $"{(at.Host.Contains(':') ? $"[{at.Host}]" : at.Host)}:{at.Port}".ToLowerInvariant();

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(200);
}
