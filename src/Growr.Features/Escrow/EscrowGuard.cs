using Growr.Features.Tenancy;

namespace Growr.Features.Escrow;

/// <summary>Refuses what must not happen to money in an escrow.</summary>
internal sealed class EscrowGuard(Escrows escrows) : IDeletionGuard
{
    // The investor may have no other copy of the descriptor.
    public async Task RequireDeletableAsync(TenantId tenant)
    {
        if ((await escrows.AllAsync(tenant)).Exists(one => one.HasMoney()))
            throw new RefusedError(Codes.IllegalState,
                "An investor still has money in an escrow of this organization. It must go back first.");
    }
}
