using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Wording;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Stops an organization on this node, and makes its last copy due.</summary>
internal sealed class MoveProposal() : ProposalKind<WantedMove>(ApprovalRule.MovingOrganization)
{
    public static readonly MoveProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, WantedMove change) =>
        Task.FromResult(new ProposalText(
            T["Move our organization to {0}", change.To],
            T["All work stops here at once. It goes on when the new host has loaded the last copy."] + " "
            + T["First read under Settings, Backups what will not come along."]));

    public override async Task CheckAsync(Call call, WantedMove change)
    {
        call.Node.RequireNotMoved(change.Organization);
        if (call.Asked is MoveOrganization { HasLeft: true })
            return;
        var plan = await call.Get<CopyStore>().FindAsync(change.Organization);
        if (plan is not { HasGoodCopy: true } || plan.State.History.Unknown is not [] || call.Get<SendingHold>().IsOn)
            throw new RefusedError(Codes.IllegalState,
                "A move needs a good copy in the organization's bucket. Set up or repair its copies first.");
        // Whoever proposed the move has checked the paper of that key.
        if (plan.Destination.Recipient != change.Recipient)
            throw new RefusedError(Codes.IllegalState, "The recovery key has changed. Propose the move again.");
        if (call.Asked is MoveOrganization { KeyEnding: var typed }
            && (typed is null ? call.Scope == Scope.UsersOfOwnOrganization : !plan.Destination.IsProvenBy(typed)))
            throw RefusedError.Invalid("keyEnding",
                "This does not match the recovery key of the copies. If its paper is lost, replace the key first.");
    }

    public override Task CarryOutAsync(Call call, Agreed<WantedMove> agreed) => LeaveAsync(call, agreed.Change);

    public static async Task LeaveAsync(Call call, WantedMove move)
    {
        call.Change(move.Organization, new OrganizationChange.Move(move.To) { Command = call.Command });
        call.Get<OrganizationCopies>().Wake(move.Organization);
        await call.Get<Outbox>().TellAsync(Notice.OrganizationMoved, null, move.Organization, call.Command);
    }
}

internal sealed record WantedMove(TenantId Organization, string To, string? Recipient);
