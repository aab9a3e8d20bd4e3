using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;

namespace Growr.Features.Projects;

/// <summary>Gives an open project new terms. Each loan has its own copy, so only new applications get them.</summary>
internal sealed class TermsProposal() : InboxProposalKind<TermsChange>(ApprovalRule.ChangingTerms)
{
    public static readonly TermsProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, TermsChange change)
    {
        var offer = (await call.Node.Projects.Find(call.Tenant, change.Project))!.Offer;
        var changes = call.Get<ITermsInWords>().Changes(T, offer, change.Terms.AppliedTo(offer));
        return new(T["New terms for the loans of {0}", offer.Name], string.Join("; ", changes));
    }

    public override async Task CheckAsync(Call call, TermsChange change)
    {
        var project = await call.ProjectAsync(change.Project);
        call.Node.Release.Require(Releases.Sixth);
        if (change.Terms.FaultIn(project.Status, project.Offer) is { } fault)
            throw new RefusedError(fault);
        if (change.Terms.LoanMaxDuration is { } longest && longest != project.Offer.LoanMaxDuration)
            await RequireContractsKeptAsync(call, project, longest);
    }

    public override async Task CarryOutAsync(Call call, Agreed<TermsChange> agreed)
    {
        var (project, terms) = agreed.Change;
        await call.ChangeAsync(project, id => new ProjectCommands.ChangeTerms(id, call.Command, call.User, terms));
        await call.Books.CaughtUpIfHereAsync();
        foreach (var investor in IntentRows.Investors(call.Books.Read("funding"), project).ToList())
            await call.Get<Outbox>().TellAsync(Notice.LoanTermsChanged, investor, call.Tenant, call.Command);
    }

    // They get their own letter under every policy.
    public override Affected InvestorsOf(TermsChange change) => Affected.Only([]);

    /// <summary>An investor's contract names the project's last day plus its longest loan as a last date.</summary>
    private static async Task RequireContractsKeptAsync(Call call, ProjectView project, int longest)
    {
        await call.Books.WholeAsync();
        if (longest > project.Offer.LoanMaxDuration && IntentRows.All(call.Books.Read("funding")).Any(intent =>
            intent.Project == project.Key && intent.Status is IntentStatus.Confirmed or IntentStatus.Signed
                or IntentStatus.Funded))
            throw RefusedError.Invalid("loanMaxDuration", "An investor's contract names the last day of payments, so "
                + "loans cannot become longer while it runs. Make a new project for them.");
        var terms = project.Offer.LoanTerms;
        var lastOn = Calendar.Step(project.Offer.EndDate, terms.PeriodUnit, terms.PeriodEvery, longest);
        var later = new SumQuery(SumKind.Unpaid, Part: project.Key.Value, From: lastOn.DayNumber + 1);
        if (longest < project.Offer.LoanMaxDuration
            && (await call.Node.ListsAsync(call.Tenant)).Sums(Tables.Loans, later).Exists(sum => sum.Count > 0))
            throw RefusedError.Invalid("loanMaxDuration", $"New contracts would tell investors that payments end by "
                + $"{lastOn:yyyy-MM-dd}, but a loan runs longer. Move the last day for applications first.");
    }
}

internal sealed record TermsChange(ProjectKey Project, NewTerms Terms);

/// <summary>The pages have a label for each term, and the second admin must read the same ones.</summary>
internal interface ITermsInWords
{
    /// <summary>Each term that differs, with both values.</summary>
    IEnumerable<string> Changes(Words T, ProjectOffer before, ProjectOffer after);
}
