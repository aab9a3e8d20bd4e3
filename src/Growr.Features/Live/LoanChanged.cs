using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Live;

/// <summary>
/// Sends a loan as it is now, and again after each change. Without `key`, sends each loan of your organization that
/// changes and that you may see.
/// </summary>
/// <param name="Key">Key of the record; by default all of your organization.</param>
[Needs(Act.ReadLoans)]
internal sealed record LoanChanged(LoanKey? Key = null) : Subscription<LoanView>
{
    protected override IAsyncEnumerable<LoanView> FollowAsync(Call call, CancellationToken stop) =>
        Changes.OfAsync(
            call, Changes.TopicOf(call, call.Tenant, EntityKinds.Loans, Key?.Value),
            key => call.FindLoanAsync(new(key)),
            stop);
}
