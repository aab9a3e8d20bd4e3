using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// The DID by which funds, partners and witnesses trust the node that hosts you; null if it takes part in no network.
/// </summary>
[Named("nodeDid"), Needs(Act.ManageOrganization)]
internal sealed record GetNodeDid : Query<string?>
{
    protected override Task<string?> RunAsync(Call call) =>
        Task.FromResult(call.Get<INodeIdentity>() is { IsOn: true } network ? network.Did : null);
}
