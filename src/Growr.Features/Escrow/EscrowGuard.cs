using Growr.Features.Payments;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Tenancy;

namespace Growr.Features.Escrow;

/// <summary>Refuses what must not happen to money in an escrow.</summary>
internal sealed class EscrowGuard(Escrows escrows) : IEntryGuard, IDeletionGuard
{
    public async Task<RefusedError?> RefusalAsync(Call call, HandEntry entry) =>
        entry is HandEntry.Incoming { For.LoanKey: null, Proof: var proof }
        && (await escrows.AllAsync(call.Tenant)).SelectMany(one => one.Coins)
            .Any(one => proof.Contains(ChainTransaction.Split(one.Coin).Id, StringComparison.OrdinalIgnoreCase))
            ? RefusedError.Invalid("proof", "This money went into an escrow. It counts when it has been claimed.")
            : null;

    // The investor may have no other copy of the descriptor.
    public async Task RequireDeletableAsync(TenantId tenant)
    {
        if ((await escrows.AllAsync(tenant)).Exists(one => one.HasMoney()))
            throw new RefusedError(Codes.IllegalState,
                "An investor still has money in an escrow of this organization. It must go back first.");
    }
}
