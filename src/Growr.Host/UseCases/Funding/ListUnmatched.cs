using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Funding;

/// <summary>Money that arrived for a project and is not assigned to a source yet, oldest first.</summary>
[Needs(Act.HandleFunding)]
internal sealed record ListUnmatched(ProjectKey ProjectKey) : ListQuery<Page<FundingRowView>>
{
    protected override async Task<Page<FundingRowView>> RunAsync(Call call) =>
        this.EntriesOf(await call.AccountAsync(ProjectKey), one => one.Status == FundingRowStatus.Unmatched);
}
