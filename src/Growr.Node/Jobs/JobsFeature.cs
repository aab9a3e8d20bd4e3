using System.Diagnostics.Metrics;
using Growr.Node.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Node.Jobs;

/// <summary>The scheduler, which runs the features' jobs from when the server listens until its last answer.</summary>
internal sealed class JobsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Made(on => new Scheduler(on.Actors, on.Settings.Clock, on.Settings.Log,
            on.Get<IMeterFactory>().Create("Growr.Jobs"), JobPlace.Of(on)))
        .Service<FeatureJobs>().Hosted<FeatureJobs>();

    private sealed class FeatureJobs(Scheduler scheduler, IEnumerable<Job> jobs) : IHostedLifecycleService
    {
        private IAsyncDisposable? _started;

        public Task StartedAsync(CancellationToken cancellationToken) =>
            Task.FromResult(_started = scheduler.Start([.. jobs]));

        public Task StopAsync(CancellationToken cancellationToken) =>
            _started?.DisposeAsync().AsTask() ?? Task.CompletedTask;

        public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}

internal static class JobRegistration
{
    /// <summary>A service that the scheduler runs in the background.</summary>
    public static NodeBuilder Job<T>(this NodeBuilder node) where T : Job => node.Service<T>().Scheduled<T>();

    /// <summary>The same for a service that was added before.</summary>
    public static NodeBuilder Scheduled<T>(this NodeBuilder node) where T : Job =>
        node.Add(ServiceDescriptor.Singleton<Job>(services => services.GetRequiredService<T>()));
}
