using Akka.Actor;
using Akka.DependencyInjection;
using Akka.Event;
using Akka.Hosting.Logging;
using Akka.Remote;
using Microsoft.Extensions.Logging;
using Level = Microsoft.Extensions.Logging.LogLevel;

namespace Growr.Node.Telemetry;

/// <summary>Passes our actors' warnings and errors on to the node's log, and of Akka's own only the errors.</summary>
internal sealed class ActorLog : LoggerFactoryLogger
{
    private ILogger Target => field ??= DependencyResolver.For(Context.System).Resolver.GetService<ILogger<ActorLog>>();

    /// <summary>Replaces the bridge's own format, which contains the whole exception.</summary>
    protected override void Log(LogEvent log, ActorPath path)
    {
        var isOurs = OwnLoggers.IsOurs(log.LogClass.Namespace);
        if (IsReportedElsewhere(log) || (log is not Error && (!isOurs || IsStopping)))
            return;
        // Akka's own actors fail when the cluster ends before they have started, as after a refused start.
        if (!isOurs && IsStopping && log.Cause is { } fault && !IsFromOurCode(fault))
            return;
        // Akka copies the message of an exception into its own text.
        var text = !isOurs && log.Cause is { } cause
            ? $"{log.LogSource} failed {FaultName.PlaceOf(cause)}".TrimEnd()
            : $"{log.Message}";
        KeyValuePair<string, object?>[] fields = [new(NodeLog.Template, (log.Message as LogMessage)?.Format ?? text)];
        Target.Log(log is Error ? Level.Error : Level.Warning, default, fields, log.Cause, (_, _) => text);
    }

    // While the node stops, unanswered steps are normal. They go on after the next start.
    private static bool IsStopping => CoordinatedShutdown.Get(Context.System).ShutdownReason is not null;

    private static bool IsFromOurCode(Exception fault) => $"{fault}".Contains(" at Growr.", StringComparison.Ordinal);

    // The swarm reports faults of the DHT as news, and MemberWatch reports once that a member is gone.
    private static bool IsReportedElsewhere(LogEvent log) =>
        log.LogSource.Contains("/swarm/discovery", StringComparison.Ordinal)
        || log.Message is RemotingLifecycleEvent || (log is Error && $"{log.Message}" == "Disassociated");
}
