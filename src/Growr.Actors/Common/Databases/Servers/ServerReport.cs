using System.Collections.Immutable;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>What the hosts of a database are at one moment.</summary>
public sealed record ServerReport(ImmutableArray<HostReport> Hosts)
{
    /// <summary>The history that was used before.</summary>
    public ServerHistory? Known { get; init; }

    /// <summary>Where the process's connections go; null while they go nowhere.</summary>
    public DatabaseHost? HostInUse { get; init; }

    /// <summary>Whether the process has given the database up, because it lacks what the process has stored.</summary>
    public bool WentBack { get; init; }

    /// <summary>The server in use; null if there is none, or it has missed the last look.</summary>
    public ServerFacts? InUse => Hosts.FirstOrDefault(host => host.Sight.Host == HostInUse)?.Sight.Facts;

    /// <summary>The primary with the latest history; null if there is none, or more than one.</summary>
    public HostReport? Best => Hosts.FirstOrDefault(host => host.State is HostState.Primary or HostState.WentBack);

    /// <summary>How many different servers of this installation take writes.</summary>
    public int Primaries => Hosts.Where(host => host.State != HostState.OtherInstallation)
        .Select(host => host.Sight.Facts).Where(facts => facts?.IsWritable == true).DistinctBy(facts => facts!.Run)
        .Count();

    /// <summary>Whether a server that is in use must be left.</summary>
    public bool Ends(DatabaseHost host, ServerFacts used)
    {
        var own = Hosts.First(one => one.Sight.Host == host);
        return own.Sight.Facts is { } facts
            ? facts.Run != used.Run || facts.History != used.History || own.State != HostState.Primary
            : own.Sight.IsGone || Best?.Sight.Facts?.History.Follows(used.History) == true;
    }
}

public sealed record HostReport(HostSight Sight, HostState State);

public enum HostState
{
    /// <summary>It has failed, or has not been looked at yet.</summary>
    Unanswered,

    /// <summary>The one to use.</summary>
    Primary,

    Standby,

    /// <summary>It is not a standby, but it takes no writes.</summary>
    ReadOnly,

    /// <summary>It takes writes, although another server has been promoted in its place.</summary>
    FormerPrimary,

    /// <summary>Another server takes writes too, and neither is the later one.</summary>
    Rival,

    OtherInstallation,

    /// <summary>It is the latest primary, but it lacks something that this process has stored.</summary>
    WentBack,
}

/// <summary>None of the hosts can be used at the moment.</summary>
public sealed class NoPrimaryException(ServerReport report) : NpgsqlException("No host of the database can be used.")
{
    public ServerReport Report => report;
}
