using Growr.Node.Running;
using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>
/// Starts and stops the hosted services of the features. The host of .NET would start them together with the actors,
/// but they need open books, and a node that only shares its books runs without them.
/// </summary>
internal sealed class HostedServices(GrowrNode node)
{
    private IHostedService[] _all = [];
    private Task? _prepared, _begun;

    private IEnumerable<IHostedLifecycleService> WithPhases => _all.OfType<IHostedLifecycleService>();

    /// <inheritdoc cref="GrowrNode.ServeAsync"/>
    public async Task StartAsync(Func<Task>? listen)
    {
        await (_prepared ??= PrepareAsync());
        if (listen is not null) await listen();
        await (_begun ??= BeginAsync());
    }

    /// <summary>Stops all of them, the last one first, also if one fails.</summary>
    /// <exception cref="AggregateException">Some have failed.</exception>
    public async Task StopAsync()
    {
        using var late = new CancellationTokenSource(StopWithin);
        var faults = new List<Exception>();
        await EachAsync(WithPhases, one => one.StoppingAsync(late.Token));
        await EachAsync(_all, one => one.StopAsync(late.Token));
        await EachAsync(WithPhases, one => one.StoppedAsync(late.Token));
        _all = [];
        if (faults.Count > 0) throw new AggregateException(faults);

        async Task EachAsync<T>(IEnumerable<T> services, Func<T, Task> stop)
        {
            foreach (var service in services.Reverse())
                try { await stop(service); }
                catch (Exception fault) { faults.Add(fault); }
        }
    }

    private async Task PrepareAsync()
    {
        _all = [.. node.Features.All<HostedEntry>().OrderBy(entry => !entry.IsFirst).Select(entry => entry.Find(node))];
        foreach (var service in WithPhases) await service.StartingAsync(CancellationToken.None);
        foreach (var service in _all) await service.StartAsync(CancellationToken.None);
    }

    private async Task BeginAsync()
    {
        foreach (var service in WithPhases) await service.StartedAsync(CancellationToken.None);
    }

    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(30);
}
