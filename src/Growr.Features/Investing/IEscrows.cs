using Growr.Actors.Investing;

namespace Growr.Features.Investing;

/// <summary>Knows the escrows that investors have opened for their contracts.</summary>
internal interface IEscrows
{
    Task<bool> HasMoneyAsync(TenantId tenant, IntentId intent);

    /// <returns>Null if the intent has no escrow.</returns>
    Task<EscrowView?> ShownAsync(TenantId tenant, Intent intent);
}
