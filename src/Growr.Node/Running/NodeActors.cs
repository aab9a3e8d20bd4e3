using Akka.Hosting;
using Akka.Remote.Hosting;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Clustering;
using Growr.Node.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>The actor system of a node: its entities, their journal, and what they say to one another.</summary>
internal static class NodeActors
{
    public static IHost Build(GrowrNode node)
    {
        var (folder, settings, homes) = (node.Folder, node.Settings, node.Homes);
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Logging.AddProvider(settings.Log);
        app.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        foreach (var part in node.Features.All<PartOfNode>())
            app.Services.AddSingleton(part.Type, _ => part.Make(node));
        var entities = new EntityActors { Admit = folder.Release.Admit, Steps = node.ProofGuard.Around };
        foreach (var kind in node.Features.All<EntityKind>())
            kind.AddTo(entities, node);
        var messages = WireTypes.Of([.. node.Features.All<IEnumerable<WireType>>()]);
        app.Services.AddAkka(ClusterHosting.SystemName, akka =>
            (settings.Member is { } member
                ? akka.WithCluster(member, messages, TlsOf(settings))
                : akka.WithClusterOfOne(port: 0, messages))
                .WithGrowrJournal(folder.Journal, homes?.Fence)
                .WithCheckpoints(folder.Checkpoints)
                .WithEntities(entities, homes is null ? null : homes.IsReady)
                .AddHocon(FeedDispatcher.Hocon, HoconAddMode.Append)
                .AddHocon(settings.IsSilent ? $"{Quiet}\nakka.loglevel = OFF" : Quiet, HoconAddMode.Prepend)
        );
        return app.Build();
    }

    // What a person must know is in answers and exit codes; the actors end when the command says so, not with the first signal.
    private static readonly string Quiet = $$"""
        akka {
          loglevel = ERROR, stdout-loglevel = OFF, loggers = ["{{typeof(ErrorLog).AssemblyQualifiedName}}"]
          coordinated-shutdown.run-by-clr-shutdown-hook = off
        }
        """;

    private static SslOptions? TlsOf(NodeSettings settings) =>
        settings.MemberTls is { } files ? new MemberTls(files, settings.Clock, Console.Error).AsActors() : null;
}
