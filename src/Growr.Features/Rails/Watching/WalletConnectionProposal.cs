using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Watching;

/// <summary>Whoever sets a wallet gets all money that comes in, so one admin proposes it and another confirms.
/// </summary>
internal sealed class WalletConnectionProposal(IWatchedRail kind)
    : RailProposalKind(ApprovalRule.ConnectingWallet, kind.Name)
{
    // It is read with the checks, because a unit of work cannot begin another.
    private DateTimeOffset? _restoredFrom;

    public override Notice? ProposedNotice => Notice.WalletProposed;

    public override Notice? DoneNotice => Notice.WalletChanged;

    public override RefusedError NotOpen =>
        new(Codes.Conflict, "This proposal was replaced or decided. Look at the wallet again.");

    public async Task ProposeAsync(Call call, Dictionary<string, string> settings, bool? usedBefore)
    {
        var proposals = call.Get<Proposals>();
        var id = call.Get<AccountKeys>()
            .Lookup("wallet proposal", $"{call.Command} {usedBefore} {string.Join('\0', settings)}")[..32];
        if (await proposals.IsRepeatAsync(call, this))
            return;
        var setup = await call.Get<WalletConnections>().TryAsync(call, kind, settings, usedBefore);
        var box = call.Get<Wallets>().Sealed(call.Tenant, kind.Name, setup);
        await proposals.SubmitAsync(call, this, kind.Name, new ProposedRail(id, box, usedBefore == true));
    }

    public override async Task CheckAsync(Call call, ProposedRail change)
    {
        if (call.Asked is not ConfirmRail seen)
            return;
        var setup = call.Get<Wallets>().Opened(call.Tenant.Value, kind.Name, change.Setup);
        var wallet = new Wallet(call.Tenant, kind, int.MaxValue, setup.Settings);
        await WalletConnections.CompareAsync(wallet, setup, seen, call.Node.Stopping);
        _restoredFrom = await call.Get<Wallets>().RestoredFromAsync(call.Tenant);
    }

    public override Task StoreAsync(AccountsDb db, Call call, Agreed<ProposedRail> agreed) =>
        call.Get<WalletConnections>().ConnectAsync(db, call, kind, agreed.Change, _restoredFrom);
}
