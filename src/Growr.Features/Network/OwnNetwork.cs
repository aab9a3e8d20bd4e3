using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Operating;

namespace Growr.Features.Network;

/// <summary>Whether this node takes part in a network, and as whom.</summary>
internal sealed class OwnNetwork(GrowrNode node) : INodeIdentity
{
    private readonly NetworkSettings? _settings = node.Settings.Find<NetworkSettings>();

    public bool IsOn => _settings is not null;

    /// <inheritdoc cref="Require"/>
    public NetworkSettings Settings => Require();

    public ISigner Signer => IssuerIdentities.KeyOfNode(node.Keys);

    public string Did => field ??= Signer.Did();

    /// <summary>Whether this process visits others. In a cluster the home of operators and investors does.</summary>
    public bool VisitsHere => IsOn && node.Homes?.IsHome(MembershipRules.Node) != false;

    /// <exception cref="RefusedError">ILLEGAL_STATE: the node takes part in no network.</exception>
    public NetworkSettings Require() => _settings ?? throw new RefusedError(
        Codes.IllegalState, "This node takes part in no network. Its operator can start it with --network.");
}
