using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>What a node does when its keys are not those that its data was stored with.</summary>
internal sealed class KeysFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<RepeatedErasures>().BeforeServing(on => on.Get<RepeatedErasures>().RunAsync())
        .Service<DataKeyProbe>().Made(on => new NodePart("the data keys", on.Get<DataKeyProbe>().AskAsync));
}
