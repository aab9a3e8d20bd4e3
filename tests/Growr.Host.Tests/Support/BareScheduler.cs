using System.Diagnostics.Metrics;
using Akka.Actor;
using Growr.Features.Accounts.Delivery;
using Growr.Node.Jobs;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Support;

/// <summary>Runs jobs without a node.</summary>
internal static class BareScheduler
{
    private static readonly Meter Unread = new("Tests");

    public static ActorSystem Actors { get; } = ActorSystem.Create("jobs", "akka.loglevel = ERROR");

    public static Scheduler On(TimeProvider clock, ILogger? log = null, Meter? meter = null, JobPlace? place = null) =>
        new(Actors, clock, log ?? NullLogger.Instance, meter ?? Unread, place ?? new(_ => true));

    /// <summary>Tries every letter of a channel that is due once, one after the other.</summary>
    /// <returns>When the next one is due; null when none waits.</returns>
    public static async Task<DateTimeOffset?> DeliverDueAsync(
        this Outbox outbox, Channel channel, CancellationToken stop)
    {
        while (true)
            if (await outbox.RunAsync(new(channel, 0), stop) is var next && next != Next.Now)
                return next.DueAt;
    }
}
