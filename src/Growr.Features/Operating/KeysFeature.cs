using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>What a node does when its keys are not those that its data was stored with.</summary>
internal sealed class KeysFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<RepeatedErasures>().BeforeServing(on => on.Get<RepeatedErasures>().RunAsync())
        .Service<RepeatedMoves>().BeforeServing(on => on.Get<RepeatedMoves>().RunAsync())
        .Service<DataKeyProbe>().Made(DataKeys)
        // A small office has no monitor that asks for readiness, so the start asks once to get the reason logged.
        .BeforeServing(on => DataKeys(on).AnswersAsync(TimeSpan.FromSeconds(4)));

    private static NodePart DataKeys(GrowrNode node) => new("the data keys", node.Get<DataKeyProbe>().AskAsync);
}
