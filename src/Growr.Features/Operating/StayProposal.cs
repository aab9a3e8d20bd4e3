using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;
using Growr.Features.Core.Work;

namespace Growr.Features.Operating;

/// <summary>Ends the hold that one later host has caused.</summary>
internal sealed class StayProposal() : ProposalKind<DismissedHost>(ApprovalRule.StayingAtHost)
{
    public static readonly StayProposal Kind = new();

    public override Task<ProposalText> DescribeAsync(Call call, Words T, DismissedHost change) =>
        Task.FromResult(new ProposalText(
            T["Pay out again at this host"],
            T["Confirm only if nobody has worked at the other host. Both could pay the same loans out."]));

    public override async Task CheckAsync(Call call, DismissedHost change)
    {
        if (await LaterHostHold.Marks.Below(change.Host).ReadAsync(call.Get<AccountsStore>(), call.Tenant) is null)
            throw new RefusedError(Codes.IllegalState, "That host does not hold your payouts.");
    }

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<DismissedHost> agreed) =>
        LaterHosts.DismissAsync(db, call.Tenant, agreed.Change.Host, call.Now);
}

internal sealed record DismissedHost(string Host);
