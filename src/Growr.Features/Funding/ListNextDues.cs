using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>For each project of your organization with senior terms, its oldest unpaid due; the oldest first.</summary>
[Named("nextDues"), Needs(Act.HandleFunding)]
internal sealed record ListNextDues : ListQuery<Page<NextDue>>
{
    protected override async Task<Page<NextDue>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var accounts = await Task.WhenAll(
            call.Get<LoanLookup>().ProjectKeys(call.Tenant).Select(call.FindAccountAsync));
        var today = await call.TodayAsync();
        var dues = from account in accounts.OfType<FundingView>()
                   from due in CapitalDues.Of(account, today).Where(one => one.Unpaid.IsPositive).Take(1)
                   select new NextDue(account.ProjectKey, account.Senior!.State, due);
        return this.PageOf(dues, "due/", one => $"{one.Due.On:O}/{one.ProjectKey}");
    }
}

/// <summary>What a project has to pay to its senior capital next.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="State">Whether the project keeps its terms.</param>
/// <param name="Due">The due of all senior capital together.</param>
internal sealed record NextDue(ProjectKey ProjectKey, HealthState State, CapitalDue Due);
