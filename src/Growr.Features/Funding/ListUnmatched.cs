using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>Money that arrived for a project and is not assigned to a source yet, oldest first.</summary>
/// <param name="ProjectKey">Key of the project; by default all projects of your organization.</param>
[Needs(Act.HandleFunding), ForKeys(ApiRight.ReadFunding)]
internal sealed record ListUnmatched(ProjectKey? ProjectKey = null) : ListQuery<Page<FundingRowView>>
{
    protected override async Task<Page<FundingRowView>> RunAsync(Call call)
    {
        if (ProjectKey is { } project)
            return this.EntriesOf(await call.AccountAsync(project), IsUnmatched);
        call.Needs(Scope.OwnOrganization);
        await call.Books.CaughtUpAsync();
        var accounts = await Task.WhenAll(
            call.Get<LoanLookup>().ProjectKeys(call.Tenant).Select(call.FindAccountAsync));
        return this.PageOf(
            accounts.OfType<FundingView>().SelectMany(FundingAccess.Entries).Where(IsUnmatched), "unmatched/",
            one => $"{one.RecordedAt.UtcTicks:D20}/{one.Row.Key}");
    }

    private static bool IsUnmatched(FundingRowView entry) => entry.Status == FundingRowStatus.Unmatched;
}
