using Growr.Actors.Rails;
using Growr.Features.Payments;

namespace Growr.Features.Rails;

/// <summary>Mobile money is final once its provider was asked again after a day, and all that is posted of it stands.
/// </summary>
internal sealed class CheckedArrivals(RailReports reports) : IProviderChecks
{
    public async Task<bool> IsFinalAsync(TenantId tenant, string proof) => await reports.FindAsync(tenant, proof)
        is { AskAgainAt: null } and ({ Status: ArrivalStatus.Booked, Doubt: null }
            or { Doubt: ArrivalDoubt.PartlyDivided });
}
