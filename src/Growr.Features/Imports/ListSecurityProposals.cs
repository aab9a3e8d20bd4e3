using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Imports;

/// <summary>The list of guarantors and that of collateral, if they wait for a second admin under STRICT.</summary>
[Named("securityListProposals"), Needs(Act.MoveLoans)]
internal sealed record ListSecurityProposals : Query<IReadOnlyList<ProposedSecurityList>>
{
    protected override async Task<IReadOnlyList<ProposedSecurityList>> RunAsync(Call call) =>
        (await call.Get<Proposals>().ListAsync<SentSecurityList>(call.OwnTenant, SecurityListProposal.KindName))
        .ConvertAll(one => new ProposedSecurityList(one.Change.Kind, one.Change.Rows, one.By));
}

/// <summary>A list that is imported if a second admin sends it too, within 14 days.</summary>
/// <param name="Kind">What it has.</param>
/// <param name="Rows">How many of its rows are new.</param>
/// <param name="ProposedBy">ID of the admin who sent it.</param>
internal sealed record ProposedSecurityList(SecurityKind Kind, int Rows, ActorId ProposedBy);
