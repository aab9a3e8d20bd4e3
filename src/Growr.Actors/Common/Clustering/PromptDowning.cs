using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.SBR;

namespace Growr.Actors.Common;

/// <summary>
/// Akka's split brain resolver, without a pause between the removal of a member and the move of its slots:
/// <see cref="HomeFence"/> keeps the former home out. The shortest pause that settings allow is a tick of the timers.
/// </summary>
public sealed class PromptDowning(ActorSystem system, Cluster cluster) : IDowningProvider
{
    public TimeSpan DownRemovalMargin => TimeSpan.Zero;

    public Props DowningActorProps => new SplitBrainResolverProvider(system, cluster).DowningActorProps;
}
