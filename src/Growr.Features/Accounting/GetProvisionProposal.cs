using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounting;

/// <summary>The table of provisions that waits for approval; null if there is none.</summary>
[Named("provisionProposal"), Needs(Act.MoveLoans)]
internal sealed record GetProvisionProposal : Query<ProvisionProposal?>
{
    protected override async Task<ProvisionProposal?> RunAsync(Call call) =>
        await call.Get<AccountsStore>().DoAsync(db => ProvisionProposalRow.OfAsync(db, call.OwnTenant)) is { } row
            ? new(Months.Read<ProvisionTable>(row.Provisions), new(row.ProposedBy))
            : null;
}

/// <summary>A table of provisions that does not count yet.</summary>
/// <param name="Table">Send it with `setProvisionTable` to confirm it.</param>
/// <param name="ProposedBy">ID of the admin who proposed it.</param>
internal sealed record ProvisionProposal(ProvisionTable Table, ActorId ProposedBy);
