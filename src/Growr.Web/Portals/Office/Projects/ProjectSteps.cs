using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Features.Funding;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>What several pages do with a project. Each step returns the words for what has happened.</summary>
internal static class ProjectSteps
{
    public static async Task<string> OpenAsync(this Visit visit, ProjectShown project, bool needsSource)
    {
        if (needsSource) await visit.DoAsync(new AddProjectFunding(project.Key, OwnSource.For(project.Offer)));
        await visit.DoAsync(new ActivateProject(project.Key));
        return visit.Words["{0} is open for applications.", project.Offer.Name];
    }

    public static async Task<string> FundAsync(this Visit visit, ProjectKey key, IncomingFunding funding) =>
        (await visit.DoAsync(new Fund(key, funding))).Status == FundingRowStatus.Unmatched
            ? visit.Words["{0} was entered, but is not posted yet. The page Capital says why.", funding.Amount]
            : visit.Words["{0} was added to the capital.", funding.Amount];

    /// <summary>Reads a form with <see cref="MoneyFields"/> and a source.</summary>
    public static IncomingFunding Incoming(this SentForm form, Currency currency) => new()
    {
        SourceId = form.Id("sourceId"),
        Kind = form["donation"] == "yes" ? FundingKind.Donation : FundingKind.Principal,
        Amount = form.Amount("amount", currency),
        Proof = form.Text("proof"),
        IsSeparate = form["isSeparate"] == "yes",
        ValueDate = form.Day("valueDate"),
    };

    public static async Task<string> StepAsync<T>(this Visit visit, Command<T> command, string said)
    {
        await visit.DoAsync(command);
        return said;
    }
}
