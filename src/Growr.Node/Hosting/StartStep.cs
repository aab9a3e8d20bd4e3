using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>Work that is done once when the services start, and perhaps other work when they stop.</summary>
internal sealed class StartStep(Func<Task> work, Func<Task>? undo = null) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => work();

    public Task StopAsync(CancellationToken cancellationToken) => undo?.Invoke() ?? Task.CompletedTask;
}
