using Growr.Actors.Accounting;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Accounting;

/// <summary>The table of provisions that waits for approval; null if there is none.</summary>
[Named("provisionProposal"), Needs(Act.MoveLoans)]
internal sealed record GetProvisionProposal : Query<ProvisionProposal?>
{
    protected override async Task<ProvisionProposal?> RunAsync(Call call) =>
        await call.Get<Proposals>().ListAsync<string>(call.OwnTenant, ApprovalRule.SettingProvisions.Name) is [var open]
            ? new(Months.Read<ProvisionTable>(open.Change), open.By)
            : null;
}

/// <summary>A table of provisions that does not count yet.</summary>
/// <param name="Table">Send it with `setProvisionTable` to confirm it.</param>
/// <param name="ProposedBy">ID of the admin who proposed it.</param>
internal sealed record ProvisionProposal(ProvisionTable Table, ActorId ProposedBy);
