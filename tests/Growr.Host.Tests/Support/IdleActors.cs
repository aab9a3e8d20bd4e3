using Akka.Actor;
using Growr.Features.Core.Work;

namespace Growr.Host.Tests.Support;

/// <summary>Runs workers without a node.</summary>
internal static class IdleActors
{
    public static ActorSystem System { get; } = ActorSystem.Create("workers", "akka.loglevel = ERROR");

    /// <summary>Starts a worker as a host does.</summary>
    public static async Task BeginAsync(this Worker worker)
    {
        await worker.StartAsync(CancellationToken.None);
        await worker.StartedAsync(CancellationToken.None);
    }
}
