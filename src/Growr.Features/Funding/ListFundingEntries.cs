using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>All movements of a project's capital, oldest first. Investors see those of their own money.</summary>
[Named("fundingEntries"), Needs(Act.HandleFunding), ForKeys(ApiRight.ReadFunding)]
internal sealed record ListFundingEntries(ProjectKey ProjectKey) : ListQuery<Page<FundingRowView>>
{
    protected override async Task<Page<FundingRowView>> RunAsync(Call call)
    {
        if (call.Scope == Scope.OwnOrganization)
            return await call.FindAccountAsync(ProjectKey) is { } own
                ? this.EntriesOf(own, _ => true)
                : this.EmptyPage<FundingRowView>();
        if (await call.FindAnyAccountAsync(ProjectKey) is not { Account: var account })
            return this.EmptyPage<FundingRowView>();
        // What the investor paid in, and what else moved for an intent that it was for.
        var intents = account.IntentsOf(call.User);
        return this.EntriesOf(account, one =>
            one.Row.InvestorRef is { } investor ? investor == call.User.Value : intents.Contains(one.Row.IntentId));
    }
}
