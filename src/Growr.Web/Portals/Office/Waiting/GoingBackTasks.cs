using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Web.Portals.Office.Waiting;

/// <summary>Warns admins whose organization is about to go back to a backup, and names the loans that have
/// lost their cover by it.</summary>
internal sealed class GoingBackTasks : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Add(new InboxSource(FindAsync, WorkKind.Organization))
        .Add(new InboxSource(FindUncoveredAsync, WorkKind.Loans));

    // No list knows these loans, so all that are not paid out are read, and only while the checklist is open.
    private static async Task FindUncoveredAsync(InboxItems inbox)
    {
        var visit = inbox.Visit;
        var T = visit.Words;
        if (visit.Caller.IsSuspended || await visit.AskAsync(new GetRestoreChecklist()) is null)
            return;
        List<LoanView> unpaid = [.. await AllAsync(LoanStatus.Draft), .. await AllAsync(LoanStatus.Approved)];
        foreach (var loan in unpaid.Where(one => one.Security is not null))
            if (await visit.AskAsync(new GetLoanSecurity(loan.Key)) is { Shortfall: not null } security
                && security.Guarantees.Any(IsOfErased) && await inbox.RowAsync(loan.Key) is { } row)
                inbox.Add(T["{0} needs a new guarantor in place of one who was erased", row.Borrower],
                    $"office/loans/{loan.Key}");

        Task<List<LoanView>> AllAsync(LoanStatus status) => Lists.AllAsync<LoanView>(async after =>
            await visit.AskAsync(new ListLoans(Status: status) { First = Paging.SizeMax, After = after }));
    }

    private static bool IsOfErased(GuaranteeShown given) =>
        given is { Status: GuaranteeStatus.Withdrawn, Guarantor: null } and ({ HasPaper: true } or { IsPledged: true });

    private static async Task FindAsync(InboxItems inbox)
    {
        var T = inbox.Visit.Words;
        var back = await inbox.Visit.AskAsync(new GetGoingBack(inbox.Visit.Caller.Tenant));
        if (back is { Stage: GoingBackStage.Waiting })
            inbox.Tasks.Add(
                new(T["The operator wants to take your organization back to a backup"], "office/settings/backups")
                {
                    IsWarning = true,
                });
    }
}
