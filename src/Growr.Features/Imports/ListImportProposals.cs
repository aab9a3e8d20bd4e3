using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>The lists of loans that wait for a second admin under STRICT. Each waits for 14 days.</summary>
[Named("importProposals"), Needs(Act.MoveLoans)]
internal sealed record ListImportProposals : Query<IReadOnlyList<ImportProposal>>
{
    protected override async Task<IReadOnlyList<ImportProposal>> RunAsync(Call call)
    {
        var (tenant, found) = (call.OwnTenant, new List<ImportProposal>());
        var open = await call.Get<Proposals>().ListAsync<SentLoanList>(tenant, ApprovalRule.ImportingLoans.Name);
        foreach (var (key, list, by, _, _) in open)
            if (await call.Node.Projects.Find(tenant, new(key)) is { } project)
                found.Add(new(project.Key, list.On, list.Loans,
                    new(list.PrincipalMinorUnits, project.Offer.Amount.Currency), by));
        return found;
    }
}

/// <summary>A list of loans that is imported once a second admin sends it too.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="On">The day of the balances.</param>
/// <param name="Loans">How many loans the list has.</param>
/// <param name="Principal">The principal that they owe.</param>
/// <param name="ProposedBy">ID of the admin who sent it.</param>
internal sealed record ImportProposal(
    ProjectKey ProjectKey, DateOnly On, int Loans, Money Principal, ActorId ProposedBy);
