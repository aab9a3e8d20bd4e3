namespace Growr.Node.Hosting;

/// <summary>
/// Says in one place what a folder adds to a node. Each class with this interface is found by
/// <see cref="NodeFeatures"/>, so no list names it.
/// </summary>
internal interface IFeature
{
    void AddTo(NodeBuilder node);
}
