using Growr.Actors.Investing;

namespace Growr.Features.Investing;

/// <summary>Knows of money that a wallet has seen, and that does not count yet.</summary>
internal interface IPaymentsUnderWay
{
    Task<bool> HasAnyAsync(TenantId tenant, Intent intent);
}
