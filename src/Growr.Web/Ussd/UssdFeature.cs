using Akka.Actor;
using Growr.Node.Hosting;
using Growr.Web.Http;

namespace Growr.Web.Ussd;

/// <summary>Dialogues with feature phones.</summary>
internal sealed class UssdFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(UssdSettings.None)
        .Service<Switchboard>(on => [on.UnlockedKeys])
        .Actor(EntityKinds.Dialogues, (on, _) => DialogueAt(on.Get<Switchboard>())).Messages(UssdWire.Types)
        .BeforeServing(on =>
        {
            on.Get<Switchboard>().Serve(on.Get<Gate>());
            return Task.CompletedTask;
        })
        .Endpoint<UssdEndpoint>();

    private static Props DialogueAt(Switchboard board) => Props.Create(() => new UssdSessionActor(board));
}
