using Growr.Actors.Books;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;

namespace Growr.Features.Projects;

/// <summary>Gives an open project new terms. Each loan has its own copy, so only new applications get them.</summary>
internal sealed class TermsProposal() : ProposalKind<TermsChange>(ApprovalRule.ChangingTerms)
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
        if (change.Terms.FaultIn(project.Status, project.Offer) is { } fault)
            throw new RefusedError(fault);
        if (OfferCost.FaultOf(change.Terms.AppliedTo(project.Offer)) is { } tooLow)
            throw new RefusedError(tooLow);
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

    /// <summary>An investor's contract names the project's last day plus its longest loan as a last date.</summary>
    private static async Task RequireContractsKeptAsync(Call call, ProjectView project, int longest)
    {
        await call.Books.WholeAsync();
        var statuses = IntentRows.All(call.Books.Read("funding")).Where(intent => intent.Project == project.Key)
            .Select(intent => intent.Status).ToHashSet();
        if (longest > project.Offer.LoanMaxDuration
            && statuses.Overlaps([IntentStatus.Confirmed, IntentStatus.Signed, IntentStatus.Funded]))
            throw RefusedError.Invalid("loanMaxDuration", "An investor's contract names the last day of payments, so "
                + "loans cannot become longer while it runs. Make a new project for them.");
        // An investor's node writes the contract again from the present terms, and would call the lender's text false.
        if (statuses.Contains(IntentStatus.Confirmed))
            throw RefusedError.Invalid("loanMaxDuration", "A contract that names the last day of payments waits for an "
                + "investor's signature. Shorten the loans when it is signed or has ended.");
        var terms = project.Offer.LoanTerms;
        var lastOn = Calendar.Step(project.Offer.EndDate, terms.PeriodUnit, terms.PeriodEvery, longest);
        if (longest < project.Offer.LoanMaxDuration && await IsAnyLaterAsync(call, project.Key, longest, lastOn))
            throw RefusedError.Invalid("loanMaxDuration", $"New contracts would tell investors that payments end by "
                + $"{lastOn:yyyy-MM-dd}, but a loan or an application runs longer. Move the last day for applications "
                + $"first.");
    }

    /// <summary>An application keeps its duration, which counts from the last day on which it can be paid out.
    /// </summary>
    private static async Task<bool> IsAnyLaterAsync(Call call, ProjectKey project, int longest, DateOnly lastOn)
    {
        var lists = await call.Node.ListsAsync(call.Tenant);
        var later = new SumQuery(SumKind.Unpaid, Part: project.Value, From: lastOn.DayNumber + 1);
        if (lists.Sums(Tables.Loans, later).Exists(sum => sum.Count > 0))
            return true;
        var today = await call.TodayAsync();
        foreach (var status in (LoanStatus[])[LoanStatus.Draft, LoanStatus.Approved])
            foreach (var row in lists.Loans(new() { Project = project, Status = status }).ToList())
            {
                var loan = (await call.Node.Lending.Find(call.Tenant, row.Key))!;
                var isDraft = loan.Status == LoanStatus.Draft;
                // Voters can still go back to the duration that was asked for.
                var duration = Math.Max(loan.Duration, isDraft ? loan.Asked?.Duration ?? 0 : 0);
                var approvedBy = isDraft ? loan.DecideUntil ?? today.AddDays(1) : today;
                var paidOutBy = approvedBy.AddDays(LoanTerms.ApprovedDaysMax);
                if (duration > longest
                    && Calendar.Step(paidOutBy, loan.Terms.PeriodUnit, loan.Terms.PeriodEvery, duration) > lastOn)
                    return true;
            }
        return false;
    }
}

internal sealed record TermsChange(ProjectKey Project, NewTerms Terms);

/// <summary>The pages have a label for each term, and the second admin must read the same ones.</summary>
internal interface ITermsInWords
{
    /// <summary>Each term that differs, with both values.</summary>
    IEnumerable<string> Changes(Words T, ProjectOffer before, ProjectOffer after);
}
