using Growr.Actors.Rails;
using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>Payments that the node is sending, and those that have failed or need an admin, oldest first.</summary>
[Named("payouts"), Needs(Act.MoveLoans)]
internal sealed record ListPayouts : ListQuery<CountedPage<SentMoney>>
{
    protected override Task<CountedPage<SentMoney>> RunAsync(Call call) =>
        call.ListedAsync(this, EntityKinds.Payouts, async id => await call.FindPayoutAsync(new(id.Key))
            is not { Doubt: null, Advice: null, Status: PayoutStatus.Paid or PayoutStatus.Failed } and var money
                ? money
                : null);
}
