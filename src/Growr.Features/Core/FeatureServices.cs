using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Growr.Node.Telemetry;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Core;

/// <summary>Fills a container with the services of a node's features.</summary>
internal static class FeatureServices
{
    /// <param name="services">Of a host, which starts the workers and ends before the node does.</param>
    /// <param name="node">Started with sessions.</param>
    /// <param name="log">Hears of faults.</param>
    public static IServiceCollection AddFeatures(this IServiceCollection services, GrowrNode node, TextWriter log)
    {
        // As instances, which the container does not dispose.
        services.AddSingleton(node).AddSingleton(node.Features).AddSingleton(node.Settings.Clock)
            .AddSingleton(node.Actors).AddSingleton(log).AddSingleton<ILoggerProvider>(new NodeLog(log));
        foreach (var part in node.Features.All<PartOfNode>())
            services.AddSingleton(part.Type, node.Parts.GetRequiredService(part.Type));
        var fence = node.PersonKeys.Ring is { IsShared: true } ring ? new SealingFence(ring) : null;
        return services.AddSingleton<IHostLifetime, CommandLifetime>()
            .AddSingleton(_ => AccountsStore.Of(
                node.Features, node.Settings.DataFolder, node.Settings.Database, node.DatabaseHolder, fence))
            .AddSingleton<IHostedService>(made => new StartStep(made.Get<AccountsStore>().MigrateAsync))
            .Add(node.Features.All<ServiceDescriptor>());
    }
}
