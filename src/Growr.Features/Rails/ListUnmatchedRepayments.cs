using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Mobile money that has arrived and needs an admin, or waits for its provider, oldest first. Settle it with
/// `assignArrival`, `returnArrival` or `dismissArrival`.
/// </summary>
[Named("unmatchedRepayments"), Needs(Act.MoveLoans)]
internal sealed record ListUnmatchedRepayments : ListQuery<CountedPage<ArrivedMoney>>
{
    protected override Task<CountedPage<ArrivedMoney>> RunAsync(Call call) =>
        call.ListedAsync(this, EntityKinds.Arrivals, async id => await call.FindArrivalAsync(id)
            is ({ Doubt: not null } or { Status: ArrivalStatus.Unchecked or ArrivalStatus.Returning }) and var money
                ? money
                : null);
}
