using Growr.Actors.Tenancy;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Investing;

/// <summary>A page for investors.</summary>
public abstract class InvestorPage : PortalPage
{
    internal sealed override void Admit() => Visit.Require(Act.ReadLoans, Scope.FundedPseudonymously);

    internal async Task<ProjectShown> ProjectAsync(string key) =>
        await Visit.AskAsync(new GetProject(new ProjectKey(key))) ?? throw RefusedError.NotFound("No such project.");
}
