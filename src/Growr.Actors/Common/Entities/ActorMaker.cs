using Akka.Actor;

namespace Growr.Actors.Common;

/// <summary>
/// Makes actors that start all the time. Akka's own way calls the constructor by reflection, and the runtime compiles
/// that call again whenever a collection has dropped it.
/// </summary>
public sealed class ActorMaker<TActor>(Func<TActor> make) : IIndirectActorProducer where TActor : ActorBase
{
    public Props Props => Props.CreateBy(this);

    public Type ActorType => typeof(TActor);

    public ActorBase Produce() => make();

    public void Release(ActorBase actor) { }
}
