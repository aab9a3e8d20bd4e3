using Growr.Actors.Identity.Issuing;

namespace Growr.Features.Network.Partners;

/// <summary>A part of the register of an organization that has moved to this node.</summary>
/// <param name="Issuer">Its did:key.</param>
/// <param name="Place">Any place in the part.</param>
[Named("getRegister")]
internal sealed record GetRegister(string Issuer, int Place = 0) : PeerCall<RegisterPart>
{
    protected override async Task<RegisterPart> RunAsync(Call call)
    {
        call.RequireNotMoved(Issuer);
        if (call.Get<PartnerList>().HostedHere(Issuer) is not { } tenant || Place < 0
            || call.Node.FindOrganization(tenant)!.MovedAt is null)
            throw RefusedError.NotFound("There is no such issuer, or it has not published this.");
        // Damaged data may lack revocations.
        if (call.Node.WhyStopped(tenant) is not null)
            throw new RefusedError(PeerCalls.NotNow);
        return await call.Node.Issuing.RegisterAsync(tenant, Place) with { Keys = call.Node.Identities.KeysOf(tenant) };
    }
}
