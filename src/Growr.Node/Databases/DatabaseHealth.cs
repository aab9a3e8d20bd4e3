using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Node.Running;

namespace Growr.Node.Databases;

/// <summary>A PostgreSQL database as one process sees it.</summary>
internal sealed record DatabaseHealth
{
    /// <summary>True for a separate database with people's keys.</summary>
    public required bool IsOfKeys { get; init; }

    /// <summary>Host and port of the server in use; null while none answers.</summary>
    public string? Server { get; init; }

    /// <summary>Its standbys: the hosts that answer as one, or else the names of those that it reports.</summary>
    public required ImmutableArray<string> Standbys { get; init; }

    /// <summary>Whether a standby is expected, and none confirms commits.</summary>
    public required bool LacksStandby { get; init; }

    /// <summary>How many of the hosts take writes. More than one is a danger.</summary>
    public required int Primaries { get; init; }

    /// <summary>What is wrong with the hosts and what to do, in English; null if nothing is.</summary>
    public string? Problem { get; init; }

    public static DatabaseHealth Of(ServerReport report, bool awaitsStandby, bool isOfKeys)
    {
        var standby = report.InUse?.Standby;
        var hosts = report.Hosts.Where(host => host.State == HostState.Standby).Select(host => host.Sight.Host.Name)
            .ToImmutableArray();
        var server = standby is null ? null : report.HostInUse?.Name;
        var standbyProblem = standby switch
        {
            { Impostors: [var client, ..] } =>
                $"{client} is not a standby, but can confirm the commits of {server}, so a failover can lose data. "
                + "Name only standbys in synchronous_standby_names there, and leave out the star.",
            { IsSynchronous: true } when awaitsStandby || standby.Names.IsEmpty =>
                $"No standby confirms the commits of {server}, so nothing can be stored. Start or repair the standby.",
            { IsSynchronous: false } when report.Hosts.Length > 1 =>
                $"{server} waits for no standby, so a failover can lose data. Set synchronous_standby_names there.",
            _ => null,
        };
        var settings = (report.InUse?.UnsafeSettings ?? []).Select(setting =>
            $"{server} can lose data that it has confirmed. Set {setting.Name} = {setting.SafeValue} there.");
        var problems = new[] { DatabaseAdvice.OfHosts(report), standbyProblem }.OfType<string>().Concat(settings)
            .ToList();
        return new DatabaseHealth
        {
            IsOfKeys = isOfKeys,
            Server = server,
            Standbys = hosts.IsEmpty ? standby?.Names ?? [] : hosts,
            LacksStandby = standbyProblem is not null,
            Primaries = report.Primaries,
            Problem = problems is [] ? null : string.Join(' ', problems),
        };
    }
}
