using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;
using Akka.Remote.Transport.DotNetty;

namespace Growr.Actors.Common;

/// <summary>
/// Akka's TCP transport, for members that speak TLS. That transport shuts its actor system down whenever an outgoing
/// handshake fails, also when the other member merely dies or freezes in the middle of it, and has no setting against
/// that. So it gets an empty actor system whose shutdown does nothing, and only the connection fails.
/// </summary>
public sealed class TlsTransport : Transport
{
    private readonly ActorSystem _standIn;
    private readonly Transport _tcp;

    public TlsTransport(ActorSystem system, Config config)
    {
        var tls = system.Settings.Setup.Get<DotNettySslSetup>().Value;
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(StandIn), tls);
        _standIn = ActorSystem.Create(system.Name, setup);
        _standIn.EventStream.Subscribe<Error>(_standIn.ActorOf(Props.Create<ErrorRelay>(system.EventStream)));
        _tcp = (Transport)Activator.CreateInstance(Type.GetType(Tcp, throwOnError: true)!, _standIn, config)!;
        (System, Config) = (system, config);
        (SchemeIdentifier, MaximumPayloadBytes) = (_tcp.SchemeIdentifier, _tcp.MaximumPayloadBytes);
    }

    internal static string Hocon =>
        $"akka.remote.dot-netty.tcp.transport-class = \"{typeof(TlsTransport).AssemblyQualifiedName}\"";

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen() => _tcp.Listen();

    public override bool IsResponsibleFor(Address remote) => _tcp.IsResponsibleFor(remote);

    public override Task<AssociationHandle> Associate(Address remoteAddress) => _tcp.Associate(remoteAddress);

    public override async Task<bool> Shutdown()
    {
        try
        {
            return await _tcp.Shutdown();
        }
        finally
        {
            await _standIn.Terminate();
        }
    }

    private sealed class ErrorRelay : ReceiveActor
    {
        public ErrorRelay(EventStream log) => Receive<Error>(log.Publish);
    }

    private const string Tcp = "Akka.Remote.Transport.DotNetty.TcpTransport, Akka.Remote";

    private const string StandIn = """
        akka {
          loglevel = ERROR, stdout-loglevel = OFF, loggers = []
          scheduler.tick-duration = 200ms
          coordinated-shutdown {
            terminate-actor-system = off, run-by-actor-system-terminate = off, run-by-clr-shutdown-hook = off
          }
        }
        """;
}
