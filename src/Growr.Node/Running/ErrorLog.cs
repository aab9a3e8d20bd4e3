using Akka.Actor;
using Akka.Event;
using Akka.Remote;

namespace Growr.Node.Running;

/// <summary>What actors could not do and no answer tells of: one line on stderr each. Stdout belongs to what commands print.</summary>
internal sealed class ErrorLog : ReceiveActor
{
    public ErrorLog()
    {
        Receive<InitializeLogger>(_ => Sender.Tell(new LoggerInitialized()));
        // What happens in the DHT is news of the swarm, and told by whoever runs it.
        Receive<Error>(error => error.LogSource.Contains("/swarm/discovery", StringComparison.Ordinal), _ => { });
        // That another member of a cluster is gone, MemberWatch tells once.
        Receive<Error>(error => error.Message is RemotingLifecycleEvent || $"{error.Message}" == "Disassociated", _ => { });
        Receive<Error>(error => Console.Error.WriteLine($"growr: {Line(error)}"));
        ReceiveAny(_ => { });
    }

    private static string Line(Error error) =>
        (error.Cause is { } cause ? $"{error.Message} ({cause.Message})" : $"{error.Message}").ReplaceLineEndings(" ");
}
