namespace Growr.Node.Jobs;

/// <summary>The only key of a job that works for the node as a whole. It is always found.</summary>
internal readonly record struct WholeNode
{
    public override string ToString() => "this node";
}
