using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Network.Remote;

/// <summary>Opens a step of a fund's investment once two admins have sent it.</summary>
internal sealed class FundStepProposal(ApprovalRule rule, RemoteDeal deal, IRemoteIntentCommand step)
    : FundProposalKind(rule)
{
    /// <summary>The investment before the lender has answered; null unless this call has opened the step.</summary>
    public RemoteIntentView? AfterStep { get; private set; }

    public override Task CheckAsync(Call call, string change) =>
        deal.State.Decide(step, EventMeta.OfStep(deal.Entity, 0, call.Now))
            is Decision<IRemoteIntentEvent>.Refused refused
            ? throw new RefusedError(refused.Refusal)
            : Task.CompletedTask;

    public override async Task CarryOutAsync(Call call, Agreed<string> agreed) =>
        AfterStep = await call.StepAsync(deal, step);
}

/// <summary>Stores an encrypted <see cref="Wish"/> under its investment's ID. All steps share that place.</summary>
internal class FundProposalKind(ApprovalRule rule) : ProposalKind<string>(rule)
{
    public override string Name => ApprovalRule.SigningInvestment.Name;

    public override TimeSpan? Lifetime => null;
}
