using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Backups;

/// <summary>A copy opens all members' data, so its destination needs two persons, and all admins are told.</summary>
internal sealed class CopyProposal() : ProposalKind<CopyDestination>(ApprovalRule.SendingCopies)
{
    public static readonly CopyProposal Kind = new();

    public override Notice? ProposedNotice => Notice.CopiesProposed;

    public override Notice? DoneNotice => Notice.CopiesChanged;

    public override Task<ProposalText> DescribeAsync(Call call, Words T, CopyDestination change) =>
        Task.FromResult(new ProposalText(
            T["Send our copies to {0}", $"{change.Address()}"],
            T["The recovery key opens all members' records, and signs as your organization."] + " "
            + T["Check who keeps it, and that its paper shows this public half: {0}", change.Recipient]));

    public override CopyDestination? Combine(CopyDestination proposed, CopyDestination sent) =>
        proposed with { KeyEnding = sent.KeyEnding } == sent
            ? sent with { KeyEnding = sent.KeyEnding ?? proposed.KeyEnding }
            : null;

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<CopyDestination> agreed) =>
        call.Get<CopyStore>().SetAsync(db, call.Tenant, agreed.Change);

    public override Task CarryOutAsync(Call call, Agreed<CopyDestination> agreed)
    {
        call.Get<OrganizationCopies>().Wake(call.Tenant);
        return Task.CompletedTask;
    }
}
