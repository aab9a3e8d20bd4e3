using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Watching;

/// <summary>A proposed wallet or provider. Its subject is the rail's name.</summary>
internal abstract class RailProposalKind(ApprovalRule rule, string rail) : ProposalKind<ProposedRail>(rule)
{
    /// <summary>
    /// A rail's last ended proposal is stored under this name, with whether it was confirmed. So the same decision
    /// about it succeeds again, even under another command ID.
    /// </summary>
    public const string Ended = "EndedRail";

    public override TimeSpan? Lifetime => null;

    public override string IdOf(Call call, ProposedRail change) => change.Id;

    public Task ConfirmAsync(Call call, string id) => DecideAsync(call, id, confirms: true);

    public Task RejectAsync(Call call, string id) => DecideAsync(call, id, confirms: false);

    // Only `confirmRail` confirms, so the same settings from a second admin replace the proposal.
    public override ProposedRail? Combine(ProposedRail proposed, ProposedRail sent) => null;

    private async Task DecideAsync(Call call, string id, bool confirms)
    {
        var proposals = call.Get<Proposals>();
        var isRepeat = await proposals.IsRepeatAsync(call, this);
        var isDecided = (await proposals.ListAsync<bool>(call.OwnTenant, Ended, rail))
            .Exists(ended => ended.Id == id && ended.Change == confirms && (!confirms || ended.By == call.User));
        if (isDecided && !isRepeat && await proposals.FindAsync(call, this, rail) is null)
            return;
        await (confirms ? proposals.ConfirmAsync(call, this, rail, id) : proposals.RejectAsync(call, this, rail, id));
        if (!isRepeat)
            await call.Get<AccountsStore>().DoAsync(db => db.PutAsync<bool>(
                call.Keys, call.Tenant, Ended, new(rail, confirms, call.User, call.Now, id), lifetime: null));
    }
}

/// <param name="Id">It follows from the proposing command and its settings.</param>
/// <param name="Setup">The encrypted settings.</param>
/// <param name="IsUsedBefore">True for a wallet that a restored node has forgotten.</param>
internal sealed record ProposedRail(string Id, string Setup, bool IsUsedBefore = false);
