using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>
/// Starts and stops the hosted services and jobs of the features. The host of .NET would start them together with the
/// actors, but they need open books, and a node that only shares its books runs without them.
/// </summary>
internal sealed class HostedServices(GrowrNode node)
{
    private readonly Stack<IHostedService> _started = [];
    private Task<Job[]>? _prepared;
    private IAsyncDisposable? _jobs;

    /// <inheritdoc cref="GrowrNode.ServeAsync"/>
    public async Task StartAsync(Func<Task>? listen)
    {
        var jobs = await (_prepared ??= PrepareAsync());
        if (listen is not null) await listen();
        _jobs ??= node.Get<Scheduler>().Start(jobs);
    }

    /// <summary>Stops the jobs and then the services, the last one first, even if one fails.</summary>
    public async Task StopAsync()
    {
        try { await (_jobs?.DisposeAsync() ?? default); }
        finally { await StopServicesAsync(); }
    }

    private async Task<Job[]> PrepareAsync()
    {
        // Jobs are made first, so that they can subscribe to services before those start.
        Job[] jobs = [.. node.Get<IEnumerable<Job>>()];
        foreach (var entry in node.Features.All<HostedEntry>().OrderBy(entry => !entry.IsFirst))
        {
            var service = entry.Find(node);
            _started.Push(service);
            await service.StartAsync(CancellationToken.None);
        }
        return jobs;
    }

    private async Task StopServicesAsync()
    {
        if (!_started.TryPop(out var last)) return;
        try { await last.StopAsync(CancellationToken.None); }
        finally { await StopServicesAsync(); }
    }
}
