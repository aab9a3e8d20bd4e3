namespace Growr.Features.Network;

/// <summary>A job that is off on a node outside a network.</summary>
internal abstract class NetworkJob<TKey>(GrowrNode node, OwnNetwork network, string name) : Job<TKey>(name)
    where TKey : notnull
{
    public override bool IsOn => network.IsOn;

    protected GrowrNode Node => node;

    protected OwnNetwork Network => network;

    protected TimeProvider Clock => node.Settings.Clock;

    protected Next NextRound => Next.After(network.Settings.VisitEvery);
}
