namespace Growr.Features.Operating;

/// <summary>Whether this node takes part in a network, and the DID by which other nodes know it then.</summary>
internal interface INodeIdentity
{
    bool IsOn { get; }

    string Did { get; }
}
