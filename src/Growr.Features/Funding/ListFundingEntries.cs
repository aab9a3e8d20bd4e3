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
        var parts = InvestorEntries.Of(account, call.User.Value).ToDictionary(one => one.Row.Key);
        var seen = account with { Rows = [.. account.Rows.Select(one => parts.GetValueOrDefault(one.Row.Key, one))] };
        return this.EntriesOf(seen, one => parts.ContainsKey(one.Row.Key));
    }
}
