using Akka.Hosting;
using Akka.Remote.Hosting;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Clustering;
using Growr.Node.Hosting;
using Growr.Node.Telemetry;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>The one host of a node: its services, its log, and the actors with their entities and journal.</summary>
/// <remarks>
/// It uses Akka's own dispatcher and timers, because a dispatcher of our own saved no processor time, and earlier
/// timers shorten a failover by only 0.4 s.
/// </remarks>
internal static class NodeActors
{
    public static IHost Build(GrowrNode node)
    {
        var (folder, settings, homes) = (node.Folder, node.Settings, node.Homes);
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Logging.AddProvider(new OwnLoggers(settings.Log));
        app.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        app.Services.AddSingleton(node).AddSingleton(node.Features).AddSingleton(settings.Clock)
            .Add(node.Features.All<ServiceDescriptor>());
        var entities = new EntityActors
        {
            Steps = node.ProofGuard.Around,
            Unreadable = node.Guard.HearUnreadable,
            SleepAfter = settings.SleepAfter,
        };
        foreach (var kind in node.Features.All<EntityKind>())
            kind.AddTo(entities, node);
        var holes = new HoleCheck(node.Holes.IsAccepted);
        var messages = node.Features.Messages;
        app.Services.AddAkka(ClusterHosting.SystemName, akka =>
            (settings.Member is { } member
                ? akka.WithCluster(member, messages, TlsOf(settings))
                : akka.WithClusterOfOne(port: 0, messages))
                .WithGrowrJournal(folder.Journal, homes?.Fence, settings.Clock as CheckedClock)
                .AddSetup(holes)
                .WithCheckpoints(folder.Checkpoints)
                .WithEntities(entities, homes is null ? null : homes.IsReady)
                .AddHocon(FeedDispatcher.Hocon, HoconAddMode.Append)
                .AddHocon(Quiet, HoconAddMode.Prepend)
        );
        return app.Build();
    }

    // Standard output belongs to what commands print. The actors end when the command says so, not with a signal.
    private static readonly string Quiet = $$"""
        akka {
          loglevel = WARNING, stdout-loglevel = OFF, loggers = ["{{typeof(ActorLog).AssemblyQualifiedName}}"]
          coordinated-shutdown.run-by-clr-shutdown-hook = off
        }
        """;

    private static SslOptions? TlsOf(NodeSettings settings) =>
        settings.MemberTls is { } files ? new MemberTls(files, settings.Clock, settings.Log).AsActors() : null;
}
