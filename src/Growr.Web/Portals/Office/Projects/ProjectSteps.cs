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

    public static Task<string> FundAsync(this Visit visit, ProjectKey key, IncomingFunding funding) =>
        visit.EnterAsync(new Fund(key, funding), visit.Words["{0} was added to the capital.", funding.Amount]);

    /// <summary>Makes an entry of capital, and says that it is done only if it counts.</summary>
    public static async Task<string> EnterAsync(this Visit visit, Command<FundingRowView> entry, string done) =>
        await visit.DoAsync(entry) switch
        {
            { Status: FundingRowStatus.Unmatched, Row.Amount: var amount } =>
                visit.Words["{0} was entered, but is not posted yet. The page Capital says why.", amount],
            { Status: FundingRowStatus.Proposed } => visit.Words["It is proposed, and waits for approval."],
            _ => done,
        };

    /// <summary>Reads a form with <see cref="MoneyFields"/> and a source.</summary>
    public static IncomingFunding Incoming(this SentForm form, Currency currency) => new()
    {
        SourceId = form.Id("sourceId"),
        Kind = form["donation"] == "yes" ? FundingKind.Donation : FundingKind.Principal,
        Amount = form.Amount("amount", currency),
        Proof = form.Text("proof"),
        IsSeparate = form["isSeparate"] == "yes",
        ReusesReference = Parts.ReuseTick.IsSet(form),
        ValueDate = form.Day("valueDate"),
        BankAccount = Parts.BankAccountChoice.In(form),
    };

    public static async Task<string> StepAsync<T>(this Visit visit, Command<T> command, string said)
    {
        await visit.DoAsync(command);
        return said;
    }
}
