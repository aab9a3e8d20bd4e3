using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Backups;

/// <summary>Without copies an organization depends on its host, so ending them takes the same two persons.</summary>
internal sealed class CopyStopProposal() : ProposalKind<CopyStop>(ApprovalRule.StoppingCopies)
{
    public static readonly CopyStopProposal Kind = new();

    public override Notice? DoneNotice => Notice.CopiesStopped;

    public override Task<ProposalText> DescribeAsync(Call call, Words T, CopyStop change) =>
        Task.FromResult(new ProposalText(
            T["Turn off our copies"],
            T["Without new copies, your organization cannot go on elsewhere if this host is lost."]));

    public override async Task CheckAsync(Call call, CopyStop change)
    {
        if (await call.Get<CopyStore>().FindAsync(call.Tenant) is null)
            throw new RefusedError(Codes.IllegalState, "Your organization gets no copies.");
    }

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<CopyStop> agreed) =>
        CopyStore.RemoveAsync(db, call.Tenant);
}

internal sealed record CopyStop;
