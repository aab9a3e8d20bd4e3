using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Features.Accounts;
using Growr.Features.Loans;

namespace Growr.Features.Origination;

internal sealed class LateFactsReader(GrowrNode node, Applications applications, Identities identities) : ILateFacts
{
    public async Task<LateFacts> ReadAsync(
        LoanView loan, ActorId? borrower, PresentationView request, ImmutableArray<LoanView> others)
    {
        var tenant = loan.OrganizationId;
        var project = (await node.Projects.Find(tenant, loan.ProjectKey))!.Offer;
        var lost = await node.Presentations.LostSince(PresentationGateway.IdOf(tenant, loan.ResultId!), loan.Unproven);
        return new(request, others, NextLoan.Count(others.Select(NextLoan.StandingOf)), project.OpenLoansPerBorrowerMax)
        {
            LostCode = lost?.Code,
            OtherAccount = borrower is { } id
                ? await applications.BorrowingElsewhereAsync(tenant, id, new(await identities.OfAsync(id)))
                : OtherAccount.None,
        };
    }
}
