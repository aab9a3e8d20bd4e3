using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Network.Remote;

/// <summary>Opens a step of a fund's investment once two admins have sent it.</summary>
internal sealed class FundStepProposal(ApprovalRule rule, RemoteDeal deal, IRemoteIntentCommand step)
    : FundProposalKind(rule)
{
    /// <summary>The investment before the lender has answered; null unless this call has opened the step.</summary>
    public RemoteIntentView? AfterStep { get; private set; }

    // Only the entity knows of a step that release 1.3.0 has opened.
    public override async Task<bool> NeedsApprovalAsync(Call call, string change) =>
        !await call.Get<RemoteIntents>().HasDoneAsync(deal.Id, call.Command);

    public override async Task CheckAsync(Call call, string change)
    {
        var decision = deal.State.Decide(step, EventMeta.OfStep(deal.Entity, 0, call.Now));
        if (decision is Decision<IRemoteIntentEvent>.Refused refused && await NeedsApprovalAsync(call, change))
            throw new RefusedError(refused.Refusal);
    }

    public override async Task CarryOutAsync(Call call, Agreed<string> agreed) =>
        AfterStep = await call.StepAsync(deal, step);
}

/// <summary>Stores an encrypted <see cref="Wish"/> under its investment's ID. All steps share that place.</summary>
internal class FundProposalKind(ApprovalRule rule) : ProposalKind<string>(rule)
{
    public override async Task<Proposal<string>?> ReadAsync(AccountsDb db, Call call, string subject) =>
        await db.Proposals.FindAsync(subject) is { IsOpen: true } row
            ? new(subject, row.Wish, new(row.By), row.ProposedAt ?? default, row.Command)
            : null;

    public override async Task WriteAsync(AccountsDb db, Call call, Proposal<string> proposal)
    {
        var row = await db.Proposals.FindAsync(proposal.Subject)
            ?? db.Proposals.Add(new() { IntentId = proposal.Subject, TenantId = call.Tenant.Value }).Entity;
        row.Wish = proposal.Change;
        row.By = proposal.By.Value;
        row.ProposedAt = proposal.At;
        row.Command = proposal.Id ?? call.Command.Value;
        row.IsOpen = true;
    }

    public override async Task RemoveAsync(AccountsDb db, Call call, string subject) =>
        (await db.Proposals.FindAsync(subject))!.IsOpen = false;
}
