using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Connects a wallet or a provider that another admin has proposed with `connectRail`. Both must be two persons: see
/// `confirmAdmin`. All admins are told of a wallet. CONFLICT if the proposal is another one by now.
/// </summary>
/// <param name="Provider">Name of the rail, such as BITCOIN.</param>
/// <param name="ProposalId">ID of the proposal that you have checked, as `rails` shows it.</param>
/// <param name="FirstAddress">The first receiving address, as your own wallet shows it; for capital, if loans have
/// another account. Not for Lightning.</param>
/// <param name="FirstLoansAddress">The same of the account for loans, if there is one.</param>
[Needs(Act.ManageOrganization), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmRail(
    string Provider, string ProposalId, string? FirstAddress = null, string? FirstLoansAddress = null)
    : ApprovingCommand<RailView>
{
    protected override async Task<RailView> RunAsync(Call call)
    {
        if (MoneyProviders.Named(Provider) is { } provider)
            return await call.Get<ProviderConnections>().ConfirmAsync(call, provider, ProposalId);
        var kind = call.Get<Wallets>().Asked(Provider) ?? throw Wallets.NoWallet;
        await new WalletConnectionProposal(kind).ConfirmAsync(call, ProposalId);
        await call.Get<BalanceJob>().TakeBaselineAsync(call.Tenant, kind);
        return await call.ShownAsync(kind);
    }
}
