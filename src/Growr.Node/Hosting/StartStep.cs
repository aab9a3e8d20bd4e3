using Microsoft.Extensions.Hosting;

namespace Growr.Node.Hosting;

/// <summary>Work that is done once when the services start.</summary>
internal sealed class StartStep(Func<Task> work) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => work();

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
